/** This router's measurements, for its controllers and for its own endpoint. */
@NullMarked
package io.zitipekko.actors.router.metrics;

import org.jspecify.annotations.NullMarked;
