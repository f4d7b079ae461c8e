/** The command {@code history}. */
@NullMarked
package io.zitipekko.command.history;

import org.jspecify.annotations.NullMarked;
