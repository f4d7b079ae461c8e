/** The controller as a member of a fleet's cluster, and its door for routers. */
@NullMarked
package io.zitipekko.actors.controller.fleet;

import org.jspecify.annotations.NullMarked;
