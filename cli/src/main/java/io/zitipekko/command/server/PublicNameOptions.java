package io.zitipekko.command.server;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.config.ConfigException;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.section.PublicSection;
import io.zitipekko.gateway.publicname.FileCertificate;
import io.zitipekko.local.ServerHome;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code server} for a public name. They are kept in the controller's config file. */
final class PublicNameOptions {
    @Option(
            names = "--acme",
            paramLabel = "NAME[:PORT]",
            description = "Also serve this DNS name, with a public certificate. It must differ from that of --address,"
                    + " and reach this machine at port 443. You agree to the CA's terms of service.")
    @Nullable
    String name;

    @Option(
            names = "--acme-directory",
            paramLabel = "URL",
            description = "The ACME server's directory (default: Let's Encrypt's).")
    @Nullable
    String directory;

    @Option(names = "--acme-ca", paramLabel = "FILE", description = "The CA of a private ACME server.")
    @Nullable
    Path ca;

    @Option(names = "--acme-email", paramLabel = "ADDRESS", description = "The contact for a new ACME account.")
    @Nullable
    String email;

    @Option(
            names = "--public-name",
            paramLabel = "NAME[:PORT]",
            description = "Like --acme, but with your own certificate. Needs --public-cert and --public-key.")
    @Nullable
    String ownName;

    @Option(
            names = "--public-cert",
            paramLabel = "FILE",
            description = "That certificate with its chain, in PEM. The server notices when the file is renewed.")
    @Nullable
    Path cert;

    @Option(names = "--public-key", paramLabel = "FILE", description = "Its private key, in PEM.")
    @Nullable
    Path key;

    /**
     * Checks the options before a first run writes anything.
     *
     * @param ports those of the controller and the router
     */
    void check(String ownHost, Set<Integer> ports) {
        address().ifPresent(address -> {
            source(Optional.empty());
            if (!ports.contains(address.port())) {
                ServerCommand.requireFree(address.port(), new HashSet<>(), option() + " NAME:PORT");
                return;
            }
            try {
                PublicSection.requireOtherHost(address, ownHost);
            } catch (ConfigException e) {
                throw new CommandFailure(option() + ": " + e.getMessage(), e);
            }
        });
    }

    /** Returns the config with these options. What they leave out stays as it is. */
    ControllerConfig apply(ServerHome home, ControllerConfig config) {
        Optional<HostPort> address = address();
        if (address.isEmpty()) {
            return config;
        }
        Optional<PublicName> known = config.settings().publicName();
        PublicName.Source source = source(known.map(PublicName::source));
        if (known.map(PublicName::address).equals(address)
                && known.get().source().equals(source)) {
            return config;
        }
        home.setPublicName(
                address.get(),
                known.filter(old -> old.address().port() == address.get().port())
                        .map(PublicName::bind)
                        .filter(bind -> bind.port() != address.get().port()),
                source);
        return ControllerConfigReader.readOnce(home.controllerFile());
    }

    private Optional<HostPort> address() {
        if (name == null && (directory != null || ca != null || email != null)) {
            throw new CommandFailure("--acme-directory, --acme-ca and --acme-email need --acme NAME");
        }
        if (name != null && ownName != null) {
            throw new CommandFailure("--acme and --public-name both name the public name: leave out one of them");
        }
        if ((ownName == null) != (cert == null) || (ownName == null) != (key == null)) {
            throw new CommandFailure("--public-name, --public-cert and --public-key need each other: give all three");
        }
        return parsed(option(), ownName == null ? name : ownName, PublicSection.ADDRESS, PublicSection::address);
    }

    private String option() {
        return ownName == null ? "--acme" : "--public-name";
    }

    private PublicName.Source source(Optional<PublicName.Source> known) {
        if (cert == null || key == null) {
            return acme(known.filter(PublicName.Acme.class::isInstance).map(PublicName.Acme.class::cast));
        }
        PublicName.Files files = new PublicName.Files(
                cert.toAbsolutePath().normalize().toString(),
                key.toAbsolutePath().normalize().toString());
        // A renewal that has gone wrong must not keep the network from starting. 'status' reports it.
        if (!known.equals(Optional.of(files))) {
            requireReadable("--public-cert", cert);
            requireReadable("--public-key", key);
            requireUsable(files);
        }
        return files;
    }

    private void requireUsable(PublicName.Files files) {
        try {
            FileCertificate.load(address().orElseThrow().host(), files.cert(), files.key());
        } catch (InvalidIdentityException e) {
            throw new CommandFailure("--public-cert " + cert + " cannot serve this name: " + Explanation.of(e), e);
        }
    }

    private static void requireReadable(String option, Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new CommandFailure(option + " " + file + " cannot be read (expected: a PEM file that the user "
                    + System.getProperty("user.name") + userId() + " may read)");
        }
    }

    /** Outside a container, its user has another name or none. */
    private static String userId() {
        try {
            return ", with the id " + Files.getAttribute(Path.of("/proc/self"), "unix:uid") + ",";
        } catch (IOException | UnsupportedOperationException notLinux) {
            return "";
        }
    }

    private PublicName.Acme acme(Optional<PublicName.Acme> known) {
        if (ca != null) {
            requireReadable("--acme-ca", ca);
        }
        URI server = parsed("--acme-directory", directory, PublicSection.DIRECTORY, PublicSection::directory)
                .or(() -> known.map(PublicName.Acme::directory))
                .orElse(PublicName.Acme.LETS_ENCRYPT);
        return new PublicName.Acme(
                server,
                Optional.ofNullable(ca)
                        .map(file -> file.toAbsolutePath().normalize())
                        .or(() -> known.filter(old -> old.directory().equals(server))
                                .flatMap(PublicName.Acme::ca)),
                parsed("--acme-email", email, PublicSection.EMAIL, PublicSection::email)
                        .or(() -> known.flatMap(PublicName.Acme::email)));
    }

    private static <T> Optional<T> parsed(
            String option, @Nullable String text, String expected, Function<String, T> parse) {
        try {
            return Optional.ofNullable(text).map(parse);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    option + " '" + TerminalText.line(String.valueOf(text)) + "' (expected: " + expected + ")", e);
        }
    }
}
