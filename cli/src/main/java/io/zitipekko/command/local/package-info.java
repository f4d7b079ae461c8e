/** What {@code up} has stored and runs on this machine, as the other commands see it. */
@NullMarked
package io.zitipekko.command.local;

import org.jspecify.annotations.NullMarked;
