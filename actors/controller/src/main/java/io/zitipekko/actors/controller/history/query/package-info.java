/** Queries of the history of all controllers. */
@NullMarked
package io.zitipekko.actors.controller.history.query;

import org.jspecify.annotations.NullMarked;
