/** The networks that the identities of a directory have joined, and the file that remembers their names. */
@NullMarked
package io.zitipekko.command.joined;

import org.jspecify.annotations.NullMarked;
