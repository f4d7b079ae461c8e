/**
 * The sessions and rights of SDKs' channels, and the answers to refused requests (protocol/02 sections 4, 7 and 16).
 */
@NullMarked
package io.zitipekko.actors.router.edge.session;

import org.jspecify.annotations.NullMarked;
