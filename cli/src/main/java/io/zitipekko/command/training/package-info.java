/** The run from which the JVM makes a class archive for each role. {@code packaging/training.sh} starts it. */
@NullMarked
package io.zitipekko.command.training;

import org.jspecify.annotations.NullMarked;
