/** Issues tokens and certificates of API sessions, in exchange for codes and other tokens, and revokes tokens. */
@NullMarked
package io.zitipekko.actors.controller.oidc.grant;

import org.jspecify.annotations.NullMarked;
