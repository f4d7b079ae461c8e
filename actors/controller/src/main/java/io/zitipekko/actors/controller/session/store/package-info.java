/**
 * Stored sessions, the actors that end them, and the decisions about their rights. {@code SessionServices} creates
 * them.
 */
@NullMarked
package io.zitipekko.actors.controller.session.store;

import org.jspecify.annotations.NullMarked;
