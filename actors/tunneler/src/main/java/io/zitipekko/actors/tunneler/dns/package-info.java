/** The names of services: their addresses, the name server, and queries over the overlay. */
@NullMarked
package io.zitipekko.actors.tunneler.dns;

import org.jspecify.annotations.NullMarked;
