/** Tokens of a log-in by OIDC. */
@NullMarked
package io.zitipekko.actors.token.oidc;

import org.jspecify.annotations.NullMarked;
