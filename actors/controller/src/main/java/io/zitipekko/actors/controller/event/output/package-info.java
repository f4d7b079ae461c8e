/** Selects events and writes them as JSON lines, without delaying their publishers. */
@NullMarked
package io.zitipekko.actors.controller.event.output;

import org.jspecify.annotations.NullMarked;
