package io.zitipekko.actors.router.tunnel;

import io.zitipekko.transport.edge.proto.PolicyDef;
import io.zitipekko.transport.edge.proto.ServiceChangeSet;
import io.zitipekko.transport.edge.proto.ServiceDef;
import io.zitipekko.transport.edge.proto.ServicePolicyKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The services that the router's identity may use, with their configs. */
public final class AllowedServices {
    private AllowedServices() {}

    /** The services that a policy of this kind allows; none while the router or its identity is disabled. */
    public static List<ServiceDef> of(TunnelParts parts, ServicePolicyKind kind) {
        if (!parts.isEnabled()) {
            return List.of();
        }
        ServiceChangeSet all = parts.model().catalog().everything(parts.identity());
        Set<String> policies = all.getPoliciesList().stream()
                .filter(policy -> policy.getType() == kind)
                .map(PolicyDef::getId)
                .collect(Collectors.toSet());
        return all.getServicesList().stream()
                .filter(service -> service.getPolicyIdsList().stream().anyMatch(policies::contains))
                .toList();
    }

    /** The JSON texts of a service's configs by the name of their type. */
    public static Map<String, String> configs(ServiceDef service) {
        return service.getConfigDataList().stream()
                .collect(Collectors.toMap(
                        ServiceDef.ConfigData::getTypeName, ServiceDef.ConfigData::getDataJson, (one, other) -> other));
    }
}
