/** The limits that a machine's owner sets on what the network may do with it. No controller has a way to change them. */
@NullMarked
package io.zitipekko.actors.tunneler.allow;

import org.jspecify.annotations.NullMarked;
