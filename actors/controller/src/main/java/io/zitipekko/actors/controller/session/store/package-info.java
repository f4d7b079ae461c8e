/** Stored sessions, and the decisions about their permissions. {@code SessionServices} creates them. */
@NullMarked
package io.zitipekko.actors.controller.session.store;

import org.jspecify.annotations.NullMarked;
