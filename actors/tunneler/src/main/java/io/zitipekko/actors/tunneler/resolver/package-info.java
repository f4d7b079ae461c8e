/** Makes the resolver of a Linux system ask our name server, and finds the system's other name servers. */
@NullMarked
package io.zitipekko.actors.tunneler.resolver;

import org.jspecify.annotations.NullMarked;
