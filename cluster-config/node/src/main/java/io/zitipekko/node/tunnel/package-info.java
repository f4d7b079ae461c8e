/** Gives the tunneler's engine an identity of the SDK. */
@NullMarked
package io.zitipekko.node.tunnel;

import org.jspecify.annotations.NullMarked;
