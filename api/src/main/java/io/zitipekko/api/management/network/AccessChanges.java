package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.status.LostCircuit;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.RoaringBitmap;

/**
 * Who gains and who loses which services, and which open connections close. Identities with the same change form a group, so
 * that the report stays short for any number of pairs. The totals are always complete.
 */
final class AccessChanges {
    private final AccessMatrix.Numbers numbers;
    private final int maxGroups;
    private final int maxNames;
    private final Map<Effect, Map<Difference, List<String>>> groups = new EnumMap<>(Effect.class);
    private final Map<Effect, Long> pairs = new EnumMap<>(Effect.class);

    private enum Effect {
        LOSES("loses"),
        GAINS("gains"),
        /** Still allowed, but now only with a posture check. */
        NEEDS_POSTURE("needsPosture"),
        /** Still allowed, and now without one. */
        SKIPS_POSTURE("skipsPosture"),
        /** Newly granted by a service policy, but without a router in common. */
        LACKS_ROUTER("lacksRouter");

        private final String word;

        Effect(String word) {
            this.word = word;
        }
    }

    private record Difference(PolicyType type, RoaringBitmap services) {}

    AccessChanges(AccessMatrix.Numbers numbers, boolean all) {
        this.numbers = numbers;
        this.maxGroups = all ? 1000 : 20;
        this.maxNames = all ? 100 : 5;
    }

    void compare(AccessMatrix before, AccessMatrix after, TimeLimit time) {
        Set<String> names = new TreeSet<>();
        Stream.of(before, after)
                .forEach(state -> state.view().all(Identities.TYPE).forEach(identity -> names.add(identity.name())));
        RoaringBitmap closed = RoaringBitmap.andNot(webApps(before.view()), webApps(after.view()));
        for (String name : names) {
            time.check();
            for (PolicyType type : List.of(PolicyType.DIAL, PolicyType.BIND)) {
                AccessMatrix.Rights was = rights(before, name, type);
                AccessMatrix.Rights is = rights(after, name, type);
                if (!closed.isEmpty() && isBrowser(before.view(), name)) {
                    is = new AccessMatrix.Rights(
                            RoaringBitmap.andNot(is.granted(), closed),
                            RoaringBitmap.andNot(is.allowed(), closed),
                            is.unchecked());
                }
                if (!was.equals(is)) {
                    compare(name, type, was, is);
                }
            }
        }
    }

    /** A browser loses a service that stops being a web app, although its policy stays. */
    private RoaringBitmap webApps(ModelView view) {
        RoaringBitmap apps = new RoaringBitmap();
        if (WebApps.exist(view)) {
            view.all(Services.TYPE).stream()
                    .filter(service -> WebApps.of(view, service).isPresent())
                    .forEach(service -> apps.add(numbers.of(service.name())));
        }
        return apps;
    }

    private static boolean isBrowser(ModelView view, String name) {
        return view.find(Identities.TYPE, Identities.BY_NAME, name)
                .filter(identity -> BrowserDevices.isOne(view, identity.id()))
                .isPresent();
    }

    /** For a few identities, as they stand now: grants count, and a disabled one has nothing. */
    void compare(ModelView before, ModelView after, Collection<String> identities, Instant now) {
        for (String name : identities) {
            for (PolicyType type : List.of(PolicyType.DIAL, PolicyType.BIND)) {
                compare(name, type, rights(before, name, type, now), rights(after, name, type, now));
            }
        }
    }

    private AccessMatrix.Rights rights(ModelView view, String name, PolicyType type, Instant now) {
        AccessMatrix.Rights rights =
                new AccessMatrix.Rights(new RoaringBitmap(), new RoaringBitmap(), new RoaringBitmap());
        view.find(Identities.TYPE, Identities.BY_NAME, name)
                .filter(identity -> !identity.disabled(now))
                .map(Identity::id)
                .ifPresent(identity -> {
                    for (ServiceId service : view.policies().services(identity, type)) {
                        int number = numbers.of(
                                view.get(Services.TYPE, service).orElseThrow().name());
                        rights.granted().add(number);
                        if (!view.policies().routers(identity, service, type).isEmpty()) {
                            rights.allowed().add(number);
                            if (view.policies().allowsUnchecked(identity, service, type)) {
                                rights.unchecked().add(number);
                            }
                        }
                    }
                });
        return rights;
    }

