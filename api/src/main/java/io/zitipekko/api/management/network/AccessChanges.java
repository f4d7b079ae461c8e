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
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.network.AccessMatrix.Rights;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * Who gains and who loses which services, and which open connections close. Subjects with the same change form a group, so
 * that the report stays short for any number of pairs. The totals are always complete.
 */
final class AccessChanges {
    private final AccessMatrix.Numbers numbers;
    private final int maxGroups;
    private final int maxNames;
    private final Map<Effect, Map<Difference, List<Affected>>> groups = new EnumMap<>(Effect.class);
    private final Map<Effect, Long> pairs = new EnumMap<>(Effect.class);

    private enum Effect {
        LOSES("loses", (was, is) -> RoaringBitmap.andNot(was.allowed(), is.allowed())),
        GAINS("gains", (was, is) -> RoaringBitmap.andNot(is.allowed(), was.allowed())),
        /** Still allowed, but now only with a posture check. */
        NEEDS_POSTURE("needsPosture", (was, is) -> RoaringBitmap.and(was.unchecked(), is.checked())),
        /** Still allowed, and now without one. */
        SKIPS_POSTURE("skipsPosture", (was, is) -> RoaringBitmap.and(was.checked(), is.unchecked())),
        /** Newly granted by a service policy, but without a router in common. */
        LACKS_ROUTER(
                "lacksRouter",
                (was, is) -> RoaringBitmap.andNot(RoaringBitmap.andNot(is.granted(), is.allowed()), was.granted()));

        private final String word;

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final BiFunction<Rights, Rights, RoaringBitmap> services;

        Effect(String word, BiFunction<Rights, Rights, RoaringBitmap> services) {
            this.word = word;
            this.services = services;
        }
    }

    /** @param at the time at which disabled identities are left out */
    private record State(
            ModelView view, Instant at, BiFunction<Identity, PolicyType, Rights> rights, RoaringBitmap webApps) {}

    /** The rights of one of a subject's identities before and after. */
    private record Shift(Identity identity, Entities knownIn, Rights was, Rights is) {
        RoaringBitmap services(Effect effect) {
            return effect.services.apply(was, is);
        }
    }

    private record Difference(PolicyType type, RoaringBitmap services) {}

    AccessChanges(AccessMatrix.Numbers numbers, boolean all) {
        this.numbers = numbers;
        this.maxGroups = all ? 1000 : 20;
        this.maxNames = all ? 100 : 5;
    }

    /** For everybody. A disabled identity counts, because the change outlasts that, unless it is a revoked device. */
    void compare(AccessMatrix before, AccessMatrix after, TimeLimit time) {
        State was = state(before.view(), Instant.MAX, before::of);
        State is = state(after.view(), Instant.MAX, after::of);
        Map<String, Subject> earlier = byName(before.view());
        Map<String, Subject> later = byName(after.view());
        Set<String> names = new TreeSet<>(earlier.keySet());
        names.addAll(later.keySet());
        for (String name : names) {
            time.check();
            compare(was, Optional.ofNullable(earlier.get(name)), is, Optional.ofNullable(later.get(name)));
        }
    }

    /** A person and an identity may have the same name. */
    private static Map<String, Subject> byName(Entities entities) {
        return Subject.all(entities)
                .collect(Collectors.toMap(
                        subject -> subject.name() + "\0" + (subject.person() == null ? "" : subject.id()),
                        subject -> subject));
    }

    /** For one subject as it stands now, so grants count. */
    void compare(ModelView before, ModelView after, Function<Entities, Optional<Subject>> subject, Instant now) {
        compare(
                state(before, now, (identity, type) -> rights(before, identity, type)),
                subject.apply(before),
                state(after, now, (identity, type) -> rights(after, identity, type)),
                subject.apply(after));
    }

    private State state(ModelView view, Instant at, BiFunction<Identity, PolicyType, Rights> rights) {
        RoaringBitmap apps = new RoaringBitmap();
        if (WebApps.exist(view)) {
            view.all(Services.TYPE).stream()
                    .filter(service -> WebApps.of(view, service).isPresent())
                    .forEach(service -> apps.add(numbers.of(service.name())));
        }
        return new State(view, at, rights, apps);
    }

    private Rights rights(ModelView view, Identity identity, PolicyType type) {
        Rights rights = new Rights(new RoaringBitmap(), new RoaringBitmap(), new RoaringBitmap());
        PolicyIndex policies = Draft.having(view, identity).policies();
        for (ServiceId service : policies.services(identity.id(), type)) {
            int number =
                    numbers.of(view.get(Services.TYPE, service).orElseThrow().name());
            rights.granted().add(number);
            if (!policies.routers(identity.id(), service, type).isEmpty()) {
                rights.allowed().add(number);
                if (policies.allowsUnchecked(identity.id(), service, type)) {
                    rights.unchecked().add(number);
                }
            }
        }
        return rights;
    }

