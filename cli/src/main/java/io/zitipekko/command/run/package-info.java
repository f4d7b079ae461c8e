/** The controller and router commands: run nodes, and prepare their data. */
@NullMarked
package io.zitipekko.command.run;

import org.jspecify.annotations.NullMarked;
