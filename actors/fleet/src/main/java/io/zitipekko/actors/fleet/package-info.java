/** The actor cluster, as controllers and routers both see it: its actor system, its TLS and its members. */
@NullMarked
package io.zitipekko.actors.fleet;

import org.jspecify.annotations.NullMarked;
