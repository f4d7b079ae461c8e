/**
 * Services that SDKs host at this router: listeners, their terminators, and dials to them (protocol/02 sections 9 and
 * 10).
 */
@NullMarked
package io.zitipekko.actors.router.edge.host;

import org.jspecify.annotations.NullMarked;
