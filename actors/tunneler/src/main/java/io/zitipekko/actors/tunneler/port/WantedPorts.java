package io.zitipekko.actors.tunneler.port;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowedAddresses;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.text.Cause;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The ports that must be open now.
 *
 * @param forwards what each forward means; empty until an identity knows its services
 * @param problems the reasons for services with a port that cannot work, by their name
 * @param unusable the reasons for all services without their port, by the sentence that they explain
 */
record WantedPorts(
        Set<ServicePort> ports,
        Map<Forward, Resolution> forwards,
        Map<String, String> problems,
        Map<String, String> unusable) {
    static final WantedPorts NONE = new WantedPorts(Set.of(), Map.of(), Map.of(), Map.of());

    /** @param intercepts whether the table has the services' addresses */
    static WantedPorts of(
            DialTable table, boolean intercepts, List<Forward> forwards, PortSettings settings, AllowList allowed) {
        WantedPorts wanted =
                new WantedPorts(new LinkedHashSet<>(), new HashMap<>(), new HashMap<>(), new LinkedHashMap<>());
        table.services().stream()
                .filter(service -> service.service().configs().containsKey(PortSettings.CONFIG))
                .sorted(Comparator.comparing(service -> table.owners()
                        .networks()
                        .indexOf(table.owners().networkOf(service.identity().key()))))
                .map(DialedService::name)
                .distinct()
                .forEach(name -> table.named(name)
                        .ifPresent(service -> wanted.addConfigured(
                                service, settings, allowed, port -> taken(table, service, port, forwards))));
        // Until an identity knows its services, every service would seem to be missing.
        if (table.identities().stream()
                .allMatch(identity -> identity.catalog().problem().isPresent())) {
            return wanted;
        }
        Set<String> blocked = allowed.isOpen(AllowList.Kind.ROUTE) ? Set.of() : Set.copyOf(wanted.problems.keySet());
        PortTargets targets = new PortTargets(table, intercepts, allowed, settings.dialer());
        for (Forward forward : forwards) {
            boolean overridden = table.named(forward.target())
                    .filter(service -> service.service().configs().containsKey(PortSettings.CONFIG)
                            && !blocked.contains(service.name()))
                    .isPresent();
            if (overridden) {
                wanted.forwards.put(
                        forward,
                        new Resolution.Unusable(
                                forward.target(),
                                "its " + PortSettings.CONFIG
                                        + " config chooses its local port. For another one, write SERVICE:PORT:"
                                        + forward.local()));
            } else {
                wanted.add(forward, targets.resolve(forward));
            }
        }
        return wanted;
    }

    private void add(Forward forward, Resolution resolution) {
        forwards.put(forward, resolution);
        switch (resolution) {
            case Resolution.Leads leads -> ports.add(leads.port());
            case Resolution.Missing missing -> unusable.put(notListening(forward.target(), forward), missing.reason());
            case Resolution.Unusable refused -> {
                unusable.put(notListening(refused.service(), forward), refused.reason());
                problems.put(refused.service(), "not listening at " + forward.bind() + ": " + refused.reason());
            }
        }
    }

    private static String notListening(String service, Forward forward) {
        return "service " + NetworkName.of(service) + " is not listening at " + forward.bind();
    }

    /** Why a config may not choose this port: programs that use it may mean another network. */
    private static Optional<String> taken(DialTable table, DialedService service, int port, List<Forward> forwards) {
        Optional<Forward> ofUser = forwards.stream()
                .filter(forward -> table.owners().areSeveral() && forward.bind().port() == port)
                .filter(forward -> !forward.target().equals(service.name()))
                .findFirst();
        if (ofUser.isPresent()) {
            return Optional.of("local port " + port + " leads to "
                    + NetworkName.of(ofUser.get().target()));
        }
        return table.networks().assignName(service.identity().key(), Name.port(port))
                ? Optional.empty()
                : Optional.of(Name.port(port) + " is kept for another network: see 'networks'");
    }

    private void addConfigured(
            DialedService service, PortSettings settings, AllowList allowed, IntFunction<Optional<String>> taken) {
        String config = service.service().configs().get(PortSettings.CONFIG);
        if (config == null) {
            return;
        }
        try {
            JsonNode json = JSON.readTree(config);
            String binding = settings.bindingFor(json.path("binding").asText(""));
            AllowedAddresses.blockedPort(binding, allowed)
                    .or(() -> taken.apply(json.path("port").asInt()))
                    .ifPresent(reason -> {
                        throw new IllegalArgumentException(reason);
                    });
            for (JsonNode protocol : json.path("protocols")) {
                Forward forward = new Forward(
                        service.name(),
                        new TransportAddress(
                                Protocol.of(protocol.asText()).text(),
                                binding,
                                json.path("port").asInt()));
                add(forward, new ServiceReach(service.service(), service.name()).byName(forward, OptionalInt.empty()));
            }
        } catch (JsonProcessingException | IllegalArgumentException e) {
            problems.put(service.name(), Cause.text(e));
            unusable.put("service " + NetworkName.of(service.name()) + " cannot be proxied here", Cause.text(e));
        }
    }
}
