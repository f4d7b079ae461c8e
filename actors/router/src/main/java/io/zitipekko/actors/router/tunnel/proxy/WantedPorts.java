package io.zitipekko.actors.router.tunnel.proxy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.RouterSettings.ServicePort;
import io.zitipekko.actors.router.tunnel.AllowedServices;
import io.zitipekko.actors.router.tunnel.TunnelParts;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.edge.proto.ServiceDef;
import io.zitipekko.transport.edge.proto.ServicePolicyKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The ports that must be open now. A service's config {@code proxy.v1} comes before the ports in the node file.
 *
 * @param dialable all services that the router may dial
 * @param unusable the reasons for services without a port, by the sentence that they explain
 */
record WantedPorts(Set<ServicePort> ports, Map<ServiceId, DialOptions> dialable, Map<String, String> unusable) {
    static final WantedPorts NONE = new WantedPorts(Set.of(), Map.of(), Map.of());

    private static final String CONFIG = "proxy.v1";
    private static final ObjectMapper JSON = new ObjectMapper();

    static WantedPorts of(TunnelParts parts) {
        WantedPorts wanted = new WantedPorts(new LinkedHashSet<>(), new HashMap<>(), new LinkedHashMap<>());
        if (parts.settings().offersServices()) {
            Set<String> names = new HashSet<>();
            for (ServiceDef service : AllowedServices.of(parts, ServicePolicyKind.DIAL)) {
                wanted.add(service, parts);
                names.add(service.getName());
            }
            // Without an identity, the router has no model yet or may dial nothing at all.
            parts.settings().ports().stream()
                    .filter(port -> parts.isEnabled() && !names.contains(port.service()))
                    .forEach(port -> wanted.unusable.put(
                            "service " + port.service() + " is not listening at " + port.bind(),
                            "no such service, or no Dial policy lets this router use it"));
        }
        return wanted;
    }

    private void add(ServiceDef service, TunnelParts parts) {
        ServiceId id = new ServiceId(service.getId());
        Map<String, String> configs = AllowedServices.configs(service);
        dialable.put(id, DialOptions.NONE);
        String config = configs.get(CONFIG);
        try {
            dialable.put(id, DialOptions.read(configs));
            if (config == null) {
                parts.settings().ports().stream()
                        .filter(port -> port.service().equals(service.getName()))
                        .forEach(ports::add);
                return;
            }
            JsonNode json = JSON.readTree(config);
            String binding = json.path("binding").asText("");
            for (JsonNode protocol : json.path("protocols")) {
                ports.add(new ServicePort(
                        service.getName(),
                        new TransportAddress(
                                protocol.asText(),
                                binding.isBlank() ? "0.0.0.0" : binding,
                                json.path("port").asInt())));
            }
        } catch (JsonProcessingException | IllegalArgumentException e) {
            unusable.put("service " + service.getName() + " cannot be proxied here", String.valueOf(e.getMessage()));
        }
    }
}
