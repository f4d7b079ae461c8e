/** The engine's open circuits, dialed and hosted: their limit, and their end when a right is lost. */
@NullMarked
package io.zitipekko.actors.tunneler.circuit;

import org.jspecify.annotations.NullMarked;
