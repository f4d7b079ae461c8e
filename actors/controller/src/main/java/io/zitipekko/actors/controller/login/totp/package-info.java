/** One-time passwords from authenticator apps. */
@NullMarked
package io.zitipekko.actors.controller.login.totp;

import org.jspecify.annotations.NullMarked;
