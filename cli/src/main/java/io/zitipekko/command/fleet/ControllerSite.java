package io.zitipekko.command.fleet;

import static io.zitipekko.management.ManagementClient.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.bodies.FleetBody;
import io.zitipekko.bodies.FleetMemberBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.management.ManagementClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
        for (FleetMemberBody member :
                Bodies.readAll(client.get().fabric("GET", path + "/members", null), FleetMemberBody.class)) {
            members.add(new Member(
                    member.id(),
                    member.name(),
                    member.isOnline(),
                    member.isReady(),
                    member.state().equals("disabled"),
                    member.isQuiesced(),
                    member.links(),
                    member.terminators(),
                    Objects.toString(member.connectedAt(), "")));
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
        return rollout(fleet()).map(rollout -> {
            Map<String, Before> underWay = new LinkedHashMap<>();
            rollout.underWay().forEach((id, router) -> underWay.put(id, before(router)));
            return new Progress(rollout.operation(), new LinkedHashSet<>(rollout.done()), underWay);
        });
    }

    private static Optional<Fleet.Rollout> rollout(FleetBody fleet) {
        return Optional.ofNullable(fleet.rollout()).map(json -> Bodies.read(json, Fleet.Rollout.class));
    }

    private FleetBody fleet() {
        return Bodies.read(client.get().fabric("GET", path, null), FleetBody.class);
    }

    private static Before before(Fleet.Before router) {
        Map<Host, Integer> hosts = new HashMap<>();
        router.hosts()
                .forEach(host ->
                        hosts.put(new Host(host.serviceId(), host.serviceName(), host.hostId()), host.terminators()));
        return new Before(router.links(), router.terminators(), router.quiesced(), hosts);
    }

    @Override
    public boolean busy() {
        FleetBody fleet = fleet();
        return fleet.isRolloutHeld()
                && rollout(fleet).filter(held -> runBy.equals(held.runBy())).isEmpty();
    }

    @Override
    public void save(Progress progress) {
        put(progress, null);
    }

    @Override
    public void leave(Progress progress) {
        put(progress, Instant.EPOCH);
    }

    private void put(Progress progress, @Nullable Instant heldUntil) {
        boolean fewHosts = progress.underWay().values().stream()
                        .mapToInt(before -> before.hosts().size())
                        .sum()
                <= Fleets.MAX_AWAITED_HOSTS;
        Map<String, Fleet.Before> underWay = new LinkedHashMap<>();
        progress.underWay()
                .forEach((id, before) -> underWay.put(
                        id,
                        new Fleet.Before(
                                before.links(),
                                before.terminators(),
                                before.quiesced(),
                                before.hosts().entrySet().stream()
                                        .filter(_ -> fewHosts)
                                        .map(host -> new Fleet.Host(
                                                host.getKey().service(),
                                                host.getKey().serviceName(),
                                                host.getKey().identity(),
                                                host.getValue()))
                                        .toList())));
        Fleet.Rollout rollout =
                new Fleet.Rollout(progress.operation(), List.copyOf(progress.done()), underWay, runBy, heldUntil);
        client.get().fabric("PUT", path + "/rollout", Bodies.json(rollout));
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
