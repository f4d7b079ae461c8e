package io.zitipekko.actors.controller.oidc.login;

import io.zitipekko.actors.controller.session.token.TokenLogins;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Optional;

/** The logins from their accepted first factor until their code is redeemed. Their owners are identities. */
final class OpenLogins extends ExpiringTable<OpenLogin> {
    static final int MAX_COUNT = 10_000;
    static final int MAX_OF_IDENTITY = 100;

    OpenLogins(InstantSource clock) {
        super(
                MAX_COUNT,
                MAX_OF_IDENTITY,
                login -> login.claims().identityId(),
                login -> login.request().startedAt().plus(TokenLogins.MAX_DURATION),
                clock);
    }

    /** Adds a log-in. It replaces an earlier entry with the same request. */
    void put(OpenLogin login) {
        put(login.request().key(), login);
    }

    /** The log-in of a code. It stays until {@link #take} removes it. */
    Optional<OpenLogin> byCode(String code) {
        return code.length() <= AuthorizationRequest.KEY_LENGTH
                ? Optional.empty()
                : get(code.substring(0, AuthorizationRequest.KEY_LENGTH))
                        .filter(login -> MessageDigest.isEqual(
                                login.code().getBytes(StandardCharsets.UTF_8), code.getBytes(StandardCharsets.UTF_8)));
    }

    /** Removes a log-in. If several callers try this at the same time, only one gets true. */
    synchronized boolean take(OpenLogin login) {
        return get(login.request().key()).isPresent() && remove(login.request().key());
    }
}
