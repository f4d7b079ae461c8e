/** Runs nodes: creates their actor systems, listeners and stores from their settings. */
@NullMarked
package io.zitipekko.node;

import org.jspecify.annotations.NullMarked;
