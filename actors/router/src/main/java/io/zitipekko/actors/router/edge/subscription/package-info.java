/**
 * Informs subscribed SDKs about the services of their identity and the posture checks that their device passes
 * (protocol/02 section 14.2).
 */
@NullMarked
package io.zitipekko.actors.router.edge.subscription;

import org.jspecify.annotations.NullMarked;
