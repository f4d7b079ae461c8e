package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.ExternalJwtSignerId;

/**
 * A log-in by a token of an external signer, without an authenticator. The session stays valid while the signer is
 * enabled and has the same rules for tokens, and while the claim identifies the same identity.
 *
 * @param signer the signer of the token
 * @param rules {@link ExternalJwtSigner#rules()} at the log-in
 * @param claim the external id or the id of the identity in the token
 */
public record SignerLogin(ExternalJwtSignerId signer, String rules, String claim) {}
