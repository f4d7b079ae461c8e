/** What the engine tells its operator: counters, refusals, and its state as one value. */
@NullMarked
package io.zitipekko.actors.tunneler.status;

import org.jspecify.annotations.NullMarked;
