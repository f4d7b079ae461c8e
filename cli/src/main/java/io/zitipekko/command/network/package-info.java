/** Commands that treat the network as one file, and those for a single service in short form. */
@NullMarked
package io.zitipekko.command.network;

import org.jspecify.annotations.NullMarked;
