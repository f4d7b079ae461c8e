package io.zitipekko.actors.tunneler.ssh;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.bodies.SshMachines;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.ssh.SshVersion;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps a device's list of SSH machines current, and tells the controllers what its own machine allows. It asks after each
 * change of the SSH services, and when a router announces a version that its list lacks. While no router announces any, it
 * asks as often as the controller says. A failure keeps the last list.
 *
 * <p>Supervision: resume.
 */
public final class SshFollower extends AbstractBehavior<SshFollower.Command> {

    private static final Backoff.Policy RETRIES =
            Backoff.Policy.doubling(Duration.ofSeconds(15), Duration.ofMinutes(2));
    private static final int MIN_PAUSE_SECONDS = 5;
    private static final int MAX_PAUSE_SECONDS = 300;
    private static final SshMachines NONE =
            new SshMachines(List.of(), Optional.empty(), MAX_PAUSE_SECONDS, Optional.empty());

    /** For a current list, because the router may have lost its controllers. */
    private static final Duration REVIEW = Duration.ofMinutes(15);

    /** A controller that allows this pause has time for all its clients at once. */
    private static final Duration PAUSE_OF_SMALL_NETWORK = Duration.ofSeconds(10);

    /** How the lists compare with what routers announce, the most urgent last. */
    private enum Standing {
        CURRENT,
        UNANNOUNCED,
        OUTDATED
    }

    /** Gets the machines, one call at a time. Its methods may block. */
    public interface Client {
        /** A failure is tried again with the next list. */
        void follow(List<SshMachine> machines, DialTable table) throws IOException;

        /** @param problem empty once all is well again */
        void report(Optional<String> problem);
    }

    /** The messages of this actor. */
    public sealed interface Command {}

    private enum Signal implements Command {
        CHANGED,
        ASK
    }

    /** @param lists of the identities that have answered, by their keys */
    private record Answered(Map<String, SshMachines> lists, boolean complete) implements Command {}

    private final TimerScheduler<Command> timers;
    private final Dials dials;
    private final Optional<SshServer> server;
    private final Client client;
    private final Executor blocking;
    private final Backoff retries = new Backoff(RETRIES);
    private Map<String, SshMachines> lists = Map.of();
    private List<?> askedFor = List.of();
    private List<Optional<SshVersion>> askedAfter = List.of();
    private boolean asking;
    private boolean failed;
    /** The standing for which the timer was set. */
    private Standing planned = Standing.UNANNOUNCED;

    private SshFollower(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Dials dials,
            Optional<SshServer> server,
            Client client) {
        super(context);
        this.timers = timers;
        this.dials = dials;
        this.server = server;
        this.client = client;
        this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        ActorRef<Command> self = context.getSelf();
        // It lives as long as the engine, so the subscription needs no end.
        dials.subscribe(_ -> self.tell(Signal.CHANGED));
    }

