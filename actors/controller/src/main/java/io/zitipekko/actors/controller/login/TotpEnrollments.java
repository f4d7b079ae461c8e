package io.zitipekko.actors.controller.login;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Enrolls identities for one-time passwords and checks their codes (protocol/05 section 9.5). Each code works for one
 * log-in. After a certificate, it works for further log-ins while it is valid: somebody who saw the code still lacks the
 * private key. It also confirms actions of a user who is logged in, as long as the app shows it. The model counts wrong
 * codes. After several wrong codes in a row, all codes are refused for a while, even correct ones ({@link Mfa#paused}).
 * Thread-safe.
 */
public interface TotpEnrollments {
    /**
     * Creates an enrollment, which then waits for its first code. Fails with a
     * {@link io.zitipekko.actors.model.ModelException} of kind {@code NOT_UNIQUE} if the identity already has an
     * enrollment.
     */
    CompletionStage<Mfa> enroll(IdentityId identity, Proposal.Author author);

    /**
     * Verifies an enrollment with its first code. After that, each log-in needs a code. Returns false if no enrollment
     * waits for a code or the code is wrong.
     */
    CompletionStage<Boolean> verify(IdentityId identity, String code, Proposal.Author author);

    /**
     * Verifies an enrollment with its first code. In the same change, a correct code also becomes the second factor of
     * this legacy API session.
     */
    CompletionStage<Boolean> verify(IdentityId identity, String code, ApiSessionId session, Proposal.Author author);

    /**
     * Accepts a code of a verified enrollment or one of its recovery codes, each once. Returns false for all other
     * texts.
     */
    CompletionStage<Boolean> check(IdentityId identity, String code);

    /** Like {@link #check(IdentityId, String)}, but also accepts the code of the last log-in again. */
    CompletionStage<Boolean> checkAfterCertificate(IdentityId identity, String code);

    /**
     * Accepts the same codes as {@link #checkAfterCertificate} if a certificate opened this legacy API session, or else
     * as {@link #check(IdentityId, String)}. In the same change, a correct code also becomes the second factor of the
     * session.
     */
    CompletionStage<Boolean> check(IdentityId identity, String code, ApiSessionId session);

    /** Accepts only codes of the app. A recovery code does not prove that the user has the app. */
    CompletionStage<Boolean> checkApp(IdentityId identity, String code);

    /**
     * Like {@link #checkApp(IdentityId, String)}, but also accepts the code of the log-in a second time. OpenZiti's SDKs
     * ask the user for a code right after the log-in, when the app still shows the same one.
     *
     * @param loggedInAt time at which the caller's own session gave a one-time password
     */
    CompletionStage<Boolean> checkApp(IdentityId identity, String code, Instant loggedInAt);

    /** Deletes an enrollment. This needs a code if the enrollment is verified. Returns false if the code is wrong. */
    CompletionStage<Boolean> remove(IdentityId identity, String code, Proposal.Author author);

    /**
     * Like {@link #remove}, for a caller who has given only the first factor. Refuses a code that was used for a log-in,
     * because somebody may have seen it there.
     */
    CompletionStage<Boolean> removeDuringLogin(IdentityId identity, String code, Proposal.Author author);

    /** Returns the unused recovery codes if the caller gives a code of the app; empty if the code is wrong. */
    CompletionStage<Optional<List<String>>> recoveryCodes(IdentityId identity, String code);

    /** Replaces the recovery codes of a verified enrollment and returns the new ones; empty if the code is wrong. */
    CompletionStage<List<String>> renewRecoveryCodes(IdentityId identity, String code, Proposal.Author author);

    /** The address that an authenticator app reads as text or as a QR code. Contains the secret. */
    String provisioningUrl(Mfa mfa, String identityName);
}
