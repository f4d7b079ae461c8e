/** The commands server and invite: a network on one machine, and tokens for the other machines. */
@NullMarked
package io.zitipekko.command.server;

import org.jspecify.annotations.NullMarked;
