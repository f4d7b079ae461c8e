/** The local sockets of the {@code agent} commands, ours and OpenZiti's (protocol/07 section 18), and their clients. */
@NullMarked
package io.zitipekko.node.agent;

import org.jspecify.annotations.NullMarked;
