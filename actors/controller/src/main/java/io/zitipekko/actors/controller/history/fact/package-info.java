/** What a record of the history says, as data. Names in these records are stored, so they never change. */
@NullMarked
package io.zitipekko.actors.controller.history.fact;

import org.jspecify.annotations.NullMarked;
