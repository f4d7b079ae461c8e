/** Commands that watch a network over the management channel. */
@NullMarked
package io.zitipekko.command.fabric;

import org.jspecify.annotations.NullMarked;
