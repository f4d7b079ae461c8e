/** Measures the web gateway. */
@NullMarked
package io.zitipekko.bench.gateway;

import org.jspecify.annotations.NullMarked;
