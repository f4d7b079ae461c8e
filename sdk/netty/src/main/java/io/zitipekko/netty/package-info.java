/** Netty's channels over the services of a network, and adapters for frameworks on Netty. */
@NullMarked
package io.zitipekko.netty;

import org.jspecify.annotations.NullMarked;
