/** Passes records between controllers, so that the history outlives any one of them. */
@NullMarked
package io.zitipekko.actors.controller.history.exchange;

import org.jspecify.annotations.NullMarked;
