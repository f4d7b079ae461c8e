/** Checks the servers of hosted services and ranks their terminators by the results. */
@NullMarked
package io.zitipekko.actors.router.tunnel.health;

import org.jspecify.annotations.NullMarked;
