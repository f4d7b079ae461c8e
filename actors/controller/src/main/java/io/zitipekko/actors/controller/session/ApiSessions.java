package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Legacy API sessions: log-in, check of tokens, activity and end. A check reads the model and the
 * snapshot of the session's actor. It takes no lock and waits for no mailbox. Thread-safe.
 */
public interface ApiSessions {
    /**
     * Logs in with the leaf of a TLS connection (protocol/05 section 5.2). The stage fails only if the model cannot be
     * written.
     */
    CompletionStage<AuthenticationResult> authenticateByCertificate(
            PresentedCertificates presented, LoginRequest request);

    /**
     * Logs in with user name and password (protocol/05 section 5.3). The stage fails only if the model cannot be
     * written.
     */
    CompletionStage<AuthenticationResult> authenticateByPassword(
            String username, String password, LoginRequest request);

    /**
     * Logs in with the first valid token of an external JWT signer (protocol/05 section 5.3). The stage fails only if
     * the model cannot be written.
     */
    CompletionStage<AuthenticationResult> authenticateByExternalToken(List<String> bearers, LoginRequest request);

    /** Finds the session that a token opens at this moment. Empty for any other text. Does not count as activity. */
    Optional<AuthenticatedSession> resolve(String token);

    /** Like {@link #resolve(String)}, for a token that a client shows at the API. It may need a certificate. */
    Optional<AuthenticatedSession> resolve(String token, PresentedCertificates presented);

    /** Finds a session by its id, if it may be used at this moment. */
    Optional<AuthenticatedSession> find(ApiSessionId id);

    /** Records that a session is in use. Never writes the model log. */
    void touch(ApiSessionId id);

    /**
     * Records the use of sessions that a router reports.
     *
     * @return the tokens that open no session
     */
    Set<String> heartbeat(Collection<String> tokens);

    /** Ends a session with its service sessions and certificates. Also succeeds if the session does not exist. */
    CompletionStage<Void> delete(ApiSessionId id, Proposal.Author author);
}
