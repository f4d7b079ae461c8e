/** The controller as a member of the actor cluster. */
@NullMarked
package io.zitipekko.actors.controller.fleet;

import org.jspecify.annotations.NullMarked;
