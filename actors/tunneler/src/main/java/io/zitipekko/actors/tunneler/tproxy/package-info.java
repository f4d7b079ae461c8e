/** Interception on Linux, with nftables and TPROXY. {@link io.zitipekko.actors.tunneler.tproxy.Tproxy} is the way in. */
@NullMarked
package io.zitipekko.actors.tunneler.tproxy;

import org.jspecify.annotations.NullMarked;
