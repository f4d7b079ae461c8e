package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.transport.secret.Argon2id;
import io.zitipekko.transport.text.TypedText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Argon2id with OWASP's parameters: two passes, 19 MiB, one lane. Older hashes have OpenZiti's: one pass, 3 MiB, four lanes (protocol/05
 * section 5.3). A hash takes milliseconds and megabytes, so call this class only through {@link PasswordHashing}.
 */
final class PasswordHash {
    private record Cost(int passes, int kibibytes, int lanes) {}

    private static final Cost STRONG = new Cost(2, 19_456, 1);
    private static final Cost OPENZITI = new Cost(1, 3072, 4);
    private static final int HASH_BYTES = 32;
    private static final int SALT_BYTES = 32;

    /**
     * Stands in for the password of an unknown user, so that the check takes as long as for a wrong password. No
     * password has this hash.
     */
    private static final Authenticator.Password NOBODY = new Authenticator.Password(
            "nobody",
            Base64.getEncoder().encodeToString(new byte[SALT_BYTES]),
            Base64.getEncoder().encodeToString(new byte[HASH_BYTES]),
            0,
            true,
            null);

    private PasswordHash() {}

    static Authenticator.Password of(String username, String password, SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        Base64.Encoder base64 = Base64.getEncoder();
        return new Authenticator.Password(
                username,
                base64.encodeToString(salt),
                base64.encodeToString(hash(TypedText.normalized(password), salt, true)),
                0,
                true,
                null);
    }

    /** The strong hash of the same password. It has the same salt, because a new one would end the user's other logins. */
    static String strengthened(Authenticator.Password stored, String password) {
        return Base64.getEncoder()
                .encodeToString(
                        hash(TypedText.normalized(password), Base64.getDecoder().decode(stored.salt()), true));
    }

    /** A hash from OpenZiti or an earlier release is of the password as it was typed. */
    static boolean matches(Authenticator.Password stored, String password) {
        String normalized = TypedText.normalized(password);
        return matchesExactly(stored, normalized) || (!normalized.equals(password) && matchesExactly(stored, password));
    }

    private static boolean matchesExactly(Authenticator.Password stored, String password) {
        byte[] expected = Base64.getDecoder().decode(stored.hash());
        byte[] actual = hash(password, Base64.getDecoder().decode(stored.salt()), stored.strong());
        // A quick refusal would tell that the user exists.
        return MessageDigest.isEqual(expected, actual) || (!stored.strong() && matchesExactly(NOBODY, password));
    }

    /** Does the work of {@link #matches} for an unknown user. */
    static boolean matchesNobody(String password) {
        matches(NOBODY, password);
        return false;
    }

    static byte[] hash(String password, byte[] salt, boolean strong) {
        byte[] text = password.getBytes(StandardCharsets.UTF_8);
        try {
            if (!strong) {
                return inJava(text, salt, OPENZITI);
            }
            byte[] shortSalt = Arrays.copyOf(salt, Argon2id.SALT_BYTES);
            return Argon2id.hash(text, shortSalt, STRONG.passes(), STRONG.kibibytes(), HASH_BYTES)
                    .orElseGet(() -> inJava(text, shortSalt, STRONG));
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    private static byte[] inJava(byte[] text, byte[] salt, Cost cost) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withIterations(cost.passes())
                .withMemoryAsKB(cost.kibibytes())
                .withParallelism(cost.lanes())
                .withSalt(salt)
                .build());
        byte[] out = new byte[HASH_BYTES];
        argon2.generateBytes(text, out);
        return out;
    }
}
