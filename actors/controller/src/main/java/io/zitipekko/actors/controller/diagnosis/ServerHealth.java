package io.zitipekko.actors.controller.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.event.fabric.TerminatorEvent;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.text.RefusalCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What speaks against the servers behind the hosts of a service. The controller sees only whether a dial is accepted, so it
 * asks the hosts what has followed. Thread-safe.
 */
final class ServerHealth {
    /** Limit on the hosts that one round asks. */
    private static final int MAX_ASKED = 256;

    private static final Duration FRESH = Duration.ofSeconds(15);

    /** A busy host may miss a question, which looks like an answer without a problem. */
    private static final Duration DOUBT = Duration.ofSeconds(40);

    private final FabricDirectory fabric;
    private final LiveIdentities identities;
    private final DialResults dials;
    private final InstantSource clock;

    /**
     * @param text empty if the host knows of no problem
     * @param failed whether the terminator had that precedence, or there was none
     */
    private record Report(String text, boolean failed, Instant at) {}

    /** By the id of a server's first terminator, or that of a service without one. */
    private final Map<EntityId, Report> reports = new ConcurrentHashMap<>();

    /**
     * @param watched whether it must have a report all the time
     * @param urgency of the others, the latest is asked first
     */
    private record Suspect(
            EntityId id,
            boolean failed,
            boolean watched,
            Instant urgency,
            Supplier<CompletionStage<String>> question) {}

    private record Round(Instant began, CompletableFuture<Void> answers) {}

    /** The last round of each kind, by whether hosts may connect to their servers. Guarded by this. */
    private final Map<Boolean, Round> rounds = new HashMap<>();

    /** Whether a terminator has failed, and no round has asked for the reason yet. */
    private volatile boolean overdue;

    ServerHealth(FabricDirectory fabric, LiveIdentities identities, DialResults dials, InstantSource clock) {
        this.fabric = fabric;
        this.identities = identities;
        this.dials = dials;
        this.clock = clock;
    }

    void on(TerminatorEvent event) {
        if (event.terminator().precedence() == Precedence.FAILED) {
            overdue = true;
        } else {
            reports.remove(event.terminator().serviceId());
        }
    }

