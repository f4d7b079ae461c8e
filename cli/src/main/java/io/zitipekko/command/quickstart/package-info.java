/** A whole network on this machine, for a first try, for demonstrations and for the scenario tests. */
@NullMarked
package io.zitipekko.command.quickstart;

import org.jspecify.annotations.NullMarked;
