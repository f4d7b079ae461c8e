/**
 * The router's own tunneler: it hosts services by their configs, and offers services at local ports, without an SDK
 * (protocol/03 section 8.7, protocol/04 section 6.1).
 */
@NullMarked
package io.zitipekko.actors.router.tunnel;

import org.jspecify.annotations.NullMarked;
