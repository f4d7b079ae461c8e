/** Chooses the terminator and the path of a new circuit. */
@NullMarked
package io.zitipekko.actors.controller.fabric.circuit.dial;

import org.jspecify.annotations.NullMarked;
