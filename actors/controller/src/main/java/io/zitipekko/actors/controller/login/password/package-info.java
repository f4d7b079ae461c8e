/** Passwords: their rules, hashes and failed attempts. */
@NullMarked
package io.zitipekko.actors.controller.login.password;

import org.jspecify.annotations.NullMarked;
