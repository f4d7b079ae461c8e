package io.zitipekko.transport.identity;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The nonce of a login at an SSO provider, which says what that login is for: {@code ziti1.PURPOSE.CAS.KEY.RANDOM}. The provider
 * signs it into the ID token, so whoever gets the token cannot use it for anything else. The dashboard's {@code sso.js} writes
 * the same form.
 *
 * @param purpose as in the text, because a later release may know further ones
 * @param cas the digests of the CAs under which the client would hand over the token
 * @param key the digest of the device's public key; empty if the login is not for a device
 */
public record LoginNonce(String purpose, List<String> cas, String key) {
    private static final String MARK = "ziti1.";
    /** 128 bits resist a second preimage, and keep the nonce short enough for any provider. */
    private static final int BYTES = 16;

    private static final SecureRandom RANDOM = new SecureRandom();

    public enum Purpose {
        JOIN,
        RENEW,
        ADMINISTER,
        PORTAL,
        /** Opens nothing. */
        TRIAL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public LoginNonce {
        cas = List.copyOf(cas);
    }

    /** @param trusted all CAs that the client trusts. A hostile network can put another network's CA beside its own */
    public static LoginNonce of(Purpose purpose, Collection<X509Certificate> trusted, Optional<PublicKey> key) {
        // Intermediates get replaced, and add no trust to that in their root.
        List<X509Certificate> roots =
                trusted.stream().filter(ca -> isSignedBy(ca, ca)).toList();
        return new LoginNonce(
                purpose.toString(),
                trusted.stream()
                        .filter(ca -> roots.contains(ca) || roots.stream().noneMatch(root -> isSignedBy(ca, root)))
                        .map(ca -> digest(ca.getPublicKey()))
                        .distinct()
                        .toList(),
                key.map(LoginNonce::digest).orElse(""));
    }

    /** Empty for the random nonce of another client. A damaged one of ours is bound to nothing that exists. */
    public static Optional<LoginNonce> parse(String nonce) {
        if (!nonce.startsWith(MARK)) {
            return Optional.empty();
        }
        String[] parts = Arrays.copyOf(nonce.split("\\.", 6), 5);
        return Optional.of(
                parts[4] == null
                        ? new LoginNonce("", List.of(), "")
                        : new LoginNonce(parts[1], List.of(parts[2].split("~", -1)), parts[3]));
    }

    public static String digest(PublicKey key) {
        try {
            return encoded(Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /** The part {@code CAS}. */
    public String network() {
        return String.join("~", cas);
    }

    /** A new text each time, so that two tokens of the same second differ. */
    public String fresh() {
        byte[] random = new byte[BYTES];
        RANDOM.nextBytes(random);
        return MARK + String.join(".", purpose, network(), key, encoded(random));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException anotherKey) {
            return false;
        }
    }
}
