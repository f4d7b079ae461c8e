/** Benchmarks of the tunneler. */
@NullMarked
package io.zitipekko.bench.tunnel;

import org.jspecify.annotations.NullMarked;
