/**
 * Posture answers of devices with legacy API sessions (protocol/05 section 9.4). Devices with access tokens send their
 * answers to routers.
 */
@NullMarked
package io.zitipekko.actors.controller.posture;

import org.jspecify.annotations.NullMarked;
