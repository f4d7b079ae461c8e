/** Confirms revocations to controllers, and stops serving when the router can no longer learn of them. */
@NullMarked
package io.zitipekko.actors.router.revocation;

import org.jspecify.annotations.NullMarked;
