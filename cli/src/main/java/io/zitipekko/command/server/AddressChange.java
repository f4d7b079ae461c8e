package io.zitipekko.command.server;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.pki.IssuedCertificate;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.identity.CertificateNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of {@code server} that moves it to another DNS name. */
final class AddressChange {
    @Option(
            names = "--new-name",
            paramLabel = "HOST",
            description =
                    "Move the server to this DNS name. Keep the old one in DNS until each machine has been online for half an hour.")
    @Nullable
    String host;

    /** Returns the config with this option. The certificate keeps the old name, which identities still have. */
    ControllerConfig apply(ServerHome home, ControllerConfig config) {
        String old =
                HostPort.parse(config.settings().edgeApi().hostAndPort(), 443).host();
        if (host == null || host.equalsIgnoreCase(old)) {
            return config;
        }
        String name = host.toLowerCase(Locale.ROOT);
        if (!name.matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?") || IpLiteral.matches(name)) {
            throw new CommandFailure(
                    "--new-name '" + TerminalText.line(host) + "' (expected: a DNS name without a port)");
        }
        if (old.equals("localhost") || IpLiteral.matches(old)) {
            throw new CommandFailure("--new-name needs a server that has a DNS name, and this one has " + old
                    + ": follow 'Change an address' in docs/guides/networking.md");
        }
        if (config.settings()
                .publicName()
                .filter(other -> other.address().host().equals(name))
                .isPresent()) {
            throw new CommandFailure("--new-name " + name + " is the public name: choose another");
        }
        Path file = home.folder()
                .resolve("pki/intermediate-ca/certs/" + config.settings().nodeId() + ".chain.pem");
        IssuedCertificate certificate = IssuedCertificate.at(file)
                .orElseThrow(() -> new CommandFailure("--new-name needs " + file + " and the key of its CA"));
        Map<Boolean, List<String>> byLiteral = Stream.concat(
                        CertificateNames.hosts(certificate.certificate()).stream(), Stream.of(name))
                .distinct()
                .collect(Collectors.partitioningBy(each -> CertificateNames.literalAddress(each) != null));
        certificate.renew(
                byLiteral.getOrDefault(false, List.of()), byLiteral.getOrDefault(true, List.of()), Optional.empty());
        home.rename(old, name);
        Invocation.out()
                .println("This server is now " + name + ". Keep " + old
                        + " in DNS until each machine has been online for half an hour.");
        return ControllerConfigReader.readOnce(home.controllerFile());
    }
}
