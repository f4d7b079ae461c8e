/** The messages of the log between controllers over Pekko Artery, and the TLS settings of that port. */
@NullMarked
package io.zitipekko.actors.controller.raft.artery;

import org.jspecify.annotations.NullMarked;
