package io.zitipekko.api.client.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.zitipekko.actors.controller.posture.PostureResponse;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.PostureCheck.Mfa;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.PostureAccess;
import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Services;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the services that soon need a new one-time password, because the device woke or was unlocked. A user interface then prompts for it
 * (protocol/05 section 9.4).
 */
public final class ShortenedTimeouts {
    private ShortenedTimeouts() {}

    /** @param responses the latest answers of the device */
    public static void add(
            ArrayNode out,
            IdentityId identity,
            ApiSessionId session,
            Collection<PostureResponse> responses,
            ModelView view,
            Instant now) {
        boolean woken = responses.stream()
                .anyMatch(response -> response instanceof PostureResponse.EndpointState state && state.woken());
        boolean unlocked = responses.stream()
                .anyMatch(response -> response instanceof PostureResponse.EndpointState state && state.unlocked());
        Instant passed = woken || unlocked ? PostureAccess.device(view, session).passedMfaAt() : null;
        if (passed == null) {
            return;
        }
        long since = Duration.between(passed, now).toSeconds();
        Map<String, Long> timeouts = new TreeMap<>();
        for (ServicePolicyId policy : view.policies().policiesOf(identity)) {
            Long timeout = shortened(view, policy, woken, unlocked, since);
            if (timeout != null) {
                view.policies()
                        .selectedServices(policy)
                        .forEach(id -> timeouts.merge(id.value(), timeout, ShortenedTimeouts::shorter));
            }
        }
        timeouts.forEach((id, timeout) -> view.get(Services.TYPE, new ServiceId(id))
                .filter(service -> sees(view, identity, service))
                .ifPresent(service -> out.addObject()
                        .put("id", id)
                        .put("name", service.name())
                        .put("postureQueryType", Mfa.TYPE_ID)
                        .put("timeout", timeout)
                        .put("timeoutRemaining", PostureRule.GRACE.toSeconds())));
    }

    /** No timeout is longer than any other. */
    private static long shorter(long a, long b) {
        return a == Mfa.NO_TIMEOUT ? b : b == Mfa.NO_TIMEOUT ? a : Math.min(a, b);
    }

    private static boolean sees(ModelView view, IdentityId identity, Service service) {
        return view.policies().allows(identity, service.id(), PolicyType.DIAL)
                || view.policies().allows(identity, service.id(), PolicyType.BIND);
    }

    /**
     * The shortest timeout of the checks that the wake or unlock shortens; null if there is none. A check that would end within the grace period
     * anyway does not count.
     */
    private static @Nullable Long shortened(
            ModelView view, ServicePolicyId policy, boolean woken, boolean unlocked, long sincePassed) {
        Long shortest = null;
        for (PostureCheckId id : view.policies().selectedPostureChecks(policy)) {
            PostureCheck check = view.get(PostureChecks.TYPE, id).orElse(null);
            if (check != null
                    && check.subtype() instanceof Mfa mfa
                    && (mfa.promptOnWake() && woken || mfa.promptOnUnlock() && unlocked)
                    && (mfa.timeoutSeconds() == Mfa.NO_TIMEOUT
                            || mfa.timeoutSeconds() - sincePassed > PostureRule.GRACE.toSeconds())) {
                shortest = shortest == null ? mfa.timeoutSeconds() : shorter(shortest, mfa.timeoutSeconds());
            }
        }
        return shortest;
    }
}
