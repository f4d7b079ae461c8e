/** The command up: joins a network with a token, once, and then runs. */
@NullMarked
package io.zitipekko.command.up;

import org.jspecify.annotations.NullMarked;
