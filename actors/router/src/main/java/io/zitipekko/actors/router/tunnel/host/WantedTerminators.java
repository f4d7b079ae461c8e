package io.zitipekko.actors.router.tunnel.host;

import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.HostingAdvice;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.tunnel.AllowedServices;
import io.zitipekko.actors.router.tunnel.TunnelParts;
import io.zitipekko.actors.router.tunnel.config.HostConfigs;
import io.zitipekko.actors.router.tunnel.config.HostTerminator;
import io.zitipekko.actors.router.tunnel.config.InstanceId;
import io.zitipekko.actors.router.tunnel.health.Rank;
import io.zitipekko.transport.edge.proto.ServiceDef;
import io.zitipekko.transport.edge.proto.ServicePolicyKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The terminators that the data model wants of this router.
 *
 * @param terminators their ids are empty
 * @param services all services that the router may host, also those without a usable config
 * @param unusable the reasons for services that are not hosted, by the sentence that they explain
 */
record WantedTerminators(List<TunnelTerminator> terminators, Set<ServiceId> services, Map<String, String> unusable) {
    private static final HostingAdvice NO_ADVICE = new HostingAdvice(0, Precedence.DEFAULT, Map.of(), Map.of(), "");

    static WantedTerminators of(TunnelParts parts) {
        WantedTerminators wanted = new WantedTerminators(new ArrayList<>(), new HashSet<>(), new LinkedHashMap<>());
        String name = parts.model()
                .identity(parts.identity())
                .map(RouterDataModel.IdentityEntry::name)
                .orElse("");
        HostingAdvice advice = parts.model().hostingAdvice(parts.identity()).orElse(NO_ADVICE);
        AllowedServices.of(parts, ServicePolicyKind.BIND).forEach(service -> wanted.add(service, name, advice));
        return wanted;
    }

    private void add(ServiceDef service, String name, HostingAdvice advice) {
        ServiceId id = new ServiceId(service.getId());
        services.add(id);
        List<HostTerminator> configs;
        try {
            configs = HostConfigs.read(AllowedServices.configs(service));
        } catch (IllegalArgumentException e) {
            unusable.put("service " + service.getName() + " cannot be hosted here", String.valueOf(e.getMessage()));
            return;
        }
        if (configs.isEmpty()) {
            unusable.put(
                    "service " + service.getName() + " is not hosted here",
                    "it has no host.v1 or host.v2 config to specify its server");
        }
        for (int i = 0; i < configs.size(); i++) {
            HostTerminator config = configs.get(i);
            terminators.add(new TunnelTerminator(
                    "",
                    id,
                    service.getName(),
                    i,
                    config,
                    service.getEncryptionRequired(),
                    config.named() ? name : InstanceId.fill(config.instance(), name, advice.appData()),
                    new Rank(advice.cost(id, config.cost()), advice.precedence(id, config.precedence()))));
        }
    }
}
