package io.zitipekko.sdk.login;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.auth.SessionToken;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the external token that a policy requires (protocol/05 section 5.5). Asks the application for the next token
 * only if a controller needs it, because the application may have to ask its user. Thread-safe.
 */
@Internal
public final class SecondTokens {
    /** Time before the expiry at which a token is replaced. */
    private static final Duration EARLY = Duration.ofSeconds(30);

    private final ExternalTokens source;
    private final Clock clock;

    // Guarded by this.
    private @Nullable ExternalSigner signer;
    private @Nullable CompletableFuture<String> token;

    public SecondTokens(ExternalTokens source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    /**
     * The token for a request to a controller. With an access token it is the last one, even if it has ended: for our
     * controllers the token of the log-in is enough. Stored sessions need a valid one in each request.
     */
    public CompletionStage<Optional<String>> with(SessionToken session) {
        synchronized (this) {
            if (session.isAccessToken() && token != null && token.isDone() && !token.isCompletedExceptionally()) {
                return token.thenApply(Optional::of);
            }
        }
        return current();
    }

    /** Whether a controller may have refused a request only because its external token has ended. */
    public boolean mayBeReason(SessionToken session, Optional<String> sent) {
        return session.isAccessToken()
                && !hasEnded(session.value())
                && sent.filter(this::hasEnded).isPresent();
    }

    /**
     * The current token, or a new one if it ends soon; empty when no policy requires one. Fails with
     * {@link LoginException} when the application supplies none.
     */
    public CompletionStage<Optional<String>> current() {
        CompletableFuture<String> fresh;
        ExternalSigner wanted;
        synchronized (this) {
            if (signer == null) {
                return CompletableFuture.completedStage(Optional.empty());
            }
            if (token != null && !token.isCompletedExceptionally() && !hasEnded(token.getNow(""))) {
                return token.thenApply(Optional::of);
            }
            wanted = signer;
            fresh = new CompletableFuture<>();
            token = fresh;
        }
        CompletableFuture.completedStage(wanted).thenCompose(source::token).whenComplete((jwt, failure) -> {
            if (failure != null) {
                fresh.completeExceptionally(LoginException.notHandedIn(
                        LoginException.Reason.EXTERNAL_TOKEN, "token from " + wanted.id(), failure));
            } else {
                fresh.complete(jwt.strip());
            }
        });
        return fresh.thenApply(Optional::of);
    }

    private boolean hasEnded(String jwt) {
        Instant soon = clock.instant().plus(EARLY);
        return SessionToken.end(jwt).filter(end -> end.isBefore(soon)).isPresent();
    }

    /** Makes the following requests use tokens of this signer. */
    synchronized void wantedBy(ExternalSigner other) {
        if (!other.equals(signer)) {
            signer = other;
            token = null;
        }
    }

    /** Forgets the current token, because the controller has refused it. Returns it; empty if there is none. */
    synchronized String forget() {
        String refused = token == null || token.isCompletedExceptionally() ? "" : token.getNow("");
        token = null;
        return refused;
    }
}
