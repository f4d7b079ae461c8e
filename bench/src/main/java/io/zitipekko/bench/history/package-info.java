/** The cost of the history: CPU time, disk and queries. */
@NullMarked
package io.zitipekko.bench.history;

import org.jspecify.annotations.NullMarked;
