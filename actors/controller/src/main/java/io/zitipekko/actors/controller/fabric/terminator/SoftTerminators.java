package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.fabric.TerminatorEvent;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.Instances;
import io.zitipekko.actors.model.policy.LostAccess;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.policy.verdict.Use;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.transport.control.TerminatorDigest;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The soft terminators: routers announce them for SDKs and tunnelers that host there. They are never written to the
 * log, because thousands may arrive each second. A router announces each to one controller, and the controllers tell
 * each other. These are the rules:
 *
 * <ul>
 *   <li>The router owns a terminator. Controllers only remember it. Each of them may change or remove it for the router.
 *   <li>Each announcement and change gets a version above all that its controller knows. The highest version counts, so
 *       updates of several controllers may arrive in any order.
 *   <li>A controller that dies takes no terminator with it, because the hosts are still connected to their routers.
 *   <li>A controller that starts, or was out of reach, gets everything from the others, and they from it. One of them may
 *       have missed a removal. So each asks the router about terminators that it did not know.
 *   <li>Our routers compare their terminators with each controller, and repair what differs. OpenZiti's do not, so a
 *       terminator that a router may still have is removed only on that router's word about its present version.
 *   <li>A router that is away keeps its terminators. Dials pass over them. The router confirms them when it returns.
 *   <li>Each controller removes an SDK's terminators that have lost their right by itself, because all have the same
 *       model. A tunneler's terminators stay, but no dial uses them without the right.
 *   <li>An instance with the name of an identity that may bind the service is only that identity's.
 *   <li>Two identities may claim one instance at two controllers at the same time. The first one keeps it. Only the
 *       tunnelers of several routers share an instance, so that another one serves when a router fails.
 * </ul>
 *
 * Thread-safe. Changes to the terminators of one service exclude each other.
 */
public final class SoftTerminators {
    /** Limit on the soft terminators of one router. */
    public static final int MAX_PER_ROUTER = 100_000;

    /**
     * Limit on the soft terminators of one identity at all routers. Enough for a tunneler that hosts 10,000 services at
     * three routers.
     */
    public static final int MAX_PER_HOST = 30_000;

    private static final ServiceTerminators NONE = new ServiceTerminators();

    /** The result of an announcement. */
    public enum Announcement {
        CREATED,
        /** The terminator was known. Its cost and precedence are updated. */
        UPDATED,
        /** The id belongs to another service, router, binding or host. */
        ID_TAKEN,
        /** The instance id of this service belongs to another identity. */
        INSTANCE_TAKEN,
        /** The router has already announced {@link #MAX_PER_ROUTER} terminators. */
        TOO_MANY,
        /** The identity already hosts {@link #MAX_PER_HOST} terminators. */
        TOO_MANY_OF_HOST
    }

    /**
     * A terminator as controllers tell it each other.
     *
     * @param by the sessions of the SDK that hosts it; null without an SDK
     * @param version order of the announcements of one terminator
     * @param hostRank what its router has said last. The terminator has another rank after an operator's change
     */
    public record Announced(Terminator terminator, @Nullable SessionOrigin by, long version, Rank hostRank) {
        public Announced(Terminator terminator, @Nullable SessionOrigin by, long version) {
            this(terminator, by, version, Rank.of(terminator));
        }
    }

    /** The cost and precedence of a terminator. */
    public record Rank(int cost, Precedence precedence) {
        public static Rank of(Terminator terminator) {
            return new Rank(terminator.cost(), terminator.precedence());
        }

        private Rank with(@Nullable Integer newCost, @Nullable Precedence newPrecedence) {
            return new Rank(newCost == null ? cost : newCost, newPrecedence == null ? precedence : newPrecedence);
        }
    }

    /** Hears of the changes that other controllers must know. Any thread calls it; it must not block. */
    public interface Listener {
        /** The terminator is new or changed; {@link #announced} has it. */
        void announced(TerminatorId id);

