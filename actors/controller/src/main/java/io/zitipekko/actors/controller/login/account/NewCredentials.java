package io.zitipekko.actors.controller.login.account;

import io.zitipekko.actors.controller.login.password.PasswordHashing;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bouncycastle.util.encoders.Base32;

/** The rules for a password or a TOTP app that a person chooses. Its checks refuse with {@link AccountRefusal}. Thread-safe. */
public final class NewCredentials {
    /** One less than for a password alone, because each login needs a code too, and Bitwarden proposes 14. */
    public static final int MIN_LENGTH = 14;

    private static final int MIN_VARIETY = 6;
    private static final Pattern SECRET = Pattern.compile("[A-Z2-7]{32}");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** What people type when a form asks for length. Few of the common passwords are long enough otherwise. */
    private static final List<String> OBVIOUS = List.of(
            "password",
            "ziti-pekko",
            "openziti",
            "ziti",
            "1234567890",
            "123456789",
            "12345678",
            "1234567",
            "123456",
            "12345",
            "1234",
            "123",
            "qwertyuiop",
            "qwerty",
            "asdfghjkl",
            "zxcvbnm",
            "abcdefghijklmnopqrstuvwxyz",
            "abcdef",
            "iloveyou",
            "letmein",
            "welcome",
            "admin");

    private NewCredentials() {}

    /** 160 bits, as RFC 4226 recommends. */
    public static String totpSecret() {
        byte[] secret = new byte[20];
        RANDOM.nextBytes(secret);
        return Base32.toBase32String(secret);
    }

    /** The same for the same two values. @param seed from {@link #totpSecret()} */
    public static String totpSecret(String seed, String purpose) {
        return Base32.toBase32String(Arrays.copyOf(AccountTokens.sha256(seed + purpose), 20));
    }

    public static boolean isTotpSecret(String text) {
        return SECRET.matcher(text).matches();
    }

    static void checkPassword(String password, String name) {
        if (password.length() > PasswordHashing.MAX_LENGTH
                || password.codePointCount(0, password.length()) < MIN_LENGTH) {
            throw new AccountRefusal(
                    "The password must have " + MIN_LENGTH + " to " + PasswordHashing.MAX_LENGTH + " characters.");
        }
        String rest = password.toLowerCase(Locale.ROOT);
        for (String word : OBVIOUS) {
            rest = rest.replace(word, "");
        }
        if (rest.replace(name.toLowerCase(Locale.ROOT), "")
                        .codePoints()
                        .distinct()
                        .count()
                < MIN_VARIETY) {
            throw new AccountRefusal(
                    "That password is too easy to guess. Take several unrelated words, or let a password manager choose.");
        }
    }
}
