/** Offers services at local ports of the router (mode {@code proxy}). */
@NullMarked
package io.zitipekko.actors.router.tunnel.proxy;

import org.jspecify.annotations.NullMarked;
