/**
 * The actor cluster of a router fleet, as controllers and routers both see it: its actor system, its TLS, and the
 * messages at the controllers' doors.
 */
@NullMarked
package io.zitipekko.actors.fleet;

import org.jspecify.annotations.NullMarked;
