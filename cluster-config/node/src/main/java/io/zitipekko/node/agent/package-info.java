/** The socket over which OpenZiti's command line finds this process and asks it (protocol/07 section 18). */
@NullMarked
package io.zitipekko.node.agent;

import org.jspecify.annotations.NullMarked;