        /** The terminator was removed. Its last version was {@code version}. */
        void removed(TerminatorId id, long version);
    }

    private static final Listener NOBODY = new Listener() {
        @Override
        public void announced(TerminatorId id) {}

        @Override
        public void removed(TerminatorId id, long version) {}
    };

    private final Model model;
    private final EventBus events;
    private final InstantSource clock;
    private final DialCosts costs;
    private final Map<TerminatorId, Announced> all = new ConcurrentHashMap<>();
    private final Map<ServiceId, ServiceTerminators> byService = new ConcurrentHashMap<>();
    private final Map<RouterId, Set<TerminatorId>> byRouter = new ConcurrentHashMap<>();
    /** The terminators that end with an identity or a session. */
    private final Map<EntityId, Set<TerminatorId>> byHost = new ConcurrentHashMap<>();

    /** The highest version that was removed. A terminator that returns must outrank the news of its removal. */
    private final AtomicLong lastRemoved = new AtomicLong();

    private volatile Listener listener = NOBODY;

    /** @param costs forgets the cost of a removed terminator */
    public SoftTerminators(Model model, EventBus events, InstantSource clock, DialCosts costs) {
        this.model = model;
        this.events = events;
        this.clock = clock;
        this.costs = costs;
    }

    int count() {
        return all.size();
    }

    /** Sets the listener. There is at most one. */
    public void onChange(Listener newListener) {
        listener = newListener;
    }

    /**
     * Adds a terminator that a router announces. A repeated announcement does no harm (protocol/03 section 10).
     *
     * @param by the sessions of the SDK that hosts it; null without an SDK
     */
    public Announcement announce(Terminator wanted, @Nullable SessionOrigin by) {
        return announce(wanted, by, Rank.of(wanted));
    }

    /** The same, but a known terminator keeps its rank, which may be a health check's result or an operator's change. */
    public Announcement repeat(Terminator wanted, @Nullable SessionOrigin by) {
        Announced known = all.get(wanted.id());
        if (known == null) {
            return announce(wanted, by);
        }
        Rank kept = Rank.of(known.terminator());
        return announce(wanted.withRank(kept.cost(), kept.precedence(), clock.instant()), by, known.hostRank());
    }

    private Announcement announce(Terminator wanted, @Nullable SessionOrigin by, Rank hostRank) {
        if (model.view().get(Terminators.TYPE, wanted.id()).isPresent()) {
            return Announcement.ID_TAKEN;
        }
        Announcement[] outcome = new Announcement[1];
        byService.compute(wanted.serviceId(), (_, current) -> {
            ServiceTerminators ofService = current == null ? new ServiceTerminators() : current;
            Announced known = all.get(wanted.id());
            if (known != null && !sameOwner(known.terminator(), wanted)) {
                outcome[0] = Announcement.ID_TAKEN;
            } else if (!instanceFree(wanted, ofService)) {
                outcome[0] = Announcement.INSTANCE_TAKEN;
            } else if (known == null && hostedBy(wanted.hostId()) >= MAX_PER_HOST) {
                outcome[0] = Announcement.TOO_MANY_OF_HOST;
            } else {
                outcome[0] = put(new Announced(wanted, by, nextVersion(known), hostRank), ofService);
            }
            return ofService.isEmpty() ? null : ofService;
        });
        Announcement result = Objects.requireNonNull(outcome[0]);
        if (result == Announcement.CREATED || result == Announcement.UPDATED) {
            listener.announced(wanted.id());
            publish(result == Announcement.CREATED ? "created" : "updated", wanted);
        }
        return result;
    }

    private int hostedBy(@Nullable IdentityId host) {
        return host == null ? 0 : byHost.getOrDefault(host, Set.of()).size();
    }

    private long nextVersion(@Nullable Announced known) {
        return Math.max(clock.millis(), (known == null ? lastRemoved.get() : known.version()) + 1);
    }

