package io.zitipekko.actors.token;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.transport.identity.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers tokens with a verified signature. The same token comes with each request and each dial, and its
 * verification costs as much as all their other work. The digest of the whole token identifies it. Callers must check
 * each time whether the token has expired and whether its key is still accepted. Clients replace their tokens all day
 * and never show the old ones again, so expired tokens are swept out. Thread-safe.
 */
final class VerifiedTokens {
    /**
     * Longer tokens are not remembered. This network's tokens have about 1500 characters; their claims need a few times
     * as much memory.
     */
    private static final int MAX_LENGTH = 4096;

    /** Creating a digest takes longer than using it. */
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(VerifiedTokens::sha256);

    private static final Duration BETWEEN_SWEEPS = Duration.ofMinutes(1);

    private final Map<String, Entry> entries;
    /** Guarded by {@link #entries}. */
    private Instant swept = Instant.EPOCH;

    /** @param most the maximum number of tokens; the least recently used ones are dropped first */
    VerifiedTokens(int most) {
        this.entries = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, VerifiedTokens.Entry> eldest) {
                return size() > most;
            }
        };
    }

    /**
     * @param kid the id of the key in the token
     * @param key the key that verified the token
     */
    record Entry(Fingerprint kid, PublicKey key, JWTClaimsSet claims) {
        boolean hasExpired(Instant now) {
            Date end = claims.getExpirationTime();
            return end != null && !end.toInstant().isAfter(now);
        }
    }

    static String digest(String token) {
        return Base64.getEncoder().encodeToString(SHA_256.get().digest(token.getBytes(StandardCharsets.UTF_8)));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    @Nullable
    Entry get(String digest) {
        synchronized (entries) {
            return entries.get(digest);
        }
    }

    void put(String digest, int length, Entry entry, Instant now) {
        if (length <= MAX_LENGTH) {
            synchronized (entries) {
                // The clock may have been set back.
                if (Duration.between(swept, now).abs().compareTo(BETWEEN_SWEEPS) >= 0) {
                    swept = now;
                    entries.values().removeIf(known -> known.hasExpired(now));
                }
                entries.put(digest, entry);
            }
        }
    }

    void remove(String digest) {
        synchronized (entries) {
            entries.remove(digest);
        }
    }
}
