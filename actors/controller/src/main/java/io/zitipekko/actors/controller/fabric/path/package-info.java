/** The network as a graph, and the cheapest paths in it. Does not use Pekko. */
@NullMarked
package io.zitipekko.actors.controller.fabric.path;

import org.jspecify.annotations.NullMarked;
