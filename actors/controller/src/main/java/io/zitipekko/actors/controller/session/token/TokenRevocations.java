package io.zitipekko.actors.controller.session.token;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Revokes access tokens and refresh tokens at all controllers and routers (protocol/05 section 6.6). Thread-safe. */
public final class TokenRevocations {
    static final int MAX_OF_ONE = 1000;

    private static final int TRIES = 5;

    private final Model model;
    private final Duration lifetime;
    private final InstantSource clock;

    /** @param longestToken longest lifetime of a token */
    public TokenRevocations(Model model, Duration longestToken, InstantSource clock) {
        this.model = model;
        this.lifetime = lifetime(longestToken);
        this.clock = clock;
    }

    /** How long a revocation is needed: until all earlier tokens have expired and all earlier log-ins have ended. */
    static Duration lifetime(Duration longestToken) {
        return longestToken.compareTo(TokenLogins.MAX_DURATION) < 0 ? TokenLogins.MAX_DURATION : longestToken;
    }

    /**
     * Revokes the tokens of {@code id} that were issued until this moment. Tokens that an earlier revocation ended stay
     * revoked. Fails with {@link ModelException} if {@code id} was revoked as something else.
     *
     * @param id id of a token, an API session or an identity, depending on {@code type}
     */
    public CompletionStage<Revocation> revoke(
            Revocation.Type type, String id, Map<String, Object> tags, Proposal.Author author) {
        return put(revocation(type, id, tags, null), author, TRIES);
    }

    /**
     * Revokes the tokens of an API session for its identity, for example at a log-out. After {@value #MAX_OF_ONE} such
     * revocations, a single one for all tokens of the identity replaces them. So an identity cannot fill the model with
     * log-ins and log-outs.
     */
    public CompletionStage<Revocation> end(ApiSessionId session, IdentityId identity, Proposal.Author author) {
        return end(Revocation.Type.API_SESSION, session.value(), identity, author);
    }

    /** Revokes one access token for its identity. Counts towards the same limit as {@link #end}. */
    public CompletionStage<Revocation> endToken(String tokenId, IdentityId identity, Proposal.Author author) {
        return end(Revocation.Type.JTI, tokenId, identity, author);
    }

    private CompletionStage<Revocation> end(
            Revocation.Type type, String id, IdentityId identity, Proposal.Author author) {
        // Those with a time belong to refreshed log-ins, which ReplacedToken limits.
        List<Revocation> former = model.view().findAll(Revocations.TYPE, Revocations.BY_IDENTITY, identity).stream()
                .filter(revocation -> revocation.issuedBefore() == null)
                .toList();
        if (former.size() < MAX_OF_ONE) {
            return put(revocation(type, id, Map.of(), identity), author, TRIES);
        }
        return put(revocation(Revocation.Type.IDENTITY, identity.value(), Map.of(), null), author, TRIES)
                .thenCompose(all -> model.propose(new Proposal(
                                former.stream()
                                        .<Change>map(covered -> new Change.Delete(Revocations.TYPE, covered.id()))
                                        .toList(),
                                author))
                        // Ignore a failure: another caller may have deleted them, and the new revocation covers them
                        // anyway.
                        .handle((_, _) -> all));
    }

    private Revocation revocation(
            Revocation.Type type, String id, Map<String, Object> tags, @Nullable IdentityId identity) {
        Instant now = clock.instant();
        // A token or an API session is revoked for good. An identity may log in again, so only its earlier tokens are
        // revoked.
        boolean forGood = type == Revocation.Type.JTI || type == Revocation.Type.API_SESSION;
        return new Revocation(
                new RevocationId(id),
                Entity.Meta.created(now, tags),
                type,
                now.plus(lifetime),
                forGood ? null : now,
                identity);
    }

    private CompletionStage<Revocation> put(Revocation revocation, Proposal.Author author, int tries) {
        Revocation before = model.view().get(Revocations.TYPE, revocation.id()).orElse(null);
        if (before != null && before.type() != revocation.type()) {
            return CompletableFuture.failedFuture(new ModelException(
                    Kind.INVALID,
                    "'" + revocation.id() + "' is already revoked as " + before.type() + " (expected: "
                            + revocation.type() + ")",
                    "type",
                    revocation.type().name()));
        }
        Revocation joined = before == null
                ? revocation
                : revocation.including(
                        before.expiresAt() == null ? before.withExpiresAt(revocation.expiresAt()) : before);
        return model.propose(new Proposal(List.of(new Change.Put<>(Revocations.TYPE, joined, before)), author))
                .thenApply(_ -> joined)
                // Another caller revoked the same id, or the earlier revocation has just expired.
                .exceptionallyCompose(failure ->
                        tries > 1 && ModelException.is(failure, Kind.CONFLICT, Kind.NOT_UNIQUE, Kind.NOT_FOUND)
                                ? put(revocation, author, tries - 1)
                                : CompletableFuture.failedFuture(failure));
    }
}
