package io.zitipekko.transport.identity;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An identity block as it stands in a configuration file or in an SDK's identity JSON (protocol/01 section 11, protocol/07
 * section 2). Every value is text in one of these forms: {@code pem:} followed by PEM, text that starts {@code -----BEGIN},
 * {@code file:path}, {@code file:///absolute/path}, or a plain path. A key may also be a {@code pkcs11:} URL, or a file
 * that holds one.
 *
 * @param cert client chain, leaf first
 * @param key private key for {@code cert}
 * @param serverCert one or several server chains
 * @param serverKey private key for {@code serverCert}; null means {@code key}
 * @param ca bundle of trust anchors; null means that peers cannot be verified and that dialing trusts the system's roots
 * @param altServerCerts further server chains, offered after {@code serverCert}
 */
public record IdentityConfig(
        @Nullable String cert,
        @Nullable String key,
        @Nullable String serverCert,
        @Nullable String serverKey,
        @Nullable String ca,
        List<AltServerCert> altServerCerts) {
    public IdentityConfig {
        altServerCerts = List.copyOf(altServerCerts);
    }

    /** The values that a client needs: a chain, its key and the trust anchors. */
    public static IdentityConfig client(String cert, String key, @Nullable String ca) {
        return new IdentityConfig(cert, key, null, null, ca, List.of());
    }

    /**
     * The controller's rule: when {@code serverCert} and {@code serverKey} are both absent, {@code cert} and
     * {@code key} take their place. Routers have no such fallback.
     */
    public IdentityConfig withClientCertAsServerCert() {
        if (serverCert != null || serverKey != null) {
            return this;
        }
        return new IdentityConfig(cert, key, cert, key, ca, altServerCerts);
    }

    /**
     * The file that a value refers to; empty for inline PEM, and for a key in a token.
     *
     * @throws InvalidIdentityException when the path is unusable
     */
    public static Optional<Path> file(String value) {
        return IdentityValue.file("value", value);
    }

    /** Tells only which values are present, because any of them may be an inline private key. */
    @Override
    public String toString() {
        return "IdentityConfig[cert=" + presence(cert) + ", key=" + presence(key) + ", serverCert="
                + presence(serverCert) + ", serverKey=" + presence(serverKey) + ", ca=" + presence(ca)
                + ", altServerCerts=" + altServerCerts.size() + "]";
    }

    private static String presence(@Nullable String value) {
        return value == null ? "absent" : "hidden";
    }
}
