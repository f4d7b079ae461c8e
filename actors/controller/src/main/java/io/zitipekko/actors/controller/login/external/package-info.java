/**
 * Tokens of identity providers. {@code ExternalTokens} is the entry point: it finds the signer of a token, verifies the
 * token with the signer's keys, and finds the identity.
 */
@NullMarked
package io.zitipekko.actors.controller.login.external;

import org.jspecify.annotations.NullMarked;