    /** Called while the service's entry is locked. */
    private Announcement put(Announced wanted, ServiceTerminators ofService) {
        Terminator terminator = wanted.terminator();
        TerminatorId id = terminator.id();
        Announced known = all.get(id);
        Set<TerminatorId> ofRouter =
                byRouter.computeIfAbsent(terminator.routerId(), _ -> ConcurrentHashMap.newKeySet());
        if (known != null && !sameOwner(known.terminator(), terminator)) {
            return Announcement.ID_TAKEN;
        }
        if (known == null && ofRouter.size() >= MAX_PER_ROUTER) {
            return Announcement.TOO_MANY;
        }
        if (known == null && all.putIfAbsent(id, wanted) != null) {
            // Another thread has just announced the same id for another service.
            return Announcement.ID_TAKEN;
        }
        if (known != null) {
            hostings(known).forEach(concern -> endsNoMoreWith(concern, id));
        }
        all.put(id, wanted);
        ofService.put(terminator);
        ofRouter.add(id);
        hostings(wanted).forEach(concern -> endsWith(concern, id));
        return known == null ? Announcement.CREATED : Announcement.UPDATED;
    }

    /**
     * Takes a terminator over from another controller.
     *
     * @return the terminators that lose their instance to it; empty if it is not taken, because this controller knows
     *     better
     */
    public Optional<List<Terminator>> take(Announced told) {
        Terminator wanted = told.terminator();
        if (model.view().get(Terminators.TYPE, wanted.id()).isPresent()) {
            return Optional.empty();
        }
        List<Terminator> displaced = new ArrayList<>();
        boolean[] taken = new boolean[1];
        byService.compute(wanted.serviceId(), (_, current) -> {
            ServiceTerminators ofService = current == null ? new ServiceTerminators() : current;
            Announced known = all.get(wanted.id());
            List<Announced> rivals = rivals(wanted, ofService);
            boolean first = rivals.stream().allMatch(rival -> isOlder(told, rival));
            if ((known == null || known.version() < told.version())
                    && first
                    && configuredInstanceFree(wanted)
                    && switch (put(told, ofService)) {
                        case CREATED, UPDATED -> true;
                        case ID_TAKEN, INSTANCE_TAKEN, TOO_MANY, TOO_MANY_OF_HOST -> false;
                    }) {
                taken[0] = true;
                rivals.forEach(rival -> {
                    drop(rival, ofService);
                    displaced.add(rival.terminator());
                });
            }
            return ofService.isEmpty() ? null : ofService;
        });
        return taken[0] ? Optional.of(displaced) : Optional.empty();
    }

    private List<Announced> rivals(Terminator wanted, ServiceTerminators ofService) {
        return wanted.instanceId().isEmpty()
                ? List.of()
                : ofService.ofInstance(wanted.instanceId()).stream()
                        .filter(other -> isRival(other, wanted))
                        .flatMap(other -> announced(other.id()).stream())
                        .toList();
    }

    private static boolean isOlder(Announced one, Announced other) {
        return one.version() != other.version()
                ? one.version() < other.version()
                : one.terminator()
                                .id()
                                .value()
                                .compareTo(other.terminator().id().value())
                        < 0;
    }

    private static List<EntityId> hostings(Announced announced) {
        List<EntityId> concerns = new ArrayList<>();
        if (announced.terminator().hostId() != null) {
            concerns.add(announced.terminator().hostId());
        }
        if (announced.by() != null) {
            concerns.addAll(announced.by().endedBy());
        }
        return concerns;
    }

    private void endsWith(EntityId concern, TerminatorId terminator) {
        byHost.compute(concern, (_, known) -> {
            Set<TerminatorId> terminators = known == null ? ConcurrentHashMap.newKeySet(1) : known;
            terminators.add(terminator);
            return terminators;
        });
    }

