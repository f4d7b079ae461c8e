/** Commands about fleets of routers: {@code fabric fleet}. */
@NullMarked
package io.zitipekko.command.fleet;

import org.jspecify.annotations.NullMarked;
