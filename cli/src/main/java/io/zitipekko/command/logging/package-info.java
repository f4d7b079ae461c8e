/** The process's log on standard error: text or JSON, journal priorities, and the commands' options for it. */
@NullMarked
package io.zitipekko.command.logging;

import org.jspecify.annotations.NullMarked;