    /** The usable terminators by the server that they lead to. A host has one at each of its routers. */
    static List<List<Terminator>> servers(ModelView view, FabricDirectory fabric, Service service) {
        return List.copyOf(fabric.terminators(service.id()).stream()
                .map(TerminatorStatus::terminator)
                .filter(each -> fabric.refusal(each).isEmpty()
                        && fabric.router(each.routerId()).isPresent()
                        && fabric.silentSince(each).isEmpty())
                .sorted(Comparator.comparing(each -> each.id().value()))
                .collect(Collectors.groupingBy(
                        each -> each.hostId() == null || DialTarget.hasSeveralServers(view, service)
                                ? each.id()
                                : each.hostId(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    /** For pages that refresh themselves, and for scrapes: they need not wait, and show the answers the next time. Never fails. */
    synchronized CompletionStage<Void> askNowAndThen(ModelView view, boolean mayConnect) {
        Round last = rounds.get(mayConnect);
        return last == null || overdue || last.began().isBefore(clock.instant().minus(FRESH))
                ? ask(view, mayConnect)
                : last.answers();
    }

    /** Asks the hosts that have checks of their own or have marked themselves as failed, those that do not bind, and those that were dialed last. Never fails. */
    synchronized CompletionStage<Void> ask(ModelView view, boolean mayConnect) {
        Round last = rounds.get(mayConnect);
        if (last != null && !last.answers().isDone()) {
            return last.answers();
        }
        overdue = false;
        List<Suspect> suspects = view.all(Services.TYPE).stream()
                .flatMap(service -> suspects(view, service, mayConnect))
                .toList();
        reports.keySet().retainAll(suspects.stream().map(Suspect::id).collect(Collectors.toSet()));
        // The watched ones take turns, so that each has a reason even if there are more than a round asks.
        Map<EntityId, Report> known = Map.copyOf(reports);
        Comparator<Suspect> order = Comparator.comparing((Suspect each) -> !each.watched())
                .thenComparing(each -> Optional.ofNullable(known.get(each.id()))
                        .filter(report -> each.watched() && each.failed() == report.failed())
                        .map(Report::at)
                        .orElse(Instant.MIN))
                .thenComparing(Suspect::urgency, Comparator.reverseOrder());
        List<Suspect> sorted = suspects.stream().sorted(order).toList();
        sorted.stream().skip(MAX_ASKED).filter(each -> !each.watched()).forEach(each -> reports.remove(each.id()));
        CompletableFuture<Void> round = CompletableFuture.allOf(sorted.stream()
                .limit(MAX_ASKED)
                .map(each -> each.question()
                        .get()
                        .thenAccept(text -> note(each, text))
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
        rounds.put(mayConnect, new Round(clock.instant(), round));
        return round;
    }

    private Stream<Suspect> suspects(ModelView view, Service service, boolean mayConnect) {
        List<List<Terminator>> servers = servers(view, fabric, service);
        if (servers.isEmpty()) {
            HostLimits limits = new HostLimits(view, fabric, identities);
            return Stream.of(new Suspect(
                            service.id(),
                            true,
                            true,
                            Instant.MIN,
                            () -> limits.against(service)
                                    .thenApply(refusals -> refusals.stream()
                                            .findFirst()
                                            .map(first -> Names.quoted(first.host()) + " refuses: " + first.reason())
                                            .orElse(""))))
                    .filter(_ -> limits.canAsk(service));
        }
        return servers.stream()
                .flatMap(server -> (isWatched(view, server)
                                ? Optional.of(Instant.MAX)
                                : succeeded(server).filter(_ -> !ServiceTargets.isChosenByClients(view, service)))
                                .map(since -> new Suspect(
                                        server.getFirst().id(),
                                        hasFailed(server),
                                        isWatched(view, server),
                                        since,
                                        () -> (mayConnect
                                                        ? LimitSteps.askHost(view, fabric, server.getFirst(), "")
                                                        : LimitSteps.knownFault(view, fabric, server.getFirst()))
                                                .thenApply(reason ->
                                                        RefusalCode.NEVER_RESPONDED.isIn(reason) ? "" : reason)))
                                .stream());
    }

    private void note(Suspect suspect, String text) {
        Instant now = clock.instant();
        reports.merge(suspect.id(), new Report(text, suspect.failed(), now), (former, next) -> {
            boolean doubtful = text.isEmpty()
                    && !former.text().isEmpty()
                    && former.failed() == next.failed()
                    && (former.failed() || RefusalCode.CHECK_FAILS.isIn(former.text()))
                    && former.at().isAfter(now.minus(DOUBT));
            return doubtful ? former : next;
        });
    }

    static boolean hasFailed(List<Terminator> server) {
        return server.getFirst().precedence() == Precedence.FAILED;
    }

    private boolean isWatched(ModelView view, List<Terminator> server) {
        return hasFailed(server) || reportsChecks(view, server);
    }

    /** A host with several servers does not tell which of them it means, so their precedences must do. */
    private boolean reportsChecks(ModelView view, List<Terminator> server) {
        Terminator first = server.getFirst();
        return hasOwnChecks(view, first)
                && canTell(view, first)
                && hostConfig(view, first)
                        .filter(config -> config.path("terminators").size() <= 1)
                        .isPresent();
    }

    /** By the results of its checks, if its host tells them. A check's actions may never mark it, or never take the mark away. */
    boolean isDown(ModelView view, List<Terminator> server) {
        return Optional.ofNullable(reports.get(server.getFirst().id()))
                .filter(report -> report.failed() == hasFailed(server) && reportsChecks(view, server))
                .map(report -> RefusalCode.CHECK_FAILS.isIn(report.text()))
                .orElseGet(() -> hasFailed(server));
    }

    private Optional<Instant> succeeded(List<Terminator> server) {
        return dials.last(server).filter(last -> last.failures() == 0).map(DialResults.Last::time);
    }

    private Optional<String> reported(EntityId id, boolean failed) {
        return Optional.ofNullable(reports.get(id))
                .filter(report -> report.failed() == failed)
                .map(Report::text)
                .filter(text -> !text.isEmpty());
    }

    /** Why a machine that should host this service without a terminator does not, if its limits are the cause. */
    Optional<String> refusal(Service service) {
        return reported(service.id(), true);
    }

    Availability availability(ModelView view, Service service) {
        List<List<Terminator>> servers = servers(view, fabric, service);
        if (servers.isEmpty()) {
            return refusal(service).isPresent() ? Availability.BLOCKED : Availability.DOWN;
        }
        if (!servers.stream().allMatch(server -> isDown(view, server))) {
            return problem(view, service).isPresent() ? Availability.FAILING : Availability.ONLINE;
        }
        // An administrator can give a working host that precedence too.
        return servers.stream().allMatch(server -> told(view, server).isPresent())
                ? Availability.SERVER_DOWN
                : Availability.FAILING;
    }

    Optional<String> problem(ModelView view, Service service) {
        List<List<Terminator>> servers = servers(view, fabric, service);
        // A host with several servers does not tell which of them it means, so its word counts for only one.
        Set<Optional<IdentityId>> counted = new HashSet<>();
        List<List<Terminator>> failing = servers.stream()
                .sorted(Comparator.comparing(server -> failure(server).isEmpty()))
                .filter(server -> problem(view, server).isPresent())
                .filter(server ->
                        counted.add(Optional.ofNullable(server.getFirst().hostId()))
                                || failure(server).isPresent())
                .filter(server -> isDown(view, server)
                        || !dials.hasSucceeded(server)
                        || !ServiceTargets.isChosenByClients(view, service))
                .toList();
        return failing.stream()
                .findFirst()
                .flatMap(first -> problem(view, first)
                        .map(reason -> servers.size() == 1
                                ? "has a host, but " + reason
                                : "fails at " + failing.size() + " of " + servers.size() + " hosts. At "
                                        + Names.quoted(Names.hostName(view, first.getFirst())) + ", " + reason));
    }

    /** A failing check is newer than the last dial, and names the target. */
    private Optional<String> problem(ModelView view, List<Terminator> server) {
        return isDown(view, server)
                ? told(view, server).or(() -> failure(server))
                : failure(server).or(() -> told(view, server));
    }

    /** OpenZiti's hosts tell of a failing check only by their precedence. */
    private Optional<String> told(ModelView view, List<Terminator> server) {
        Terminator first = server.getFirst();
        return reported(first.id(), hasFailed(server))
                .or(() -> Optional.of(RefusalCode.CHECK_FAILS.phrase())
                        .filter(_ -> hasFailed(server) && !canTell(view, first) && hasOwnChecks(view, first)));
    }

    private boolean canTell(ModelView view, Terminator terminator) {
        return LimitSteps.answeringHost(view, terminator).isPresent()
                && fabric.router(terminator.routerId())
                        .filter(RouterStatus::isOurs)
                        .isPresent();
    }

    private static Optional<JsonNode> hostConfig(ModelView view, Terminator terminator) {
        return view.get(Services.TYPE, terminator.serviceId())
                .flatMap(service -> ServiceTargets.hostConfig(view, service, Optional.empty()));
    }

    private static boolean hasOwnChecks(ModelView view, Terminator terminator) {
        return hostConfig(view, terminator)
                .filter(config -> Stream.of("portChecks", "httpChecks")
                        .flatMap(kind -> config.findValues(kind).stream())
                        .anyMatch(checks -> !checks.isEmpty()))
                .isPresent();
    }

    private Optional<String> failure(List<Terminator> server) {
        return dials.last(server)
                .filter(last -> last.failures() > 0)
                .map(last -> "its last " + (last.failures() == 1 ? "dial" : last.failures() + " dials") + " failed: "
                        + last.reason());
    }
}
