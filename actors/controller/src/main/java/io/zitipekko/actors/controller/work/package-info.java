/** Runs expensive work on separate threads, so that no actor waits for it. */
@NullMarked
package io.zitipekko.actors.controller.work;

import org.jspecify.annotations.NullMarked;
