/** The controller's fabric: connected routers, links, circuits, terminators. */
@NullMarked
package io.zitipekko.actors.controller.fabric;

import org.jspecify.annotations.NullMarked;
