/** Joins the engine with the name server and the packet filter: for a whole machine, or for one command. */
@NullMarked
package io.zitipekko.actors.tunneler.intercept;

import org.jspecify.annotations.NullMarked;
