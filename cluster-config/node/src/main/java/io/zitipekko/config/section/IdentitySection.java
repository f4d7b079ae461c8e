package io.zitipekko.config.section;

import io.zitipekko.config.ConfigException;
import io.zitipekko.transport.identity.AltServerCert;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads identity blocks of node files (protocol/07 section 2). */
public final class IdentitySection {
    private IdentitySection() {}

    /**
     * An empty value counts as absent, because a variable that is not set leaves one. An empty {@code ca} stays an error:
     * without it, the node would trust all authorities of the system.
     */
    public static IdentityConfig read(Section s) {
        List<AltServerCert> alternatives = s.sections("alt_server_certs").stream()
                .map(a -> new AltServerCert(a.requiredText("server_cert"), value(a, "server_key")))
                .toList();
        return new IdentityConfig(
                value(s, "cert"),
                value(s, "key"),
                value(s, "server_cert"),
                value(s, "server_key"),
                s.text("ca").orElse(null),
                alternatives);
    }

    private static @Nullable String value(Section s, String key) {
        // Loading refuses a URL, but an enrollment would create a folder named "~".
        boolean inHome = s.text(key).filter(text -> text.startsWith("~")).isPresent();
        return (inHome ? s.path(key) : s.text(key))
                .filter(text -> !text.isBlank())
                .orElse(null);
    }

    public static Identity load(IdentityConfig config, String path) {
        try {
            return Identity.load(config);
        } catch (InvalidIdentityException e) {
            throw ConfigException.about(path, path + ": " + e.getMessage(), e);
        }
    }

    /** Whether the value names a file that does not exist. */
    public static boolean isMissingFile(String value) {
        try {
            return IdentityConfig.file(value).filter(Files::notExists).isPresent();
        } catch (InvalidIdentityException unusable) {
            // Loading the identity explains the reason.
            return false;
        }
    }

    /** @throws ConfigException when the router's certificates do not name the advertised host */
    public static void requireCovered(Identity identity, String host, String path) {
        if (!identity.coversHost(host)) {
            throw ConfigException.about(
                    path,
                    path + ": '" + host + "' (expected: a host in the router's certificate, one of "
                            + serverHosts(identity)
                            + "; to use another, add it to csr.sans, request a new token with 'edge re-enroll"
                            + " edge-router', and enroll again)");
        }
    }

    /** The SANs of its server certificates. */
    public static List<String> serverHosts(Identity identity) {
        return identity.serverChains().stream()
                .flatMap(c -> CertificateNames.hosts(c.chain().getFirst()).stream())
                .toList();
    }
}
