package io.zitipekko.transport.verified;

import io.zitipekko.transport.identity.Identity;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What an identity needs to verify its peers.
 *
 * @param identity its current certificate; empty while it has none
 * @param controllers ask over the identity's own connection. The answer is empty if the peer is not allowed, and fails
 *     if no controller has decided
 * @param handshakes not the event loop
 */
public record LocalEnd(
        Supplier<Optional<Identity>> identity,
        Function<PeerQuery, CompletionStage<Optional<VerifiedPeer>>> controllers,
        Executor handshakes,
        LongSupplier nanos) {
    /** The dispatcher for {@link #handshakes}. */
    public static final String DISPATCHER = "ziti.tls-handshake";

    /**
     * The identity, if it can verify now.
     *
     * @throws VerificationException if it cannot, but must
     */
    Optional<Identity> ready(boolean required, String role) {
        Optional<Identity> own = identity.get();
        Optional<String> obstacle = obstacle(own);
        if (obstacle.isPresent() && required) {
            throw new VerificationException(unable(role, obstacle.get()));
        }
        return obstacle.isPresent() ? Optional.empty() : own;
    }

    /** Why {@link #ready} was empty. */
    String unable(String role) {
        return unable(role, obstacle(identity.get()).orElse("it was not ready"));
    }

    private static String unable(String role, String obstacle) {
        return "the " + role + " cannot verify connections: " + obstacle;
    }

    private static Optional<String> obstacle(Optional<Identity> own) {
        return own.isEmpty() ? Optional.of("it is not logged in") : Handshake.obstacle(own.get());
    }
}
