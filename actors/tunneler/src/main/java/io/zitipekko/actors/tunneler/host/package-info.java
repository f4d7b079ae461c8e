/** Hosts the services that the identities may bind: their terminators, and the connections to their servers. */
@NullMarked
package io.zitipekko.actors.tunneler.host;

import org.jspecify.annotations.NullMarked;
