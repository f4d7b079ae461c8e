/** The create command: writes the first file of a node. */
@NullMarked
package io.zitipekko.command.create;

import org.jspecify.annotations.NullMarked;
