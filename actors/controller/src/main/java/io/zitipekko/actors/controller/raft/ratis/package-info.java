/** The model's log on Apache Ratis. Only this package and the transport below it use Ratis. */
@NullMarked
package io.zitipekko.actors.controller.raft.ratis;

import org.jspecify.annotations.NullMarked;
