/** The stored form of the model, and the replica that applies it. Uses neither Pekko nor Raft. */
@NullMarked
package io.zitipekko.actors.controller.raft.entry;

import org.jspecify.annotations.NullMarked;
