/**
 * The replicated model log: proposals, the writer, the log on Apache Ratis, its messages over Artery, and snapshots.
 */
@NullMarked
package io.zitipekko.actors.controller.raft;

import org.jspecify.annotations.NullMarked;
