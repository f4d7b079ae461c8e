/** The requests that commands send to a running tunneler, and its responses. */
@NullMarked
package io.zitipekko.tunneler.protocol;

import org.jspecify.annotations.NullMarked;
