/** The other controllers of the network: members, leadership, and messages between them. */
@NullMarked
package io.zitipekko.actors.controller.cluster;

import org.jspecify.annotations.NullMarked;
