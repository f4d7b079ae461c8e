/** The configs of hosted services, {@code host.v1} and its relatives, as values (protocol/04 section 6.1). */
@NullMarked
package io.zitipekko.actors.router.tunnel.config;

import org.jspecify.annotations.NullMarked;
