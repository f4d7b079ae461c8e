package io.zitipekko.actors.token;

import io.zitipekko.transport.identity.Fingerprint;
import java.security.PublicKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The public keys of this controller and, in a cluster, of its peers. Only tokens with their signatures are accepted.
 * Must be fast and thread-safe.
 */
public interface TrustedKeys {
    /** The key with that id, if a controller of this network signs with it. */
    Optional<PublicKey> key(Fingerprint kid);

    /**
     * These keys without those that were replaced longer ago than {@code longestToken}. Nothing that they have rightly signed
     * is valid any more, so a token by such a key comes from a thief. Service sessions last longer and need the keys.
     */
    default TrustedKeys withoutReplaced(Duration longestToken, InstantSource clock) {
        return this;
    }

    /** Accepts only the key that also signs. */
    static TrustedKeys only(Supplier<SigningKey> signing) {
        return kid -> {
            SigningKey key = signing.get();
            return key.kid().equals(kid) ? Optional.of(key.publicKey()) : Optional.empty();
        };
    }
}
