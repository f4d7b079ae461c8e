package io.zitipekko.command.fleet;

import static io.zitipekko.management.ManagementClient.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.management.ManagementClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A fleet at the controller of the saved log-in. */
final class ControllerSite implements FleetSite {
    /** Services in one filter. The filter is a part of the request's address. */
    private static final int SERVICES_AT_ONCE = 40;

    private final Supplier<ManagementClient> client;
    private final String path;
    private final String runBy = UUID.randomUUID().toString();

    /** @param client is asked before each request, because an operation may outlast its access token */
    ControllerSite(Supplier<ManagementClient> client, String fleet) {
        this.client = client;
        this.path = NamedFleet.path(client.get(), fleet);
    }

    @Override
    public List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (JsonNode member : client.get().fabric("GET", path + "/members", null)) {
            members.add(new Member(
                    member.path("id").asText(),
                    member.path("name").asText(),
                    member.path("isOnline").asBoolean(),
                    member.path("isReady").asBoolean(),
                    member.path("state").asText().equals("disabled"),
                    member.path("isQuiesced").asBoolean(),
                    member.path("links").asInt(),
                    member.path("terminators").asInt(),
                    member.path("connectedAt").asText("")));
        }
        return members;
    }

    @Override
    public Set<Host> hostsAt(String router) {
        Set<Host> hosts = new HashSet<>();
        eachTerminator("router = " + quoted(router), terminator -> hosts.add(host(terminator)));
        return hosts;
    }

    @Override
    public Map<Host, Integer> terminators(Set<Host> hosts) {
        // Somebody may have renamed a service meanwhile.
        Map<List<String>, Host> byIds = new HashMap<>();
        hosts.forEach(host -> byIds.put(List.of(host.service(), host.identity()), host));
        List<String> services =
                hosts.stream().map(host -> quoted(host.service())).distinct().toList();
        Map<Host, Integer> counts = new HashMap<>();
        for (int from = 0; from < services.size(); from += SERVICES_AT_ONCE) {
            List<String> some = services.subList(from, Math.min(services.size(), from + SERVICES_AT_ONCE));
            eachTerminator("service in [" + String.join(", ", some) + "]", terminator -> {
                Host found = host(terminator);
                Host wanted = byIds.get(List.of(found.service(), found.identity()));
                if (wanted != null) {
                    counts.merge(wanted, 1, Integer::sum);
                }
            });
        }
        return counts;
    }

    private static Host host(JsonNode terminator) {
        return new Host(
                terminator.path("serviceId").asText(),
                terminator.at("/service/name").asText(),
                terminator.path("hostId").asText());
    }

    /** Each page begins behind the last id. An offset would leave out terminators when others go meanwhile. */
    private void eachTerminator(String filter, Consumer<JsonNode> action) {
        String last = "";
        JsonNode page;
        do {
            page = client.get().listFabric("terminators", filter + " and id > " + quoted(last) + " sort by id");
            for (JsonNode terminator : page.path("data")) {
                action.accept(terminator);
                last = terminator.path("id").asText();
            }
        } while (!page.path("data").isEmpty()
                && page.path("data").size()
                        < page.at("/meta/pagination/totalCount").asLong());
    }

    @Override
    public Optional<Progress> progress() {
        JsonNode rollout = client.get().fabric("GET", path, null).path("rollout");
        if (!rollout.isObject()) {
            return Optional.empty();
        }
        Set<String> done = new LinkedHashSet<>();
        rollout.path("done").forEach(id -> done.add(id.asText()));
        Map<String, Before> underWay = new LinkedHashMap<>();
        rollout.path("underWay")
                .properties()
                .forEach(router -> underWay.put(router.getKey(), before(router.getValue())));
        return Optional.of(new Progress(rollout.path("operation").asText(), done, underWay));
    }

    private static Before before(JsonNode router) {
        Map<Host, Integer> hosts = new HashMap<>();
        for (JsonNode host : router.path("hosts")) {
            hosts.put(
                    new Host(
                            host.path("serviceId").asText(),
                            host.path("serviceName").asText(),
                            host.path("hostId").asText()),
                    host.path("terminators").asInt());
        }
        return new Before(
                router.path("links").asInt(),
                router.path("terminators").asInt(),
                router.path("quiesced").asBoolean(),
                hosts);
    }

    @Override
    public boolean busy() {
        JsonNode fleet = client.get().fabric("GET", path, null);
        return fleet.path("isRolloutHeld").asBoolean()
                && !fleet.at("/rollout/runBy").asText().equals(runBy);
    }

    @Override
    public void save(Progress progress) {
        client.get().fabric("PUT", path + "/rollout", json(progress));
    }

    @Override
    public void leave(Progress progress) {
        client.get().fabric("PUT", path + "/rollout", json(progress).put("heldUntil", Instant.EPOCH.toString()));
    }

    private ObjectNode json(Progress progress) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("operation", progress.operation())
                .put("runBy", runBy);
        ArrayNode done = body.putArray("done");
        progress.done().forEach(done::add);
        ObjectNode underWay = body.putObject("underWay");
        boolean fewHosts = progress.underWay().values().stream()
                        .mapToInt(before -> before.hosts().size())
                        .sum()
                <= Fleets.MOST_AWAITED_HOSTS;
        progress.underWay().forEach((id, before) -> {
            ArrayNode hosts = underWay.putObject(id)
                    .put("links", before.links())
                    .put("terminators", before.terminators())
                    .put("quiesced", before.quiesced())
                    .putArray("hosts");
            if (fewHosts) {
                before.hosts().forEach((host, terminators) -> hosts.addObject()
                        .put("serviceId", host.service())
                        .put("serviceName", host.serviceName())
                        .put("hostId", host.identity())
                        .put("terminators", terminators));
            }
        });
        return body;
    }

    @Override
    public void clear() {
        client.get().fabric("DELETE", path + "/rollout", null);
    }

    @Override
    public void order(String router, String order) {
        client.get().fabric("POST", "routers/" + router + "/" + order, null);
    }
}
