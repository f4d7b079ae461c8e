/**
 * Reads the state of this machine for the posture checks of services (protocol/02 section 14, protocol/05 section 9.4).
 */
@NullMarked
package io.zitipekko.sdk.device;

import org.jspecify.annotations.NullMarked;
