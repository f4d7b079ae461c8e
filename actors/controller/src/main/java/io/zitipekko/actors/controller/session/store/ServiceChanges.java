package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.controller.posture.ReportedDevice;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.PostureAccess;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.policy.index.MemberSet;
import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Knows when the services of an identity last changed. SDKs poll this time and reload their services only after a
 * change (protocol/05 section 8.6). If a change in the model can affect the services of an identity, the next request
 * compares them with those of its previous request. Posture checks are evaluated at each request, because their results
 * also depend on devices and on the time. The time never goes back. The first request gets the start of the session or
 * the last change that can affect rights, whichever is later. Thread-safe.
 */
public final class ServiceChanges {
    /** The kinds of entities that affect the lists of services of many identities. */
    private static final Set<EntityType<?>> SOURCES = Set.of(
            Services.TYPE,
            Configs.TYPE,
            ConfigTypes.TYPE,
            EdgeRouters.TYPE,
            PostureChecks.TYPE,
            ServicePolicies.TYPE,
            EdgeRouterPolicies.TYPE,
            ServiceEdgeRouterPolicies.TYPE,
            TrustedRouters.TYPE);

    private final Model model;
    private final Function<IdentityId, List<ReportedDevice>> reported;
    private final InstantSource clock;

    private final ConcurrentMap<IdentityId, Seen> seen = new ConcurrentHashMap<>();
    private volatile Instant rightsChangedAt;
    /** The index of the last commit that can affect the rights of many identities. */
    private volatile long rightsIndex;
    /** The index of the last commit that this class has heard of. */
    private volatile long heard;

    public ServiceChanges(Model model, Function<IdentityId, List<ReportedDevice>> reported, InstantSource clock) {
        this.model = model;
        this.reported = reported;
        this.clock = clock;
        this.rightsChangedAt = now();
        this.heard = model.view().index();
        model.subscribe(this::onCommit);
    }

    private void onCommit(Model.Commit commit) {
        boolean ofMany = commit.gap()
                || commit.changeSet().changes().stream().anyMatch(change -> SOURCES.contains(change.type()));
        if (ofMany || commit.before().index() != heard) {
            rightsIndex = commit.after().index();
        }
        boolean ofSome = false;
        for (Change change : commit.changeSet().changes()) {
            if (change.type().equals(Identities.TYPE)) {
                IdentityId identity = new IdentityId(change.id().value());
                // A log-in also changes the identity, because it stores the identity's host there.
                if (!Own.of(commit.before(), identity).equals(Own.of(commit.after(), identity))) {
                    ofSome = true;
                    noteServices(identity, commit);
                }
            }
        }
        if (ofMany || ofSome) {
            rightsChangedAt = now();
        }
        heard = commit.after().index();
    }

    /**
     * The time of the last change for this identity, in whole milliseconds.
     *
     * @param sessionStart creation time of the requesting session; its SDK knows the services of that time
     */
    public Instant lastChange(IdentityId identity, Instant sessionStart) {
        ModelView view = model.view();
        Seen known = seen.get(identity);
        Offer offer = known != null && isCurrent(known, view) ? known.offer() : offer(view, identity);
        String passing = passing(view, identity, offer.checks());
        if (known != null && known.offer() == offer && known.passing().equals(passing)) {
            return known.changedAt();
        }
        if (seen.size() > 2 * view.count(Identities.TYPE) + 1) {
            seen.keySet().removeIf(id -> view.get(Identities.TYPE, id).isEmpty());
        }
        return seen.compute(identity, (_, before) -> {
                    if (before == null) {
                        return new Seen(view.index(), offer, passing, first(sessionStart));
                    }
                    if (before.index() > view.index()) {
                        return before;
                    }
                    boolean same = before.offer().hash().equals(offer.hash())
                            && before.passing().equals(passing);
                    return new Seen(
                            view.index(), offer, passing, same ? before.changedAt() : later(before.changedAt()));
                })
                .changedAt();
    }

    /**
     * Moves the time if a change of the identity itself gives or takes services. The identity may have got the same
     * services only after its last request. Then the next request finds no difference, but OpenZiti's time moves.
     */
    private void noteServices(IdentityId identity, Model.Commit commit) {
        if (!seen.containsKey(identity) || hasSameServices(identity, commit)) {
            return;
        }
        seen.computeIfPresent(
                identity,
                (_, known) -> known.index() >= commit.after().index()
                        ? known
                        : new Seen(known.index(), known.offer(), known.passing(), later(known.changedAt())));
    }

    private static boolean hasSameServices(IdentityId identity, Model.Commit commit) {
        return Stream.of(PolicyType.values()).allMatch(type -> {
            Set<ServiceId> before = commit.before().policies().services(identity, type);
            Set<ServiceId> after = commit.after().policies().services(identity, type);
            return MemberSet.isSame(before, after) || before.equals(after);
        });
    }

    /** Most commits concern only others. After them the services would be the same. */
    private boolean isCurrent(Seen known, ModelView view) {
        return heard >= view.index()
                && known.index() >= rightsIndex
                && known.offer().own().equals(Own.of(view, known.offer().own().identity()));
    }

