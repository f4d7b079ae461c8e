/** What commands, nodes and tunnelers take from a machine. */
@NullMarked
package io.zitipekko.bench.footprint;

import org.jspecify.annotations.NullMarked;
