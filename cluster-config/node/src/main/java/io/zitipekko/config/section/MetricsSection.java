package io.zitipekko.config.section;

import io.zitipekko.config.ControllerConfig.MetricsOptions;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Reads the options of the API {@code metrics} of a web server (protocol/07 section 7). */
final class MetricsSection {
    private static final int MAX_PEM = 1 << 20;

    private MetricsSection() {}

    /** @param apis the web server's list {@code apis} */
    static MetricsOptions read(List<Section> apis) {
        return apis.stream()
                .filter(api -> api.text("binding").equals(Optional.of("metrics")))
                .findFirst()
                .flatMap(api -> api.section("options"))
                .map(options -> new MetricsOptions(
                        options.text("scrapeCert").map(path -> certificate(options, path)),
                        options.bool("includeTimestamps").orElse(false)))
                .orElse(MetricsOptions.NONE);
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
