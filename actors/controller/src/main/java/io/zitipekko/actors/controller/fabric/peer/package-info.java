/** What the controllers tell each other about routers, terminators and circuits. */
@NullMarked
package io.zitipekko.actors.controller.fabric.peer;

import org.jspecify.annotations.NullMarked;
