/**
 * The OpenID provider of a controller. Clients log in and get access tokens (protocol/05 section 6). These classes do
 * not depend on HTTP.
 */
@NullMarked
package io.zitipekko.actors.controller.oidc;

import org.jspecify.annotations.NullMarked;
