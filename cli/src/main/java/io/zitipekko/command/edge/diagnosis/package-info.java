/** The commands that find faults: {@code explain}, {@code ping}, {@code status} and {@code edge traceroute}. */
@NullMarked
package io.zitipekko.command.edge.diagnosis;

import org.jspecify.annotations.NullMarked;
