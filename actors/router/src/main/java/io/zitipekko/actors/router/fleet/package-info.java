/** The router as a part of a fleet: orders of operators, and its place in the actor cluster. */
@NullMarked
package io.zitipekko.actors.router.fleet;

import org.jspecify.annotations.NullMarked;