    private void endsNoMoreWith(EntityId concern, TerminatorId id) {
        byHost.computeIfPresent(concern, (_, known) -> {
            known.remove(id);
            return known.isEmpty() ? null : known;
        });
    }

    private static boolean sameOwner(Terminator known, Terminator wanted) {
        return known.serviceId().equals(wanted.serviceId())
                && known.routerId().equals(wanted.routerId())
                && known.binding().equals(wanted.binding())
                && Objects.equals(known.hostId(), wanted.hostId());
    }

    private boolean instanceFree(Terminator wanted, ServiceTerminators ofService) {
        if (wanted.instanceId().isEmpty()) {
            return true;
        }
        if (isOfOther(wanted, model.view())) {
            return false;
        }
        for (Terminator other : ofService.ofInstance(wanted.instanceId())) {
            if (isRival(other, wanted)) {
                return false;
            }
        }
        return configuredInstanceFree(wanted);
    }

    /** A terminator that took an identity's name before that identity could bind does not keep it out. */
    private boolean isRival(Terminator other, Terminator wanted) {
        ModelView view = model.view();
        return !other.id().equals(wanted.id())
                && sharesInstanceWithOther(other, wanted)
                && !isOfOther(other, view)
                && !isOfOther(wanted, view);
    }

    /** Whether its instance is the name of another host. One that an administrator has configured has no host. */
    private static boolean isOfOther(Terminator terminator, ModelView view) {
        IdentityId host = terminator.hostId();
        return host != null && !Instances.admits(view, terminator.serviceId(), terminator.instanceId(), host);
    }

    private boolean configuredInstanceFree(Terminator wanted) {
        ModelView view = model.view();
        return wanted.instanceId().isEmpty()
                || view.findAll(Terminators.TYPE, Terminators.BY_SERVICE, wanted.serviceId()).stream()
                        .noneMatch(other -> sharesInstanceWithOther(other, wanted)
                                && Orphans.stands(view, Terminators.TYPE, other));
    }

    private static boolean sharesInstanceWithOther(Terminator other, Terminator wanted) {
        return other.instanceId().equals(wanted.instanceId())
                && !(isOfTunneler(other) && isOfTunneler(wanted))
                && (!Objects.equals(other.hostId(), wanted.hostId())
                        || other.hostId() == null
                                && !MessageDigest.isEqual(other.instanceSecret(), wanted.instanceSecret()));
    }

    /** A configured terminator may have the same binding, but it has no host. */
    private static boolean isOfTunneler(Terminator terminator) {
        return terminator.binding().equals("tunnel") && terminator.hostId() != null;
    }

    /**
     * Whether a configured terminator with this service, instance and host may be added. Otherwise the answer is error
     * code 13.
     */
    public boolean instanceFree(Terminator wanted) {
        return instanceFree(wanted, byService.getOrDefault(wanted.serviceId(), NONE));
    }

    public Optional<Terminator> get(TerminatorId id) {
        return announced(id).map(Announced::terminator);
    }

    /** The terminator with all that other controllers must know. */
    public Optional<Announced> announced(TerminatorId id) {
        return Optional.ofNullable(all.get(id));
    }

    /** All soft terminators, as a live view. */
    public Collection<Announced> all() {
        return java.util.Collections.unmodifiableCollection(all.values());
    }

    ServiceTerminators ofService(ServiceId service) {
        return byService.getOrDefault(service, NONE);
    }

    Set<TerminatorId> ofRouter(RouterId router) {
        return byRouter.getOrDefault(router, Set.of());
    }

    /** The router's terminators of this binding, as a {@link TerminatorDigest} takes them. */
    public Map<String, Integer> hostRanks(RouterId router, String binding) {
        Map<String, Integer> ranks = new HashMap<>();
        for (TerminatorId id : ofRouter(router)) {
            Announced known = all.get(id);
            if (known != null && known.terminator().binding().equals(binding)) {
                Rank rank = known.hostRank();
                ranks.put(
                        id.value(),
                        TerminatorDigest.rank(rank.cost(), rank.precedence().ordinal()));
            }
        }
        return ranks;
    }

