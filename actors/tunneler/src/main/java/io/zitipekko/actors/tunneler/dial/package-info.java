/** The dialing side that all front ends share: which service a client wants, its circuit, and UDP flows. */
@NullMarked
package io.zitipekko.actors.tunneler.dial;

import org.jspecify.annotations.NullMarked;
