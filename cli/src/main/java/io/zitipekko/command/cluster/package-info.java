/** Commands about the controllers of a network: {@code agent cluster} and {@code ops cluster}. */
@NullMarked
package io.zitipekko.command.cluster;

import org.jspecify.annotations.NullMarked;