    private Instant first(Instant sessionStart) {
        Instant start = sessionStart.truncatedTo(ChronoUnit.MILLIS);
        return rightsChangedAt.isAfter(start) ? rightsChangedAt : start;
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private Instant later(Instant before) {
        Instant now = now();
        return now.isAfter(before) ? now : before.plusMillis(1);
    }

    /** Everything that a list of services shows, and the routers through which each service can be reached. */
    private static Offer offer(ModelView view, IdentityId identity) {
        MessageDigest digest = sha256();
        Set<PostureCheckId> required = new TreeSet<>(Comparator.comparing(PostureCheckId::value));
        Set<ServiceId> dial = view.policies().services(identity, PolicyType.DIAL);
        Set<ServiceId> bind = view.policies().services(identity, PolicyType.BIND);
        Set<String> ids = new TreeSet<>();
        dial.forEach(id -> ids.add(id.value()));
        bind.forEach(id -> ids.add(id.value()));
        Own own = Own.of(view, identity);
        add(digest, own.hosting());
        Set<RouterId> routers = Set.of();
        for (String id : ids) {
            ServiceId service = new ServiceId(id);
            add(digest, id + dial.contains(service) + bind.contains(service));
            view.get(Services.TYPE, service).ifPresent(known -> {
                add(digest, known.meta().updatedAt().toString());
                known.configs().forEach(config -> addConfig(digest, config, view));
            });
            own.serviceConfigs()
                    .getOrDefault(id, Map.of())
                    .values()
                    .forEach(config -> addConfig(digest, new ConfigId(config), view));
            if (view.count(PostureChecks.TYPE) > 0) {
                for (PolicyType type : PolicyType.values()) {
                    ServicePermissions.checks(view, identity, service, type)
                            .forEach((policy, checks) -> addChecks(digest, policy, checks, required, view));
                }
            }
            Set<RouterId> shared = Vouching.ownRouters(view, identity, service, PolicyType.DIAL);
            // Most services have the same routers as the one before. To hash hundreds of ids takes longer.
            if (!MemberSet.isSame(routers, shared)) {
                add(digest, "routers" + shared.size());
                shared.stream().map(RouterId::value).sorted().forEach(router -> add(digest, router));
                routers = shared;
            }
        }
        return new Offer(own, hex(digest), List.copyOf(required));
    }

    private static void addChecks(
            MessageDigest digest,
            ServicePolicyId policy,
            Set<PostureCheckId> checks,
            Set<PostureCheckId> required,
            ModelView view) {
        if (checks.isEmpty()) {
            return;
        }
        add(digest, policy.value());
        checks.stream()
                .flatMap(id -> view.get(PostureChecks.TYPE, id).stream())
                .sorted(Comparator.comparing(check -> check.id().value()))
                .forEach(check -> {
                    add(digest, check.id().value() + check.version());
                    required.add(check.id());
                });
    }

    /** The devices of the identity that pass each of the checks at this moment, as a hash. */
    private String passing(ModelView view, IdentityId identity, List<PostureCheckId> checks) {
        if (checks.isEmpty()) {
            return "";
        }
        Instant now = clock.instant();
        SortedMap<String, DeviceState> devices = new TreeMap<>();
        view.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, identity).stream()
                .limit(PostureAnswers.MAX_DEVICES)
                .forEach(session -> devices.put(session.id().value(), PostureAccess.device(view, session.id())));
        reported.apply(identity).stream()
                .sorted(Comparator.comparing(device -> device.session().value()))
                .limit(PostureAnswers.MAX_DEVICES)
                .forEach(device -> devices.put(device.session().value(), device.state()));
        MessageDigest digest = sha256();
        for (PostureCheckId id : checks) {
            add(digest, id.value());
            view.get(PostureChecks.TYPE, id)
                    .map(check -> PostureRule.of(check.subtype()))
                    .ifPresent(rule -> devices.forEach((session, device) -> {
                        if (now.isBefore(rule.passesUntil(device))) {
                            add(digest, session);
                        }
                    }));
        }
        return hex(digest);
    }

    private static void addConfig(MessageDigest digest, ConfigId id, ModelView view) {
        add(digest, id.value());
        view.get(Configs.TYPE, id).ifPresent(config -> {
            add(digest, config.meta().updatedAt() + config.name());
            // The list of services shows the data under the name of the type.
            view.get(ConfigTypes.TYPE, config.configTypeId()).ifPresent(type -> add(digest, type.name()));
        });
    }

    private static void add(MessageDigest digest, String text) {
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    /** The parts of an identity that affect its own services. */
    private record Own(
            IdentityId identity,
            Set<String> roleAttributes,
            Map<String, Map<String, String>> serviceConfigs,
            Map<String, Integer> hostingCosts,
            Map<String, Precedence> hostingPrecedences,
            int defaultHostingCost,
            Precedence defaultHostingPrecedence) {
        static Own of(ModelView view, IdentityId id) {
            return view.get(Identities.TYPE, id)
                    .map(known -> new Own(
                            id,
                            known.roleAttributes(),
                            known.serviceConfigs(),
                            known.serviceHostingCosts(),
                            known.serviceHostingPrecedences(),
                            known.defaultHostingCost(),
                            known.defaultHostingPrecedence()))
                    .orElseGet(() -> new Own(id, Set.of(), Map.of(), Map.of(), Map.of(), 0, Precedence.DEFAULT));
        }

        String hosting() {
            return serviceConfigs + "|" + hostingCosts + "|" + hostingPrecedences + "|" + defaultHostingCost + "|"
                    + defaultHostingPrecedence;
        }
    }

    /**
     * The services of an identity in a state of the model.
     *
     * @param hash of everything that the identity can see of them
     * @param checks the posture checks on which they depend
     */
    private record Offer(Own own, String hash, List<PostureCheckId> checks) {}

    private record Seen(long index, Offer offer, String passing, Instant changedAt) {}
}