    /** Whether an SDK of the identity hosts a terminator. */
    public boolean hostsAnything(EntityId identity) {
        return byHost.containsKey(identity);
    }

    /**
     * Changes cost or precedence for its router. Null keeps the present value.
     *
     * @return false when there is no such terminator
     */
    public boolean update(TerminatorId id, @Nullable Integer cost, @Nullable Precedence precedence) {
        return change(id, cost, precedence, true);
    }

    /** The same as {@link #update}, for an operator. The router does not learn of it. */
    public boolean override(TerminatorId id, @Nullable Integer cost, @Nullable Precedence precedence) {
        return change(id, cost, precedence, false);
    }

    private boolean change(TerminatorId id, @Nullable Integer cost, @Nullable Precedence precedence, boolean ofRouter) {
        Announced known = all.get(id);
        if (known == null) {
            return false;
        }
        Terminator[] changed = new Terminator[1];
        byService.computeIfPresent(known.terminator().serviceId(), (_, ofService) -> {
            Announced current = all.get(id);
            if (current != null) {
                Rank rank = Rank.of(current.terminator()).with(cost, precedence);
                Rank hostRank = ofRouter ? current.hostRank().with(cost, precedence) : current.hostRank();
                changed[0] = current.terminator().withRank(rank.cost(), rank.precedence(), clock.instant());
                ofService.put(changed[0]);
                all.put(id, new Announced(changed[0], current.by(), nextVersion(current), hostRank));
            }
            return ofService;
        });
        if (changed[0] != null) {
            listener.announced(id);
            publish("updated", changed[0]);
        }
        return changed[0] != null;
    }

    /** Removes a terminator. @return false when there is no such terminator */
    public boolean remove(TerminatorId id) {
        return removeUnlessNewer(id, Long.MAX_VALUE);
    }

    /** Removes a terminator, unless it was announced or changed after this version. @return whether it was removed */
    public boolean removeUnlessNewer(TerminatorId id, long version) {
        Optional<Announced> removed = remove(id, version);
        removed.ifPresent(was -> {
            listener.removed(id, was.version());
            publish("deleted", was.terminator());
        });
        return removed.isPresent();
    }

    /** Another controller has removed the terminator. A later announcement stays. */
    public void removedElsewhere(TerminatorId id, long version) {
        remove(id, version);
    }

    private Optional<Announced> remove(TerminatorId id, long upToVersion) {
        Announced known = all.get(id);
        if (known == null) {
            return Optional.empty();
        }
        Announced[] removed = new Announced[1];
        byService.computeIfPresent(known.terminator().serviceId(), (_, ofService) -> {
            Announced current = all.get(id);
            if (current != null && current.version() <= upToVersion) {
                drop(current, ofService);
                removed[0] = current;
            }
            return ofService.isEmpty() ? null : ofService;
        });
        return Optional.ofNullable(removed[0]);
    }

    /** Called while the service's entry is locked. */
    private void drop(Announced announced, ServiceTerminators ofService) {
        TerminatorId id = announced.terminator().id();
        lastRemoved.accumulateAndGet(announced.version(), Math::max);
        ofService.remove(id);
        all.remove(id);
        byRouter.getOrDefault(announced.terminator().routerId(), ConcurrentHashMap.newKeySet())
                .remove(id);
        hostings(announced).forEach(concern -> endsNoMoreWith(concern, id));
        costs.forget(id);
    }

    /**
     * Removes terminators that have lost their permission, and returns them. Checks only those that {@code lost} may
     * concern. The other controllers do the same.
     */
    public List<Terminator> recheck(ModelView view, LostAccess lost) {
        return recheck(view, suspects(lost));
    }

