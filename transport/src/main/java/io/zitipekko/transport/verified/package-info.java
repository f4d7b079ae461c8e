/**
 * Verified connections: both ends of a circuit prove their identity to each other, so that no router can take the place
 * of one (protocol/02 section 15.8).
 */
@NullMarked
package io.zitipekko.transport.verified;

import org.jspecify.annotations.NullMarked;
