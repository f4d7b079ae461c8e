/** HTTP/2 for browsers: Pekko HTTP in front of connections that speak HTTP/1.1. */
@NullMarked
package io.zitipekko.gateway.http2;

import org.jspecify.annotations.NullMarked;
