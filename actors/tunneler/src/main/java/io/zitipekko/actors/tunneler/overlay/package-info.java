/** What the engine needs of the network. The router and the SDK each implement {@link Overlay}. */
@NullMarked
package io.zitipekko.actors.tunneler.overlay;

import org.jspecify.annotations.NullMarked;
