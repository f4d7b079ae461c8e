/** A whole network on this machine, for the quickstart, benches and tests. */
@NullMarked
package io.zitipekko.local;

import org.jspecify.annotations.NullMarked;