    /**
     * What changes for all of a person's devices and for a new one is said of the person, and the rest of single devices. The
     * browser is named only for what it alone gains or loses, so that a first visit changes no report.
     */
    private void compare(State before, Optional<Subject> was, State after, Optional<Subject> is) {
        Subject subject = is.or(() -> was).orElseThrow();
        Map<String, Identity> earlier = devices(before, was);
        Map<String, Identity> later = devices(after, is);
        Map<String, Identity> all = new TreeMap<>(later);
        all.putAll(earlier);
        for (PolicyType type : List.of(PolicyType.DIAL, PolicyType.BIND)) {
            List<Shift> shifts = new ArrayList<>();
            all.forEach((name, identity) -> shifts.add(new Shift(
                    identity,
                    (earlier.containsKey(name) ? before : after).view(),
                    rights(before, earlier.get(name), type),
                    rights(after, later.get(name), type))));
            Optional<Shift> browser = type == PolicyType.DIAL ? browser(before, was, after, is) : Optional.empty();
            if (Stream.concat(shifts.stream(), browser.stream())
                    .anyMatch(shift -> !shift.was().equals(shift.is()))) {
                Stream.of(Effect.values()).forEach(effect -> add(effect, type, subject, shifts, browser));
            }
        }
    }

    /** By name. The new device has an empty one, which no stored identity can have. */
    private static Map<String, Identity> devices(State state, Optional<Subject> subject) {
        Map<String, Identity> devices = new HashMap<>();
        subject.ifPresent(known -> {
            boolean always = known.person() == null && state.at().equals(Instant.MAX);
            (always ? known.identities() : known.usable(state.view(), state.at()))
                    .forEach(identity -> devices.put(identity.name(), identity));
            known.newDevice().ifPresent(identity -> devices.put("", identity));
        });
        return devices;
    }

    private static Rights rights(State state, @Nullable Identity identity, PolicyType type) {
        return identity == null ? Rights.NONE : state.rights().apply(identity, type);
    }

    private static Optional<Shift> browser(State before, Optional<Subject> was, State after, Optional<Subject> is) {
        Optional<Identity> earlier = browser(before, was);
        Optional<Identity> later = browser(after, is);
        return later.or(() -> earlier)
                .map(identity -> new Shift(identity, after.view(), opened(before, earlier), opened(after, later)));
    }

    private static Optional<Identity> browser(State state, Optional<Subject> subject) {
        return subject.filter(any -> !state.webApps().isEmpty())
                .flatMap(known -> known.browser(state.view(), state.at()));
    }

    /** A browser opens only web apps, and passes no posture check. */
    private static Rights opened(State state, Optional<Identity> browser) {
        RoaringBitmap apps = RoaringBitmap.and(
                rights(state, browser.orElse(null), PolicyType.DIAL).unchecked(), state.webApps());
        return new Rights(apps, apps, apps);
    }

    private void add(Effect effect, PolicyType type, Subject subject, List<Shift> shifts, Optional<Shift> browser) {
        RoaringBitmap common = shifts.stream()
                .map(shift -> shift.services(effect))
                .reduce((one, other) -> RoaringBitmap.and(one, other))
                .orElseGet(RoaringBitmap::new);
        if (!common.isEmpty()) {
            List<String> stored = shifts.stream()
                    .map(Shift::identity)
                    .filter(identity -> !identity.id().equals(Subject.IMAGINED))
                    .map(Identity::name)
                    .toList();
            add(effect, new Difference(type, common), Affected.whole(subject, stored));
        }
        Stream.concat(shifts.stream(), browser.stream()).forEach(shift -> {
            RoaringBitmap own = RoaringBitmap.andNot(shift.services(effect), common);
            if (!own.isEmpty()) {
                add(effect, new Difference(type, own), Affected.device(subject, shift.identity(), shift.knownIn()));
            }
        });
    }

    private void add(Effect effect, Difference difference, Affected who) {
        pairs.merge(
                effect,
                difference.services().getLongCardinality() * who.identities().size(),
                Long::sum);
        Map<Difference, List<Affected>> known = groups.computeIfAbsent(effect, first -> new LinkedHashMap<>());
        List<Affected> group =
                known.computeIfAbsent(difference, first -> known.size() < maxGroups ? new ArrayList<>() : null);
        if (group != null) {
            group.add(who);
        }
    }

    /** @param before the state in which the circuits are open */
    List<RecentUse.Loss> addTo(ObjectNode report, List<LostCircuit> lost, Entities before) {
        List<RecentUse.Loss> losses = new ArrayList<>();
        ObjectNode access = report.putObject("access");
        for (Effect effect : Effect.values()) {
            ArrayNode listed = access.putObject(effect.word)
                    .put("pairs", pairs.getOrDefault(effect, 0L))
                    .putArray("groups");
            groups.getOrDefault(effect, Map.of()).forEach((difference, group) -> {
                List<String> identities =
                        group.stream().flatMap(who -> who.identities().stream()).toList();
                ObjectNode out = listed.addObject()
                        .put("type", Words.of(difference.type()))
                        .put("identityCount", identities.size())
                        .put("serviceCount", difference.services().getCardinality());
                out.set(
                        "identities",
                        Shapes.texts(identities.stream().limit(maxNames).toList()));
                out.set("who", Affected.json(group, maxNames));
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
