/** Decides which SDKs may connect, and ends the connections that lose their right. */
@NullMarked
package io.zitipekko.actors.router.edge.access;

import org.jspecify.annotations.NullMarked;
