/** The controller's side of a router's control channel. */
@NullMarked
package io.zitipekko.actors.controller.fabric.control;

import org.jspecify.annotations.NullMarked;
