/** The links between routers, as the dialing routers report them. */
@NullMarked
package io.zitipekko.actors.controller.fabric.link;

import org.jspecify.annotations.NullMarked;