    /** @param server empty unless the machine's owner allows SSH */
    public static Behavior<Command> create(Dials dials, Optional<SshServer> server, Client client) {
        return Behaviors.supervise(Behaviors.<Command>setup(context ->
                        Behaviors.withTimers(timers -> new SshFollower(context, timers, dials, server, client))))
                .onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Signal.CHANGED, this::onChanged)
                .onMessageEquals(Signal.ASK, this::ask)
                .onMessage(Answered.class, this::onAnswered)
                .build();
    }

    private Behavior<Command> onChanged() {
        if (asking) {
            return this;
        }
        if (!subject(dials.table()).equals(askedFor)) {
            return ask();
        }
        Standing now = standing();
        // A router that announces something new has a controller that works.
        boolean recovered =
                failed && now == Standing.OUTDATED && !announced(dials.table()).equals(askedAfter);
        if (recovered || (now != planned && !failed)) {
            failed = false;
            planned = now;
            timers.startSingleTimer(Signal.ASK, now == Standing.OUTDATED ? spread() : shortened(pause(now)));
        }
        return this;
    }

    private Standing standing() {
        return connected(dials.table()).stream()
                .map(this::standing)
                .max(Comparator.naturalOrder())
                .orElse(Standing.UNANNOUNCED);
    }

    private Standing standing(ServedIdentity identity) {
        Optional<SshVersion> own = lists.getOrDefault(identity.key(), NONE)
                .version()
                .map(version -> new SshVersion(version.digest(), version.index()));
        return identity.catalog()
                .ssh()
                .map(announced -> own.filter(known -> known.includes(announced)).isPresent()
                        ? Standing.CURRENT
                        : Standing.OUTDATED)
                .orElse(Standing.UNANNOUNCED);
    }

    private Duration pause(Standing standing) {
        return standing == Standing.CURRENT
                ? REVIEW
                : Duration.ofSeconds(lists.values().stream()
                        .mapToLong(list -> Math.max(MIN_PAUSE_SECONDS, list.refreshSeconds()))
                        .reduce(MAX_PAUSE_SECONDS, Math::min));
    }

    /** All devices hear of a change, and the lists of a large network are long. */
    private Duration spread() {
        long millis = pause(Standing.OUTDATED).minus(PAUSE_OF_SMALL_NETWORK).toMillis();
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(Math.max(1, millis)));
    }

    /** Devices that have started together must not keep asking together. */
    private static Duration shortened(Duration pause) {
        return pause.multipliedBy(ThreadLocalRandom.current().nextInt(75, 101)).dividedBy(100);
    }

    private static List<ServedIdentity> connected(DialTable table) {
        return table.identities().stream()
                .filter(identity -> identity.catalog().problem().isEmpty())
                .toList();
    }

    private static List<?> subject(DialTable table) {
        return connected(table).stream()
                .map(identity -> List.of(
                        identity.key(),
                        table.owners().areSeveral() ? table.networks().version() : 0,
                        table.owners().awaited(),
                        table.owners().aliased(),
                        identity.catalog().services().stream()
                                .filter(Service::isSsh)
                                .toList()))
                .toList();
    }

    private static List<Optional<SshVersion>> announced(DialTable table) {
        return connected(table).stream()
                .map(identity -> identity.catalog().ssh())
                .toList();
    }

    private Behavior<Command> ask() {
        if (asking) {
            return this;
        }
        asking = true;
        DialTable table = dials.table();
        askedFor = subject(table);
        askedAfter = announced(table);
        Map<String, SshMachines> now = new ConcurrentSkipListMap<>(lists);
        now.keySet()
                .retainAll(table.identities().stream().map(ServedIdentity::key).toList());
        Set<String> problems = new ConcurrentSkipListSet<>();
        CompletableFuture<Void> all = CompletableFuture.allOf(connected(table).stream()
                .map(identity -> identity.overlay()
                        .call("ssh", Optional.empty())
                        .thenCompose(list -> {
                            // A controller without the route sends nothing, and wants no report.
                            if (list.isMissingNode()) {
                                now.put(identity.key(), NONE);
                                return CompletableFuture.completedStage(list);
                            }
                            SshMachines machines = Bodies.read(list, SshMachines.class);
                            now.put(identity.key(), machines);
                            return report(identity.overlay(), machines.host()).exceptionally(failure -> {
                                problems.add("clients" + table.owners().in(identity.key())
                                        + " lack this machine's SSH host key: "
                                        + identity.overlay().reason(failure));
                                return list;
                            });
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
        getContext()
                .pipeToSelf(
                        all.handleAsync((_, failure) -> deliver(now, problems) && failure == null, blocking),
                        (complete, _) -> new Answered(now, Boolean.TRUE.equals(complete)));
        return this;
    }

    private CompletionStage<JsonNode> report(Overlay identity, Optional<SshMachines.Host> known) {
        Optional<SshMachines.Host> own =
                server.map(allowed -> new SshMachines.Host(allowed.hostKey().toString(), List.copyOf(allowed.users())));
        SshMachines.HostReport report =
                new SshMachines.HostReport(own.map(SshMachines.Host::key), own.map(SshMachines.Host::users));
        return own.equals(known)
                ? CompletableFuture.completedStage(MissingNode.getInstance())
                : identity.call("ssh/host", Optional.of(Bodies.json(report)));
    }

    /** Returns whether all is well. Blocks. */
    private boolean deliver(Map<String, SshMachines> now, Set<String> problems) {
        try {
            if (!now.isEmpty()) {
                DialTable table = dials.table();
                Owners owners = table.owners();
                client.follow(
                        now.keySet().stream()
                                .sorted(Comparator.comparing(
                                        key -> owners.networks().indexOf(owners.networkOf(key))))
                                .flatMap(key -> now.getOrDefault(key, NONE).machines().stream()
                                        .flatMap(row -> SshMachine.read(row).stream())
                                        .flatMap(machine -> machine.within(table, key).stream()))
                                .toList(),
                        table);
            }
        } catch (IOException | RuntimeException e) {
            problems.add("ssh cannot reach the SSH services: " + Explanation.of(e));
        }
        client.report(problems.stream().findFirst());
        return problems.isEmpty();
    }

    private Behavior<Command> onAnswered(Answered answered) {
        asking = false;
        lists = answered.lists();
        failed = !answered.complete();
        if (!failed) {
            retries.reset();
        }
        planned = standing();
        // A list that lacks what was announced before the request is from a controller that lags.
        boolean overtaken =
                planned == Standing.OUTDATED && !announced(dials.table()).equals(askedAfter);
        timers.startSingleTimer(
                Signal.ASK, failed ? shortened(retries.next()) : overtaken ? spread() : shortened(pause(planned)));
        return onChanged();
    }
}
