package io.zitipekko.actors.router.tunnel.host;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.host.TerminatorRemovals;
import io.zitipekko.actors.router.tunnel.TunnelParts;
import io.zitipekko.actors.router.tunnel.config.HealthCheck;
import io.zitipekko.actors.router.tunnel.health.Rank;
import io.zitipekko.actors.router.tunnel.health.TerminatorHealth;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorResponseV2;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the terminators of this router's tunneler as the data model wants them. Compares both after each change, and
 * tells a controller the difference. Needs no controller to know the services. The tunneler starts one and restarts it after a
 * failure: the terminators stay in their table and keep their ids.
 */
public final class TunnelHosting extends AbstractBehavior<TunnelHosting.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(TunnelHosting.class);

    /** The messages of this actor. */
    public sealed interface Command {}

    /** The data model changed. */
    public record ModelChanged(RouterDataModel.Change change) implements Command {}

    /** A controller has connected. It gets all terminators again, which does no harm if it has them. */
    public enum ControllerConnected implements Command {
        INSTANCE
    }

    private enum Compare implements Command {
        INSTANCE
    }

    /** @param refusal empty if a controller has the terminator now */
    private record Announced(String id, Rank rank, Optional<String> refusal) implements Command {}

    private record Updated(String id, Rank rank, boolean known) implements Command {}

    private record Again(String id) implements Command {}

    /** @param round the checks that found this rank; the results of earlier ones no longer count */
    private record Ranked(String id, Object round, Rank rank) implements Command {}

    private record Checked(String id, boolean passed) implements Command {}

    /** A change of many entities arrives in many parts. */
    private static final Duration SETTLING = Duration.ofMillis(50);

    private static final Duration LONGEST_SETTLING = Duration.ofMillis(500);
    private static final int SHARE_OF_PAUSES = 10;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final int MAX_IN_FLIGHT = 64;
    /** A controller that fails may forget the changes of its last seconds, so they are announced as new. */
    private static final Duration REMEMBERED_AFTER = Duration.ofSeconds(30);

    private record Place(ServiceId service, int index) {}

    private static final class Hosting {
        TunnelTerminator terminator;
        /** Its rank after the health checks. */
        Rank rank;
        /** The last rank that was sent to a controller. */
        Rank told;

        /** The rank that the controllers have; null if this is not certain. */
        @Nullable
        Rank confirmed;

        Instant confirmedAt = Instant.EPOCH;

        /** Whether a controller may have this terminator already, perhaps with another rank. */
        boolean announcedBefore;

        boolean asked;
        boolean established;
        final Backoff backoff = new Backoff(RETRY);
        final LogOnce refusal = new LogOnce();
        /** Its health checks. */
        Object round = new Object();

        @Nullable
        ActorRef<TerminatorHealth.Command> health;

        Hosting(TunnelTerminator terminator) {
            this.terminator = terminator;
            this.rank = terminator.configured();
            this.told = terminator.configured();
        }

        void confirm(Rank known, Instant now) {
            if (!known.equals(confirmed)) {
                confirmed = known;
                confirmedAt = now;
            }
        }

        /** Whether the controllers certainly have its present rank, unless an operator has changed it. */
        boolean isRemembered(Instant now) {
            return rank.equals(confirmed) && Duration.between(confirmedAt, now).compareTo(REMEMBERED_AFTER) > 0;
        }

        Place place() {
            return new Place(terminator.service(), terminator.index());
        }
    }

    private final TimerScheduler<Command> timers;
    private final TunnelParts parts;
    private final TunnelTerminators table;
    private final Function<HealthCheck, CompletionStage<Optional<String>>> probes;
    private final ActorRef<TerminatorRemovals.Command> removals;
    private final Map<Place, Hosting> hostings = new HashMap<>();
    private final Map<String, Hosting> byId = new HashMap<>();
    private final ArrayDeque<String> waiting = new ArrayDeque<>();
    private final LogOnce unusable = new LogOnce();
    private boolean modelKnown;
    /** Whether the controllers let this router neither host nor dial. */
    private boolean idle;

    private int inFlight;
    private Duration settling = SETTLING;

    private TunnelHosting(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            TunnelParts parts,
            TunnelTerminators table,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes) {
        super(context);
        this.timers = timers;
        this.parts = parts;
        this.table = table;
        this.probes = probes;
        this.removals = context.spawn(
                Behaviors.supervise(TerminatorRemovals.create(parts.controllers()))
                        .onFailure(SupervisorStrategy.restart()),
                "terminator-removals");
        // After a restart of this actor, nobody knows which of them the controllers have.
        table.all().forEach(status -> {
            begin(status.terminator()).announcedBefore = true;
            announce(status.terminator().id());
        });
        context.getSelf().tell(Compare.INSTANCE);
    }

    /** @param probes looks at a server once, see {@link io.zitipekko.actors.router.tunnel.health.ServerProbes#look} */
    public static Behavior<Command> create(
            TunnelParts parts,
            TunnelTerminators table,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new TunnelHosting(context, timers, parts, table, probes)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ModelChanged.class, this::onModelChanged)
                .onMessageEquals(Compare.INSTANCE, this::onCompare)
                .onMessageEquals(ControllerConnected.INSTANCE, this::onControllerConnected)
                .onMessage(Announced.class, this::onAnnounced)
                .onMessage(Updated.class, this::onUpdated)
                .onMessage(Again.class, this::onAgain)
                .onMessage(Ranked.class, this::onRanked)
                .onMessage(Checked.class, this::onChecked)
                .build();
    }

    // ---- the data model

    private Behavior<Command> onModelChanged(ModelChanged changed) {
        modelKnown = true;
        RouterDataModel.Change change = changed.change();
        boolean concerned = change.touches(parts.identity())
                || change.touches(parts.router())
                || !change.services().isEmpty()
                || !change.configs().isEmpty();
        if (concerned && !timers.isTimerActive(Compare.INSTANCE)) {
            timers.startSingleTimer(Compare.INSTANCE, Compare.INSTANCE, settling);
        }
        return this;
    }

    private Behavior<Command> onCompare() {
        long start = System.nanoTime();
        WantedTerminators wanted = WantedTerminators.of(parts);
        Set<Place> places = new HashSet<>();
        for (TunnelTerminator terminator : wanted.terminators()) {
            places.add(new Place(terminator.service(), terminator.index()));
            host(terminator);
        }
        List.copyOf(hostings.values()).stream()
                .filter(hosting -> !places.contains(hosting.place()))
                .forEach(this::end);
        // After the terminators have ended, so that no dial can add another circuit.
        table.circuits().keepOnly(wanted.services(), "bind access lost");
        boolean nowIdle = modelKnown && !parts.isEnabled();
        if (nowIdle && !idle) {
            // No warning: many files have this listener without need.
            LOG.info("this router neither hosts nor proxies services: its tunneler is not enabled (edge update"
                    + " edge-router NAME --tunneler-enabled), or the router or its identity is disabled");
        }
        idle = nowIdle;
        unusable.logNew(LOG::warn, wanted.unusable());
        // A router with very many services must not compare all the time. But a lost right must count soon.
        long took = System.nanoTime() - start;
        settling = Duration.ofNanos(
                Math.max(SETTLING.toNanos(), Math.min(LONGEST_SETTLING.toNanos(), SHARE_OF_PAUSES * took)));
        return this;
    }

    /** @param wanted without an id */
    private void host(TunnelTerminator wanted) {
        Hosting known = hostings.get(new Place(wanted.service(), wanted.index()));
        if (known != null && known.terminator.instance().equals(wanted.instance())) {
            change(known, wanted.withId(known.terminator.id()));
            return;
        }
        if (known != null) {
            // Controllers do not change the instance of a terminator.
            end(known);
        }
        Hosting hosting = begin(wanted.withId(UUID.randomUUID().toString()));
        LogLine.info(LOG).service(hosting.terminator.service()).log("hosting {}", hosting.terminator);
        announce(hosting.terminator.id());
    }

    private Hosting begin(TunnelTerminator terminator) {
        Hosting hosting = new Hosting(terminator);
        hostings.put(hosting.place(), hosting);
        byId.put(terminator.id(), hosting);
        show(hosting);
        check(hosting);
        return hosting;
    }

    private void change(Hosting hosting, TunnelTerminator wanted) {
        TunnelTerminator before = hosting.terminator;
        if (before.equals(wanted)) {
            return;
        }
        hosting.terminator = wanted;
        if (!before.configured().equals(wanted.configured())
                || !before.config().checks().equals(wanted.config().checks())) {
            check(hosting);
            hosting.rank = wanted.configured();
            tellRank(hosting);
        }
        show(hosting);
        LogLine.info(LOG).service(wanted.service()).log("hosting {}", wanted);
    }

    /** Its connections stay open while this router may host the service. */
    private void end(Hosting hosting) {
        TunnelTerminator terminator = hosting.terminator;
        hostings.remove(hosting.place());
        byId.remove(terminator.id());
        table.remove(terminator.id());
        timers.cancel(terminator.id());
        if (hosting.health != null) {
            getContext().stop(hosting.health);
        }
        removals.tell(new TerminatorRemovals.Remove(terminator.id()));
        LogLine.info(LOG)
                .service(terminator.service())
                .serviceName(terminator.serviceName())
                .log("no longer hosting {}", terminator);
    }

    private void show(Hosting hosting) {
        table.put(new TunnelTerminators.Status(hosting.terminator, hosting.rank, hosting.established));
    }

    // ---- controllers

    private Behavior<Command> onControllerConnected() {
        removals.tell(TerminatorRemovals.Again.INSTANCE);
        byId.forEach((id, hosting) -> {
            hosting.backoff.reset();
            announce(id);
        });
        return this;
    }

    private Behavior<Command> onAgain(Again again) {
        announce(again.id());
        return this;
    }

    private void announce(String id) {
        waiting.add(id);
        announceSome();
    }

    private void announceSome() {
        while (inFlight < MAX_IN_FLIGHT && !waiting.isEmpty()) {
            String id = waiting.remove();
            Hosting hosting = byId.get(id);
            if (hosting == null || hosting.asked) {
                continue;
            }
            hosting.asked = true;
            hosting.told = hosting.rank;
            inFlight++;
            Rank rank = hosting.rank;
            boolean repeated = hosting.isRemembered(parts.clock().instant());
            CompletionStage<Optional<String>> refusal = ask(TunnelMessages.create(
                            hosting.terminator, rank, parts.clock().millis(), repeated))
                    .thenApply(TunnelHosting::refusal);
            if (hosting.announcedBefore && !rank.equals(hosting.confirmed)) {
                // OpenZiti's controllers ignore the rank in a second announcement.
                hosting.confirmed = null;
                Message update = TunnelMessages.update(id, rank);
                refusal = refusal.thenCompose(reason -> reason.isPresent()
                        ? CompletableFuture.completedFuture(reason)
                        : ask(update).thenApply(TunnelHosting::error));
            }
            hosting.announcedBefore = true;
            getContext()
                    .pipeToSelf(
                            refusal,
                            (reason, failure) -> new Announced(
                                    id, rank, failure == null ? reason : Optional.of(Explanation.of(failure))));
        }
    }

    private CompletionStage<Message> ask(Message request) {
        return parts.controllers().request(ControllerPreference.LEADER, Lane.DEFAULT, request, TIMEOUT);
    }

    private static Optional<String> error(Message answer) {
        return answer.contentType() == ControlContentType.ERROR
                ? Optional.of(EdgeError.from(answer).text())
                : Optional.empty();
    }

    private static Optional<String> refusal(Message answer) {
        if (answer.contentType() != ControlContentType.CREATE_TUNNEL_TERMINATOR_V2_RESPONSE) {
            return error(answer).or(() -> Optional.of("the controller responded with type " + answer.contentType()));
        }
        try {
            CreateTunnelTerminatorResponseV2 response = CreateTunnelTerminatorResponseV2.parseFrom(answer.bodyBytes());
            return response.getResult() == CreateTerminatorResult.SUCCESS
                    ? Optional.empty()
                    : Optional.of(
                            response.getMsg().isEmpty() ? response.getResult().name() : response.getMsg());
        } catch (InvalidProtocolBufferException e) {
            return Optional.of("the controller's response cannot be read");
        }
    }

    private Behavior<Command> onAnnounced(Announced announced) {
        inFlight--;
        Hosting hosting = byId.get(announced.id());
        if (hosting == null) {
            // The service ended during the announcement.
            removals.tell(new TerminatorRemovals.Remove(announced.id()));
        } else {
            hosting.asked = false;
            hosting.established = announced.refusal().isEmpty();
            show(hosting);
            announced.refusal().ifPresentOrElse(reason -> refused(hosting, reason), () -> {
                hosting.confirm(announced.rank(), parts.clock().instant());
                hosting.refusal.clear();
                hosting.backoff.reset();
                tellRank(hosting);
            });
        }
        announceSome();
        return this;
    }

    /** Tries again later, because policies for routers may change, and a router does not hear of them. */
    private void refused(Hosting hosting, String reason) {
        if (!parts.controllers().connected().isEmpty() && hosting.refusal.isDue(reason)) {
            LogLine.warn(LOG)
                    .service(hosting.terminator.service())
                    .log("{} has no terminator yet, retrying: {}", hosting.terminator, reason);
        }
        String id = hosting.terminator.id();
        timers.startSingleTimer(id, new Again(id), hosting.backoff.next());
    }

    private void tellRank(Hosting hosting) {
        if (hosting.asked || !hosting.established || hosting.rank.equals(hosting.told)) {
            return;
        }
        Rank rank = hosting.rank;
        hosting.told = rank;
        hosting.confirmed = null;
        String id = hosting.terminator.id();
        getContext()
                .pipeToSelf(
                        ask(TunnelMessages.update(id, rank)),
                        (answer, failure) -> new Updated(
                                id, rank, failure == null && error(answer).isEmpty()));
    }

    private Behavior<Command> onUpdated(Updated updated) {
        Hosting hosting = byId.get(updated.id());
        if (!updated.known()) {
            announce(updated.id());
        } else if (hosting != null && hosting.told.equals(updated.rank())) {
            hosting.confirm(updated.rank(), parts.clock().instant());
        }
        return this;
    }

    // ---- health

    /** Starts the terminator's checks anew. */
    private void check(Hosting hosting) {
        if (hosting.health != null) {
            getContext().stop(hosting.health);
            hosting.health = null;
        }
        Object round = new Object();
        hosting.round = round;
        TunnelTerminator terminator = hosting.terminator;
        if (terminator.config().checks().isEmpty()) {
            return;
        }
        ActorRef<Command> self = getContext().getSelf();
        TerminatorHealth.Listener listener = new TerminatorHealth.Listener() {
            @Override
            public void onRank(Rank rank) {
                self.tell(new Ranked(terminator.id(), round, rank));
            }

            @Override
            public void onEvent(boolean passed) {
                self.tell(new Checked(terminator.id(), passed));
            }
        };
        hosting.health = getContext()
                .spawnAnonymous(Behaviors.supervise(TerminatorHealth.create(
                                terminator.serviceName(),
                                terminator.config().checks(),
                                terminator.configured(),
                                probes,
                                parts.clock(),
                                listener))
                        .onFailure(SupervisorStrategy.restart()));
    }

    private Behavior<Command> onRanked(Ranked ranked) {
        Hosting hosting = byId.get(ranked.id());
        if (hosting != null && hosting.round.equals(ranked.round())) {
            hosting.rank = ranked.rank();
            show(hosting);
            tellRank(hosting);
        }
        return this;
    }

    private Behavior<Command> onChecked(Checked checked) {
        if (byId.containsKey(checked.id())) {
            parts.controllers()
                    .send(
                            ControllerPreference.LEADER,
                            Lane.DEFAULT,
                            TunnelMessages.health(checked.id(), checked.passed()));
        }
        return this;
    }
}
