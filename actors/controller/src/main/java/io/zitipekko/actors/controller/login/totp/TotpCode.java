package io.zitipekko.actors.controller.login.totp;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Computes codes by RFC 6238 in the variant of authenticator apps: HMAC with SHA-1, 6 digits, steps of 30 seconds.
 * Without side effects.
 */
public final class TotpCode {
    public static final Duration STEP = Duration.ofSeconds(30);

    /** Number of earlier and later steps whose codes are accepted, because the clocks of phones are not exact. */
    private static final int TOLERANCE = 1;

    private static final int MAX_OFFSET_STEPS = 20;
    private static final int DIGITS = 6;
    private static final int MODULUS = 1_000_000;

    private TotpCode() {}

    /**
     * The time step of a code; empty if the code is wrong or was used. Always compares all possible steps, so that the
     * duration reveals nothing.
     *
     * @param secret base32
     * @param last step of the last accepted code; only codes of later steps are accepted
     */
    public static OptionalLong step(String secret, String code, Instant now, long last) {
        byte[] key = key(secret);
        byte[] given = code.getBytes(StandardCharsets.UTF_8);
        long current = stepAt(now);
        OptionalLong found = OptionalLong.empty();
        for (long step = current - TOLERANCE; step <= current + TOLERANCE; step++) {
            boolean equal = MessageDigest.isEqual(of(key, step).getBytes(StandardCharsets.UTF_8), given);
            if (equal && step > last) {
                found = OptionalLong.of(step);
            }
        }
        return found;
    }

    /** How far from now the time is whose code this is, if that is within ten minutes. It explains a refusal, and admits nobody. */
    public static Optional<Duration> offset(String secret, String code, Instant now) {
        return LongStream.rangeClosed(-MAX_OFFSET_STEPS, MAX_OFFSET_STEPS)
                .mapToObj(STEP::multipliedBy)
                .filter(offset -> at(secret, now.plus(offset)).equals(code))
                .findFirst();
    }

    /** The address that an authenticator app reads as text or as a QR code. */
    public static String url(String issuer, String name, String secret) {
        return "otpauth://totp/" + encoded(issuer) + ":" + encoded(name) + "?issuer=" + encoded(issuer) + "&secret="
                + secret;
    }

    /** Encodes spaces as {@code %20}, because apps show a plus sign as it is. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Whether a text consists of 6 digits. Every other text is wrong for each secret. */
    static boolean hasForm(String text) {
        return text.length() == DIGITS && text.chars().allMatch(letter -> letter >= '0' && letter <= '9');
    }

    /** Whether this is the code of a certain step, and that code was valid at each of the times. */
    static boolean isOfStep(String secret, String code, long step, Instant... times) {
        for (Instant time : times) {
            if (Math.abs(stepAt(time) - step) > TOLERANCE) {
                return false;
            }
        }
        return MessageDigest.isEqual(
                of(key(secret), step).getBytes(StandardCharsets.UTF_8), code.getBytes(StandardCharsets.UTF_8));
    }

    /** The code at a certain time. */
    static String at(String secret, Instant time) {
        return of(key(secret), stepAt(time));
    }

    static long stepAt(Instant time) {
        return time.getEpochSecond() / STEP.toSeconds();
    }

    private static byte[] key(String secret) {
        return Base32.decode(secret + "=".repeat((8 - secret.length() % 8) % 8));
    }

    private static String of(byte[] key, long step) {
        byte[] hash;
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(key, "RAW"));
            hash = mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has HmacSHA1", e);
        }
        int offset = hash[hash.length - 1] & 0xf;
        int number = ByteBuffer.wrap(hash).getInt(offset) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%0" + DIGITS + "d", number % MODULUS);
    }
}
