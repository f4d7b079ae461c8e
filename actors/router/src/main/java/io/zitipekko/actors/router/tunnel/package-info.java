/**
 * The router's own tunneler: it gives the engine the router's identity, over control channels instead of an SDK
 * (protocol/03 section 8.7, protocol/04 section 6.1).
 */
@NullMarked
package io.zitipekko.actors.router.tunnel;

import org.jspecify.annotations.NullMarked;
