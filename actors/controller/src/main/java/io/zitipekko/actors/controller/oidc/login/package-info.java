/** Log-ins from the authorization request to the code. */
@NullMarked
package io.zitipekko.actors.controller.oidc.login;

import org.jspecify.annotations.NullMarked;
