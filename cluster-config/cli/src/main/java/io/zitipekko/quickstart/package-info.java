/** A whole network on this machine, for a first try, for demonstrations and for the scenario tests. */
@NullMarked
package io.zitipekko.quickstart;

import org.jspecify.annotations.NullMarked;
