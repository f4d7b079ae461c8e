package io.zitipekko.actors.tunneler.socks;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * What one client must show.
 *
 * @param trusted whether it needs no password
 * @param password lets in a client that is not trusted, with any user name
 */
record Admission(boolean trusted, Optional<String> password) {
    static final String OTHER_USER = "this proxy serves only the user who started it (see --password-file)";

    boolean accepts(byte[] given) {
        return trusted
                || password.filter(own -> MessageDigest.isEqual(given, own.getBytes(StandardCharsets.UTF_8)))
                        .isPresent();
    }

    /** Browsers send no password for a PAC file, which lists the services. So its path is a secret then. */
    String pacPath() {
        return password.map(own -> "/" + hash(own)).orElse("") + "/proxy.pac";
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return "Admission[trusted=" + trusted + "]";
    }
}
