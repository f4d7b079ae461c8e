/** Relays one client's HTTP/1.1 requests or its tunnel over circuits. The local proxy and the web gateway share it. */
@NullMarked
package io.zitipekko.actors.tunneler.proxy;

import org.jspecify.annotations.NullMarked;
