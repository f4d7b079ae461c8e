package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An account for a person, device or program. A router with a tunneler has one, too (protocol/06 section 6.1).
 *
 * @param name unique
 * @param type {@code Default} or {@code Router}
 * @param externalId unique if set
 * @param serviceHostingCosts by service id
 * @param serviceHostingPrecedences by service id
 * @param serviceConfigs configs that replace those of a service: service id to (config type id to config id)
 * @param disabledAt null if the identity is enabled
 * @param disabledUntil the time at which the identity is enabled again; null while disabled: an administrator must
 *     enable it
 * @param envInfo the SDK's last report about its host
 * @param sdkInfo the SDK's last report about itself
 */
@RecordBuilder
public record Identity(
        IdentityId id,
        Meta meta,
        String name,
        String type,
        boolean admin,
        boolean defaultAdmin,
        Set<String> roleAttributes,
        @Nullable String externalId,
        AuthPolicyId authPolicyId,
        Map<String, Object> appData,
        Precedence defaultHostingPrecedence,
        int defaultHostingCost,
        Map<String, Integer> serviceHostingCosts,
        Map<String, Precedence> serviceHostingPrecedences,
        Map<String, Map<String, String>> serviceConfigs,
        @Nullable Instant disabledAt,
        @Nullable Instant disabledUntil,
        Map<String, Object> envInfo,
        Map<String, Object> sdkInfo,
        Set<String> permissions)
        implements Entity, IdentityBuilder.With {
    public Identity {
        roleAttributes = Immutable.attributes(roleAttributes);
        appData = Immutable.map(appData);
        defaultHostingPrecedence = defaultHostingPrecedence == null ? Precedence.DEFAULT : defaultHostingPrecedence;
        serviceHostingCosts = Immutable.map(serviceHostingCosts);
        serviceHostingPrecedences = Immutable.map(serviceHostingPrecedences);
        serviceConfigs = Immutable.nested(serviceConfigs);
        envInfo = Immutable.map(envInfo);
        sdkInfo = Immutable.map(sdkInfo);
        permissions = Immutable.sorted(permissions);
    }

    /** Whether the identity is disabled at this time. */
    public boolean disabled(Instant now) {
        return disabledAt != null && (disabledUntil == null || now.isBefore(disabledUntil));
    }

    /**
     * The same identity, disabled from {@code at} to {@code until}. Without {@code until} it stays disabled until an
     * administrator enables it. If both are null, it is enabled.
     */
    public Identity withDisabled(@Nullable Instant at, @Nullable Instant until) {
        return with().disabledAt(at).disabledUntil(until).build();
    }

    /** The same identity with the SDK's last reports about its host and itself. */
    public Identity withInfo(Map<String, Object> newEnvInfo, Map<String, Object> newSdkInfo) {
        return with().envInfo(newEnvInfo).sdkInfo(newSdkInfo).build();
    }
}
