package io.zitipekko.api.client;

import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.api.http.caller.Challenge;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the factors that a session needs in addition to the credential that opened it. Each request is checked again (protocol/05 section 5.5). */
public final class SecondFactors {
    private final ExternalTokens externalTokens;

    public SecondFactors(ExternalTokens externalTokens) {
        this.externalTokens = externalTokens;
    }

    /**
     * The missing factors.
     *
     * @param queries factors for the JSON of the session; empty after a complete log-in
     * @param challenges parts of a 401's header that name the missing token of an external JWT signer
     */
    public record Missing(List<AuthQuery> queries, List<Challenge> challenges) {}

    /**
     * Finds the missing factors. Never fails. Waits only if the identity's policy requires a token of an external JWT signer and the signer's keys
     * must be fetched first.
     *
     * @param bearers tokens of the request that may be a second factor
     */
    public CompletionStage<Missing> missing(AuthenticatedSession session, List<String> bearers) {
        Optional<AuthQuery.ExternalToken> required = session.authQueries().stream()
                .filter(AuthQuery.ExternalToken.class::isInstance)
                .map(AuthQuery.ExternalToken.class::cast)
                .findFirst();
        if (required.isEmpty()) {
            return CompletableFuture.completedFuture(new Missing(session.authQueries(), List.of()));
        }
        AuthQuery.ExternalToken query = required.get();
        return externalTokens
                .secondFactor(session.identity(), query.id(), bearers)
                .thenApply(answer -> answer == TokenAnswer.GOOD
                        ? new Missing(session.outstanding(Set.of(query.id())), List.of())
                        : new Missing(
                                session.authQueries(),
                                query.signer().stream()
                                        .map(signer -> Challenge.secondaryToken(answer, signer))
                                        .toList()));
    }
}
