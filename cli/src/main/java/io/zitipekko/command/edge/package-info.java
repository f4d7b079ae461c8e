/** The edge command: administers a network through the management API. */
@NullMarked
package io.zitipekko.command.edge;

import org.jspecify.annotations.NullMarked;
