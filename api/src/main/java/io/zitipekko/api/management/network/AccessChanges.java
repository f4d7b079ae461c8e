package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.status.LostCircuit;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.policy.AccessMatrix.Rights;
import io.zitipekko.actors.model.policy.Answers;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.entity.Words;
import io.zitipekko.bodies.AccessChangeBody;
import io.zitipekko.bodies.PlanBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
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
    /** For each listed loss, the services that one of its losers may dial afterwards. */
    private final Map<Difference, RoaringBitmap> kept = new HashMap<>();

    /** For each listed gain, the services that need a posture check. */
    private final Map<Difference, RoaringBitmap> checked = new HashMap<>();

    private final Map<Effect, Long> pairs = new EnumMap<>(Effect.class);

    private final Answers<Case, List<Part>> cases = new Answers<>();

    private enum Effect {
        LOSES((was, is) -> RoaringBitmap.andNot(was.allowed(), is.allowed())),
        GAINS((was, is) -> RoaringBitmap.andNot(is.allowed(), was.allowed())),
        /** Still allowed, but now only with a posture check. */
        NEEDS_POSTURE((was, is) -> RoaringBitmap.and(was.unchecked(), is.checked())),
        /** Still allowed, and now without one. */
        SKIPS_POSTURE((was, is) -> RoaringBitmap.and(was.checked(), is.unchecked())),
        /** Newly granted by a service policy, but without a router in common. */
        LACKS_ROUTER(
                (was, is) -> RoaringBitmap.andNot(RoaringBitmap.andNot(is.granted(), is.allowed()), was.granted()));

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final BiFunction<Rights, Rights, RoaringBitmap> services;

        Effect(BiFunction<Rights, Rights, RoaringBitmap> services) {
            this.services = services;
        }
    }

    private interface Source {
        Rights rights(Identity identity, ClientKind kind, PolicyType type);
    }

    /** @param at the time at which disabled identities are left out */
    private record State(ModelView view, Instant at, Source source) {}

    /** One of a subject's identities. */
    private record Client(Identity identity, Entities knownIn) {}

    /** The rights of a client before and after. */
    private record Shift(Rights was, Rights is) {
        RoaringBitmap services(Effect effect) {
            return effect.services.apply(was, is);
        }
    }

    /**
     * What equal subjects have in common.
     *
     * @param shifts those of the devices, and then that of the browser, if there is one
     */
    private record Case(PolicyType type, List<Shift> shifts, int devices) {}

    /**
     * One thing that changes in a case.
     *
     * @param client its position among the shifts; empty for the whole subject
     * @param group null if it is not listed
     */
    private record Part(
            Effect effect,
            OptionalInt client,
            long services,
            @Nullable List<Affected> group) {}

    private record Difference(PolicyType type, RoaringBitmap services) {}

    AccessChanges(AccessMatrix.Numbers numbers, boolean all) {
        this.numbers = numbers;
        this.maxGroups = all ? 1000 : 20;
        this.maxNames = all ? 100 : 5;
    }

    /** For everybody. A disabled identity counts, because the change outlasts that, unless it is a revoked device. */
    void compare(AccessMatrix before, AccessMatrix after, TimeLimit time) {
        State was = new State(before.view(), Instant.MAX, before::of);
        State is = new State(after.view(), Instant.MAX, after::of);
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
                new State(before, now, (identity, kind, type) -> rights(before, identity, kind, type)),
                subject.apply(before),
                new State(after, now, (identity, kind, type) -> rights(after, identity, kind, type)),
                subject.apply(after));
    }

    private Rights rights(ModelView view, Identity identity, ClientKind kind, PolicyType type) {
        Rights rights = new Rights(new RoaringBitmap(), new RoaringBitmap(), new RoaringBitmap());
        ModelView having = Draft.having(view, identity);
        PolicyIndex policies = having.policies();
        for (ServiceId service : policies.services(identity.id(), type)) {
            if (!kind.permits(having, identity.id(), service, type)) {
                continue;
            }
            int number =
                    numbers.of(view.get(Services.TYPE, service).orElseThrow().name());
            rights.granted().add(number);
            if (ClientKind.routers(having, identity, service, type).findAny().isPresent()) {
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
            List<Client> clients = new ArrayList<>();
            List<Shift> shifts = new ArrayList<>();
            all.forEach((name, identity) -> {
                clients.add(new Client(identity, (earlier.containsKey(name) ? before : after).view()));
                shifts.add(new Shift(rights(before, earlier.get(name), type), rights(after, later.get(name), type)));
            });
            if (type == PolicyType.DIAL) {
                Optional<Identity> oldBrowser = browser(before, was);
                Optional<Identity> newBrowser = browser(after, is);
                newBrowser.or(() -> oldBrowser).ifPresent(identity -> {
                    clients.add(new Client(identity, after.view()));
                    shifts.add(new Shift(opened(before, oldBrowser), opened(after, newBrowser)));
                });
            }
            Case same = new Case(type, shifts, all.size());
            cases.get(same, () -> parts(same)).forEach(part -> add(part, subject, clients, same.devices()));
        }
    }

    /** By name, unless the subject is one identity, which may be renamed. The new device has an empty one, which no stored identity can have. */
    private static Map<String, Identity> devices(State state, Optional<Subject> subject) {
        Map<String, Identity> devices = new HashMap<>();
        subject.ifPresent(known -> {
            boolean always = known.person() == null && state.at().equals(Instant.MAX);
            (always ? known.identities() : known.usable(state.view(), state.at()))
                    .forEach(identity -> devices.put(known.person() == null ? "itself" : identity.name(), identity));
            known.newDevice(state.view()).ifPresent(identity -> devices.put("", identity));
        });
        return devices;
    }

    private static Rights rights(State state, @Nullable Identity identity, PolicyType type) {
        return identity == null
                ? Rights.NONE
                : state.source().rights(identity, ClientKind.of(state.view(), identity), type);
    }

    private static Optional<Identity> browser(State state, Optional<Subject> subject) {
        return subject.filter(_ -> WebApps.exist(state.view()))
                .flatMap(known -> known.browser(state.view(), state.at()));
    }

    /** An imagined browser is not known as one. */
    private static Rights opened(State state, Optional<Identity> browser) {
        return browser.map(identity -> state.source().rights(identity, ClientKind.BROWSER, PolicyType.DIAL))
                .orElse(Rights.NONE);
    }

    private void add(Part part, Subject subject, List<Client> clients, int devices) {
        Affected who;
        if (part.client().isPresent()) {
            Client client = clients.get(part.client().getAsInt());
            who = Affected.device(subject, client.identity(), client.knownIn());
        } else {
            who = Affected.whole(
                    subject,
                    clients.subList(0, devices).stream()
                            .map(Client::identity)
                            .filter(identity -> !identity.id().equals(Subject.IMAGINED))
                            .map(Identity::name)
                            .toList());
        }
        pairs.merge(part.effect(), part.services() * who.identities().size(), Long::sum);
        if (part.group() != null) {
            part.group().add(who);
        }
    }

    private List<Part> parts(Case same) {
        List<Shift> shifts = same.shifts();
        List<Part> parts = new ArrayList<>();
        for (Effect effect : Effect.values()) {
            List<RoaringBitmap> changed =
                    shifts.stream().map(shift -> shift.services(effect)).toList();
            RoaringBitmap common = changed.subList(0, same.devices()).stream()
                    .reduce((one, other) -> RoaringBitmap.and(one, other))
                    .orElseGet(RoaringBitmap::new);
            if (!common.isEmpty()) {
                parts.add(part(effect, OptionalInt.empty(), new Difference(same.type(), common), shifts));
            }
            for (int i = 0; i < shifts.size(); i++) {
                RoaringBitmap own = RoaringBitmap.andNot(changed.get(i), common);
                if (!own.isEmpty()) {
                    parts.add(
                            part(effect, OptionalInt.of(i), new Difference(same.type(), own), List.of(shifts.get(i))));
                }
            }
        }
        return parts;
    }

    /** Opens the group if it is new, and notes what these clients keep. */
    private Part part(Effect effect, OptionalInt client, Difference difference, List<Shift> shifts) {
        Map<Difference, List<Affected>> known = groups.computeIfAbsent(effect, _ -> new LinkedHashMap<>());
        List<Affected> group =
                known.computeIfAbsent(difference, _ -> known.size() < maxGroups ? new ArrayList<>() : null);
        if (group != null) {
            if (isLostDial(effect, difference)) {
                RoaringBitmap services = kept.computeIfAbsent(difference, _ -> new RoaringBitmap());
                shifts.forEach(shift -> services.or(shift.is().allowed()));
            } else if (effect == Effect.GAINS) {
                RoaringBitmap services = checked.computeIfAbsent(difference, _ -> new RoaringBitmap());
                shifts.forEach(shift -> services.or(RoaringBitmap.and(shift.is().checked(), difference.services())));
            }
        }
        return new Part(effect, client, difference.services().getLongCardinality(), group);
    }

    private static boolean isLostDial(Effect effect, Difference difference) {
        return effect == Effect.LOSES && difference.type() == PolicyType.DIAL;
    }

    /** @param losses gets the groups whose use is still to be looked up */
    PlanBody.Access access(Entities before, List<RecentUse.Loss> losses, OpenTargets open) {
        Function<Effect, AccessChangeBody> change = effect -> new AccessChangeBody(
                pairs.getOrDefault(effect, 0L),
                groups.getOrDefault(effect, Map.of()).entrySet().stream()
                        .map(group -> group(effect, group.getKey(), group.getValue(), before, losses, open))
                        .toList());
        return new PlanBody.Access(
                change.apply(Effect.LOSES),
                change.apply(Effect.GAINS),
                change.apply(Effect.NEEDS_POSTURE),
                change.apply(Effect.SKIPS_POSTURE),
                change.apply(Effect.LACKS_ROUTER));
    }

    private AccessChangeBody.Group group(
            Effect effect,
            Difference difference,
            List<Affected> group,
            Entities before,
            List<RecentUse.Loss> losses,
            OpenTargets open) {
        List<String> identities =
                group.stream().flatMap(who -> who.identities().stream()).toList();
        Optional<RecentUse.Loss> loss = isLostDial(effect, difference)
                ? Optional.of(new RecentUse.Loss(before, group, ids(difference.services(), before), maxNames))
                : Optional.empty();
        loss.ifPresent(losses::add);
        return new AccessChangeBody.Group(
                Words.of(difference.type()),
                identities.size(),
                difference.services().getCardinality(),
                identities.stream().limit(maxNames).toList(),
                difference.services().stream()
                        .limit(maxNames)
                        .mapToObj(numbers::name)
                        .toList(),
                Optional.of(Affected.body(group, maxNames)),
                loss.map(RecentUse.Loss::use),
                loss.map(
                                _ -> open
                                        .of(
                                                difference.services(),
                                                kept.getOrDefault(difference, new RoaringBitmap()),
                                                numbers)
                                        .stream()
                                        .limit(maxNames)
                                        .toList())
                        .filter(targets -> !targets.isEmpty()),
                Optional.ofNullable(checked.get(difference))
                        .filter(services -> effect == Effect.GAINS && !services.isEmpty())
                        .map(services -> services.stream()
                                .limit(maxNames)
                                .mapToObj(numbers::name)
                                .toList()));
    }

    /** @param before the state in which the circuits are open */
    PlanBody.Connections connections(List<LostCircuit> lost, Entities before) {
        return new PlanBody.Connections(
                lost.size(),
                lost.stream()
                        .collect(Collectors.groupingBy(circuit -> circuit, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .sorted(Map.Entry.<LostCircuit, Long>comparingByValue()
                                .reversed()
                                .thenComparing(each -> each.getKey().toString()))
                        .limit(maxGroups)
                        .map(each -> closing(each.getKey(), each.getValue(), before))
                        .toList());
    }

    private Set<ServiceId> ids(RoaringBitmap services, Entities before) {
        return services.stream()
                .boxed()
                .flatMap(number -> before.find(Services.TYPE, Services.BY_NAME, numbers.name(number)).stream())
                .map(Service::id)
                .collect(Collectors.toSet());
    }

    private static PlanBody.Closing closing(LostCircuit circuit, long count, Entities before) {
        Optional<Identity> dialer = circuit.dialer().flatMap(id -> before.get(Identities.TYPE, id));
        return new PlanBody.Closing(
                dialer.map(Identity::name).orElse(null),
                dialer.map(identity -> DeviceNames.of(before, identity)).orElse(null),
                before.get(Services.TYPE, circuit.service())
                        .map(Service::name)
                        .orElse(circuit.service().value()),
                circuit.reason(),
                count);
    }
}