    private static AccessMatrix.Rights rights(AccessMatrix state, String name, PolicyType type) {
        return state.view()
                .find(Identities.TYPE, Identities.BY_NAME, name)
                .map(identity -> state.of(identity, type))
                .orElse(AccessMatrix.Rights.NONE);
    }

    private void compare(String name, PolicyType type, AccessMatrix.Rights was, AccessMatrix.Rights is) {
        RoaringBitmap kept = RoaringBitmap.and(was.allowed(), is.allowed());
        add(Effect.LOSES, name, type, was.allowed(), is.allowed());
        add(Effect.GAINS, name, type, is.allowed(), was.allowed());
        add(Effect.NEEDS_POSTURE, name, type, RoaringBitmap.and(kept, was.unchecked()), is.unchecked());
        add(Effect.SKIPS_POSTURE, name, type, RoaringBitmap.and(kept, is.unchecked()), was.unchecked());
        add(Effect.LACKS_ROUTER, name, type, RoaringBitmap.andNot(is.granted(), is.allowed()), was.granted());
    }

    private void add(Effect effect, String name, PolicyType type, RoaringBitmap these, RoaringBitmap except) {
        RoaringBitmap services = RoaringBitmap.andNot(these, except);
        if (services.isEmpty()) {
            return;
        }
        pairs.merge(effect, services.getLongCardinality(), Long::sum);
        Map<Difference, List<String>> known = groups.computeIfAbsent(effect, first -> new LinkedHashMap<>());
        List<String> group = known.computeIfAbsent(
                new Difference(type, services), first -> known.size() < maxGroups ? new ArrayList<>() : null);
        if (group != null) {
            group.add(name);
        }
    }

    /**
     * @param before the state in which the circuits are open
     * @param after names the devices that are new
     */
    List<RecentUse.Loss> addTo(ObjectNode report, List<LostCircuit> lost, Entities before, Entities after) {
        List<RecentUse.Loss> losses = new ArrayList<>();
        ObjectNode access = report.putObject("access");
        for (Effect effect : Effect.values()) {
            ArrayNode listed = access.putObject(effect.word)
                    .put("pairs", pairs.getOrDefault(effect, 0L))
                    .putArray("groups");
            groups.getOrDefault(effect, Map.of()).forEach((difference, group) -> {
                ObjectNode out = listed.addObject()
                        .put("type", Words.of(difference.type()))
                        .put("identityCount", group.size())
                        .put("serviceCount", difference.services().getCardinality());
                out.set(
                        "identities",
                        Shapes.texts(group.stream().limit(maxNames).toList()));
                out.set(
                        "who",
                        Json.tree(DeviceNames.byPerson(effect == Effect.GAINS ? after : before, group, maxNames)));
                out.set(
                        "services",
                        Shapes.texts(difference.services().stream()
                                .limit(maxNames)
                                .mapToObj(numbers::name)
                                .toList()));
                if (effect == Effect.LOSES && difference.type() == PolicyType.DIAL) {
                    losses.add(new RecentUse.Loss(out, before, group, ids(difference.services(), before), maxNames));
                }
            });
        }
        ArrayNode closing =
                report.putObject("connections").put("count", lost.size()).putArray("groups");
        lost.stream().collect(Collectors.groupingBy(circuit -> circuit, Collectors.counting())).entrySet().stream()
                .sorted(Map.Entry.<LostCircuit, Long>comparingByValue()
                        .reversed()
                        .thenComparing(each -> each.getKey().toString()))
                .limit(maxGroups)
                .forEach(each -> closing.add(json(each.getKey(), before).put("count", each.getValue())));
        return losses;
    }

    private Set<ServiceId> ids(RoaringBitmap services, Entities before) {
        return services.stream()
                .boxed()
                .flatMap(number -> before.find(Services.TYPE, Services.BY_NAME, numbers.name(number)).stream())
                .map(Service::id)
                .collect(Collectors.toSet());
    }

    private static ObjectNode json(LostCircuit circuit, Entities before) {
        return Json.object()
                .put(
                        "identity",
                        circuit.dialer()
                                .flatMap(id -> before.get(Identities.TYPE, id))
                                .map(Identity::name)
                                .orElse(null))
                .put(
                        "identityDisplayName",
                        circuit.dialer()
                                .flatMap(id -> before.get(Identities.TYPE, id))
                                .map(dialer -> DeviceNames.of(before, dialer))
                                .orElse(null))
                .put(
                        "service",
                        before.get(Services.TYPE, circuit.service())
                                .map(Service::name)
                                .orElse(circuit.service().value()))
                .put("reason", circuit.reason());
    }
}
