/** The comparison with OpenZiti. */
@NullMarked
package io.zitipekko.bench.versus;

import org.jspecify.annotations.NullMarked;
