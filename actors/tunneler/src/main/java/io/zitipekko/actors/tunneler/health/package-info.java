/** Checks the servers of hosted services and ranks their terminators by the results. */
@NullMarked
package io.zitipekko.actors.tunneler.health;

import org.jspecify.annotations.NullMarked;
