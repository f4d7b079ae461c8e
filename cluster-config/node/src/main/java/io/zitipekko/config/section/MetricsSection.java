package io.zitipekko.config.section;

import io.zitipekko.config.ControllerConfig.BindPoint;
import io.zitipekko.config.ControllerConfig.MetricsOptions;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Reads the options of the API {@code metrics} of a web server (protocol/07 section 7). */
final class MetricsSection {
    private static final int MAX_PEM = 1 << 20;

    private MetricsSection() {}

    /**
     * Empty, with a warning, if strangers could read the metrics although the file does not say that they may.
     *
     * @param apis the web server's list {@code apis}
     */
    static Optional<MetricsOptions> read(List<Section> apis, List<BindPoint> points) {
        Section api = api(apis).orElse(null);
        if (api == null) {
            return Optional.of(MetricsOptions.NONE);
        }
        Section options = api.sectionOrEmpty("options");
        MetricsOptions read = new MetricsOptions(
                options.text("scrapeCert").map(path -> certificate(options, path)),
                options.bool("includeTimestamps").orElse(false));
        if (options.bool("allowAnyone").orElse(false)
                || read.scrapeCert().isPresent()
                || points.stream().map(BindPoint::bindHost).allMatch(MetricsSection::isLoopback)) {
            return Optional.of(read);
        }
        api.note(
                "binding",
                "is not served, because anyone could read the metrics: give it the option scrapeCert, or allowAnyone: true");
        return Optional.empty();
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost")
                || IpLiteral.parse(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    private static Optional<Section> api(List<Section> apis) {
        return apis.stream()
                .filter(api -> api.text("binding").equals(Optional.of("metrics")))
                .findFirst();
    }

    private static X509Certificate certificate(Section options, String path) {
        try {
            return Pem.certificates(SavedText.readAscii(Path.of(path), MAX_PEM)).getFirst();
        } catch (IOException | InvalidPathException | InvalidIdentityException e) {
            throw options.error(
                    "scrapeCert", ": no certificate can be read from '" + path + "': " + Explanation.of(e), e);
        }
    }
}
