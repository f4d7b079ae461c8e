/** Commands that watch a network over the management channel. */
@NullMarked
package io.zitipekko.command.watch;

import org.jspecify.annotations.NullMarked;
