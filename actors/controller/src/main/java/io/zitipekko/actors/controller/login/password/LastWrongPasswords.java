package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.model.id.AuthenticatorId;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The last wrong password of each user. The same one again is no further guess, but a program with an old password. Keeps only a digest, whose key is new
 * in each process. Thread-safe.
 */
final class LastWrongPasswords {
    private static final int MOST = 10_000;
    private static final String DIGEST = "HmacSHA256";

    private final SecretKeySpec key;
    private final ConcurrentMap<AuthenticatorId, byte[]> digests = new ConcurrentHashMap<>();

    LastWrongPasswords() {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        this.key = new SecretKeySpec(random, DIGEST);
    }

    /** Remembers a wrong password, and tells whether it was the last one, too. */
    boolean isRepeated(AuthenticatorId id, String password) {
        if (digests.size() >= MOST) {
            digests.clear();
        }
        byte[] digest = digest(password);
        byte[] last = digests.put(id, digest);
        return last != null && MessageDigest.isEqual(last, digest);
    }

    /** The user has given the correct password. */
    void forget(AuthenticatorId id) {
        digests.remove(id);
    }

    private byte[] digest(String password) {
        try {
            Mac mac = Mac.getInstance(DIGEST);
            mac.init(key);
            return mac.doFinal(password.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has HMAC with SHA-256", e);
        }
    }
}
