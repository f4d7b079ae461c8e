/** Immutable snapshots of routers, links, circuits and terminators. The fabric creates them; events and APIs show them. */
@NullMarked
package io.zitipekko.actors.controller.status;

import org.jspecify.annotations.NullMarked;
