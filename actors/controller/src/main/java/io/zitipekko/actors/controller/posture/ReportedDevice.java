package io.zitipekko.actors.controller.posture;

import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;

/**
 * The posture of a device that logs in with access tokens, but reports to a controller. The C SDK from 1.9.5 to 1.18.0
 * does so if there is only one controller, and the Java SDK always does. Only routers check such devices, so they must
 * get each state.
 *
 * @param until the latest time at which its tokens expire
 */
public record ReportedDevice(ApiSessionId session, IdentityId identity, DeviceState state, Instant until) {}
