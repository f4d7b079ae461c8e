package io.zitipekko.actors.controller.identity;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What a controller knows of one authenticator's wrong passwords, beyond the count in the model.
 *
 * @param unwritten how many the model has not counted yet, for example because there is no leader
 * @param last an HMAC of the last one, with a key that is new in each process
 */
record WrongPasswords(int unwritten, String last) {
    static final WrongPasswords NONE = new WrongPasswords(0, "");

    private static final SecretKeySpec KEY = newKey();

    private static SecretKeySpec newKey() {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        return new SecretKeySpec(random, "HmacSHA256");
    }

    /** The same wrong password again is no further guess, but a program with an old password. */
    WrongPasswords plus(String password) {
        try {
            Mac mac = Mac.getInstance(KEY.getAlgorithm());
            mac.init(KEY);
            String digest = HexFormat.of().formatHex(mac.doFinal(password.getBytes(StandardCharsets.UTF_8)));
            return digest.equals(last) ? this : new WrongPasswords(unwritten + 1, digest);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has HMAC with SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return "WrongPasswords[" + unwritten + " unwritten, ***]";
    }
}
