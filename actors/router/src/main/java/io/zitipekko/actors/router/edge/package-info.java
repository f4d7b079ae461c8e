/** The router's side for SDKs: channels, dials, hosting, and the checks of their rights (protocol/02). */
@NullMarked
package io.zitipekko.actors.router.edge;

import org.jspecify.annotations.NullMarked;
