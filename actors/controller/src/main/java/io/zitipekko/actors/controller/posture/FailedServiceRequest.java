package io.zitipekko.actors.controller.posture;

import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import java.time.Instant;
import java.util.List;

/**
 * A service session that the controller refused because of the device's posture.
 *
 * @param device state of the device at that time
 * @param policies policies that would have allowed the session, each with its failed checks
 */
public record FailedServiceRequest(
        Instant when,
        ApiSessionId apiSessionId,
        ServiceId serviceId,
        String serviceName,
        PolicyType sessionType,
        DeviceState device,
        List<PolicyFailure> policies) {
    public FailedServiceRequest {
        policies = List.copyOf(policies);
    }

    /** A policy and those of its checks that the device failed. */
    public record PolicyFailure(ServicePolicyId policyId, String policyName, List<PostureCheck> checks) {
        public PolicyFailure {
            checks = List.copyOf(checks);
        }
    }
}
