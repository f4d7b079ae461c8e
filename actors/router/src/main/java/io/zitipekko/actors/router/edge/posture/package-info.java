/** The reported state of devices with access tokens, and the rights that depend on it (protocol/02 section 14.1). */
@NullMarked
package io.zitipekko.actors.router.edge.posture;

import org.jspecify.annotations.NullMarked;