    private Set<TerminatorId> suspects(LostAccess lost) {
        Set<TerminatorId> suspects = new LinkedHashSet<>();
        if (lost.everything()) {
            suspects.addAll(all.keySet());
        }
        for (EntityId concern : lost.concerned()) {
            suspects.addAll(byHost.getOrDefault(concern, Set.of()));
            if (concern instanceof ServiceId service) {
                suspects.addAll(ofService(service).ids());
            } else if (concern instanceof RouterId router) {
                suspects.addAll(ofRouter(router));
            }
        }
        return suspects;
    }

    /** Removes and returns the terminators whose hosts give no proof, and must move to a trusted router. */
    public List<Terminator> removeMisplaced(ModelView view) {
        return view.count(TrustedRouters.TYPE) == 0
                ? List.of()
                : recheck(
                        view,
                        all.values().stream()
                                .map(Announced::terminator)
                                .filter(terminator -> Vouching.isMisplaced(view, terminator))
                                .map(Terminator::id)
                                .toList());
    }

    /** The terminators that stay, but may not serve since this change. */
    public List<Terminator> barred(Model.Commit commit, LostAccess lost) {
        return suspects(lost).stream()
                .flatMap(id -> get(id).stream())
                .filter(t -> !mayServe(t, commit.after()) && mayServe(t, commit.before()))
                .toList();
    }

    /** Removes those of these terminators that have no permission, and returns them. */
    public List<Terminator> recheck(ModelView view, Collection<TerminatorId> suspects) {
        List<Terminator> removed = new ArrayList<>();
        for (TerminatorId id : suspects) {
            Announced announced = all.get(id);
            if (announced != null && !lawful(announced, view)) {
                remove(id, Long.MAX_VALUE).ifPresent(was -> {
                    removed.add(was.terminator());
                    publish("deleted", was.terminator());
                });
            }
        }
        return removed;
    }

    private boolean lawful(Announced announced, ModelView view) {
        Terminator terminator = announced.terminator();
        if (view.get(Services.TYPE, terminator.serviceId()).isEmpty()
                || view.get(EdgeRouters.TYPE, terminator.routerId()).isEmpty()) {
            return false;
        }
        SessionOrigin by = announced.by();
        IdentityId host = terminator.hostId();
        if (by == null) {
            // A tunneler announces its terminators once and does not know the policies for routers. So the terminator
            // stays, and serves again when the right is back.
            return host == null || view.get(Identities.TYPE, host).isPresent();
        }
        return (host == null ? Verdicts.of(view, by, clock.instant()) : verdict(by, terminator, view)).holds()
                && !Vouching.isMisplaced(view, terminator);
    }

    private Verdict verdict(Origin origin, Terminator terminator, ModelView view) {
        Use use = Use.over(terminator.routerId(), terminator.serviceId(), PolicyType.BIND);
        return Verdicts.of(view, origin, use, clock.instant());
    }

    /** Whether dials may use the terminator now. Only those of tunnelers, and those with the name of another host, stay while they lack a right. */
    public boolean mayServe(Terminator terminator, ModelView view) {
        return refusal(terminator, view).isEmpty();
    }

    /** The reason why dials may not use the terminator now; empty if they may. */
    public Optional<String> refusal(Terminator terminator, ModelView view) {
        if (isOfOther(terminator, view)) {
            return Optional.of("instance '" + terminator.instanceId() + "' belongs to the identity of that name");
        }
        IdentityId host = terminator.hostId();
        Announced announced = all.get(terminator.id());
        return host == null || announced == null || announced.by() != null
                ? Optional.empty()
                : verdict(new Origin.Tunneler(host), terminator, view)
                        .cause()
                        .map(cause ->
                                HostRefusal.text(view, host, terminator.serviceId(), terminator.routerId(), cause));
    }

    private void publish(String what, Terminator terminator) {
        events.publish(new TerminatorEvent(clock.instant(), what, terminator));
    }
}
