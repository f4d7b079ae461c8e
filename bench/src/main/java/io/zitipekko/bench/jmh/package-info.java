/**
 * JMH benchmarks of the operations on each payload. design/data-plane.md lists each beside the class that it measures.
 */
@NullMarked
package io.zitipekko.bench.jmh;

import org.jspecify.annotations.NullMarked;
