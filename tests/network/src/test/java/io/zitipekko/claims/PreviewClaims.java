package io.zitipekko.claims;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.overlay.Commands;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what a plan or a preview of the dashboard has said with what the devices reach before and after the change. */
final class PreviewClaims {
    private final World world;
    private Optional<JsonNode> predicted = Optional.empty();
    private final Map<DeviceKey, Reach> before = new LinkedHashMap<>();
    private final Map<DeviceKey, String> names = new HashMap<>();
    private Set<String> hosted = Set.of();
    /** The tests about roles that have passed before a machine enrolled. */
    private List<String> denials = List.of();

    PreviewClaims(World world) {
        this.world = world;
    }

    void ofPlan(Commands.Result plan) {
        if (plan.code() == 0) {
            expect(Api.parse(plan.out()).path("data"));
        }
    }

    void ofDashboard(String method, String path, String body) {
        Api.Answer preview = world.network
                .administrator()
                .post("/dashboard/data/preview", "{'method':'%s','path':'%s','body':%s}".formatted(method, path, body));
        if (preview.ok()) {
            expect(preview.data());
        }
    }

    /** A test about a role also speaks for the machines that will get it. */
    void ofNewMachine() {
        List<String> sentences = StateClaims.ROLES.stream()
                .flatMap(role -> hosted().stream().map(service -> "#" + role + " may not dial " + service))
                .toList();
        String findings = world.network.findings(sentences);
        denials = sentences.stream()
                .filter(each -> !findings.contains("'" + each + "'"))
                .toList();
    }

    /** The first of those tests that a machine has proved wrong. */
    Optional<String> wrongDenial() {
        return world.all(DeviceKey.class)
                .flatMap(key -> StateClaims.ROLES.stream()
                        .filter(key::hasRole)
                        .flatMap(role -> key.reach.services().keySet().stream()
                                .map(service -> "#" + role + " may not dial " + service))
                        .filter(denials::contains)
                        .map(denial -> "'" + denial + "' has just passed, but " + key + " has " + key.reach))
                .findFirst();
    }

    private void expect(JsonNode effects) {
        assertThat(effects.has("access")).as(effects::toString).isTrue();
        predicted = Optional.of(effects);
        before.clear();
        world.all(DeviceKey.class).filter(Credential::works).forEach(key -> {
            before.put(key, key.reach);
            names.put(key, key.name());
        });
        hosted = hosted();
    }

    /** Forgets the prediction unless the change was made. */
    boolean unless(Commands.Result change) {
        if (change.code() != 0) {
            forget();
        }
        return change.code() == 0;
    }

    void forget() {
        predicted = Optional.empty();
        denials = List.of();
    }

    private Set<String> hosted() {
        return world.network.view().all(Services.TYPE).stream()
                .filter(world.network::isHosted)
                .map(Service::name)
                .collect(Collectors.toSet());
    }

    /** The first thing that is not as predicted. */
    Optional<String> difference() {
        return predicted.flatMap(effects -> before.keySet().stream()
                .flatMap(key -> difference(effects, key).stream())
                .findFirst()
                .map(text -> text + " " + effects));
    }

    /** A plan counts what the policies allow. So a service that has or had no host shows nothing. */
    private Optional<String> difference(JsonNode effects, DeviceKey key) {
        Reach was = Objects.requireNonNull(before.get(key));
        Set<String> hostedNow = hosted();
        Set<String> services = new TreeSet<>(hosted);
        services.addAll(hostedNow);
        for (String service : services) {
            boolean lost = was.has(service) && !key.reach.has(service);
            boolean gained = !was.has(service) && key.reach.has(service);
            boolean loses = lists(effects, "loses", key, service);
            boolean gains = lists(effects, "gains", key, service);
            boolean ofGrant =
                    effects.at("/grants/items").findValuesAsText("service").contains(service);
            boolean ofPosture = service.equals(SshHost.SERVICE)
                    && (key.reach.posture() != Posture.Result.PASSES
                            || was.posture() != Posture.Result.PASSES
                                    && (world.rootNeeds != Posture.NONE
                                            || mayList(effects, "skipsPosture", key, service)));
            // The plan of a change that brings a service its host back names the host, and not who may dial.
            boolean repaired = !hosted.contains(service);
            if (lost && !mayList(effects, "loses", key, service) && !ofGrant && !ofPosture) {
                return Optional.of(key + " has lost " + service + ", which is not in");
            } else if (gained && !mayList(effects, "gains", key, service) && !ofPosture && !repaired) {
                return Optional.of(key + " has gained " + service + ", which is not in");
            } else if (loses && key.reach.has(service) && !ofGrant) {
                return Optional.of(key + " still reaches " + service + ", against");
            } else if (gains && key.works() && hostedNow.contains(service) && !key.reach.has(service) && !ofPosture) {
                return Optional.of(key + " does not reach " + service + ", against");
            }
        }
        return Optional.empty();
    }

    private boolean lists(JsonNode effects, String effect, DeviceKey key, String service) {
        return groups(effects, effect, service).anyMatch(group -> has(group.path("identities"), names.get(key)));
    }

    /** A long list has only its first names. */
    private boolean mayList(JsonNode effects, String effect, DeviceKey key, String service) {
        return lists(effects, effect, key, service)
                || groups(effects, effect, service)
                        .anyMatch(group -> group.path("identities").size()
                                < group.path("identityCount").asInt());
    }

    private static Stream<JsonNode> groups(JsonNode effects, String effect, String service) {
        return effects.at("/access/" + effect + "/groups")
                .valueStream()
                .filter(group -> group.path("type").asText().equals("Dial"))
                .filter(group -> has(group.path("services"), service));
    }

    private static boolean has(JsonNode texts, @Nullable String text) {
        return texts.valueStream().anyMatch(each -> each.asText().equals(text));
    }
}
