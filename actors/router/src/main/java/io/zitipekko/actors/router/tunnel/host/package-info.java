/** Hosts the services that the router's identity may bind: their terminators, and the connections to their servers. */
@NullMarked
package io.zitipekko.actors.router.tunnel.host;

import org.jspecify.annotations.NullMarked;
