/** The folder of a node's copy of the log: its owner, its lock and the repair of its end. */
@NullMarked
package io.zitipekko.actors.controller.raft.folder;

import org.jspecify.annotations.NullMarked;
