package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.history.use.NetworkDestinations;
import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.bodies.FirstNames;
import io.zitipekko.bodies.RecordedUseBody;
import io.zitipekko.bodies.destination.Destination;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.roaringbitmap.RoaringBitmap;

/** Replays the recorded destinations of the subnets, wildcards and port ranges that a plan narrows. */
record RecordedUseCheck(ModelView before, ModelView after) {
    /** Each takes a query at all controllers. The report still has the losses of the others. */
    private static final int MAX_SERVICES = 10;

    private static final int MAX_LISTED = 20;
    private static final int NAMES = 5;
    private static final Duration WHOLE_HISTORY = Duration.ofDays(3650);

    CompletionStage<List<RecordedUseBody>> run(UseHistory history, Executor executor) {
        List<Service> narrowed = before.all(Services.TYPE).stream()
                .filter(service -> ServiceTargets.isChosenByClients(before, service) && hasChanged(service))
                .sorted(Comparator.comparing(Service::name))
                .limit(MAX_SERVICES)
                .toList();
        CompletionStage<List<RecordedUseBody>> all = CompletableFuture.completedStage(List.of());
        if (narrowed.isEmpty()) {
            return all;
        }
        AccessMatrix.Numbers numbers = new AccessMatrix.Numbers(before, after);
        Ways was = new Ways(new AccessMatrix(before, numbers));
        Ways will = new Ways(new AccessMatrix(after, numbers));
        for (Service service : narrowed) {
            all = all.thenCompose(done -> DestinationHistory.read(history, service, WHOLE_HISTORY)
                    .thenApplyAsync(
                            recorded -> Stream.concat(done.stream(), Stream.of(check(service, recorded, was, will)))
                                    .toList(),
                            executor));
        }
        return all;
    }

    private boolean hasChanged(Service service) {
        return after.get(Services.TYPE, service.id())
                .filter(next -> ServiceTargets.of(before, service, Optional.empty())
                                .equals(ServiceTargets.of(after, next, Optional.empty()))
                        && Ways.intercepts(before, service).equals(Ways.intercepts(after, next))
                        && after.policies()
                                .withoutGrants()
                                .identities(service.id(), PolicyType.DIAL)
                                .containsAll(
                                        before.policies().withoutGrants().identities(service.id(), PolicyType.DIAL)))
                .isEmpty();
    }

    private RecordedUseBody check(Service service, DestinationHistory recorded, Ways was, Ways will) {
        int number = was.number(service);
        Predicate<String> counts = user -> was.allowedWithGrants(user).contains(number);
        // A grant ends, so it does not make up for the loss of a policy.
        Function<String, RoaringBitmap> kept =
                user -> was.allowed(user).contains(number) ? will.allowed(user) : will.allowedWithGrants(user);
        List<RecordedUseBody.Refused> refused = new ArrayList<>();
        long connections = 0;
        int destinations = 0;
        int refusedCount = 0;
        for (NetworkDestinations.Used used : recorded.destinations().used()) {
            List<RoaringBitmap> ways = was.typed(service, used.destination()).stream()
                    .map(typed -> will.services(typed, used.destination()))
                    .toList();
            List<String> users = used.users().keySet().stream().filter(counts).toList();
            if (ways.isEmpty() || users.isEmpty()) {
                continue;
            }
            destinations++;
            connections += connections(used, users);
            List<String> losers = users.stream()
                    .filter(user ->
                            !ways.stream().allMatch(services -> RoaringBitmap.intersects(services, kept.apply(user))))
                    .toList();
            if (!losers.isEmpty() && refusedCount++ < MAX_LISTED) {
                List<String> names = losers.stream()
                        .flatMap(user -> was.subject(user).stream())
                        .map(Subject::name)
                        .sorted()
                        .limit(NAMES)
                        .toList();
                refused.add(new RecordedUseBody.Refused(
                        used.destination().toString(),
                        new FirstNames(losers.size(), names),
                        connections(used, losers)));
            }
        }
        BiPredicate<String, Destination> loses = (user, destination) -> counts.test(user)
                && was.typed(service, destination).stream()
                        .anyMatch(typed ->
                                !RoaringBitmap.intersects(will.services(typed, destination), kept.apply(user)));
        Stream<String> lostZones = Ways.intercepts(before, service).stream()
                .filter(zone -> ZoneLookups.isZone(zone)
                        && was.answering(zone.addresses()).contains(number))
                .filter(zone -> {
                    RoaringBitmap answering = will.answering(zone.addresses());
                    return recorded.destinations().used().stream()
                            .flatMap(used -> used.users().keySet().stream())
                            .anyMatch(user ->
                                    counts.test(user) && !RoaringBitmap.intersects(answering, kept.apply(user)));
                })
                .map(zone -> zone.address() + ": its aliases and SRV records no longer resolve for some of its users."
                        + " A service for udp:" + zone.address() + ":1 keeps them");
        List<String> changing = Stream.concat(
                        lostZones,
                        ChangingPorts.of(recorded.destinations().used()).values().stream()
                                .flatMap(machine -> pinned(machine, loses)))
                .limit(MAX_LISTED)
                .toList();
        List<String> gaps =
                new ArrayList<>(recorded.gaps(Subject.all(before).filter(subject -> counts.test(subject.id()))));
        long uncounted = recorded.destinations().used().stream()
                        .flatMap(used -> used.users().values().stream())
                        .mapToLong(Long::longValue)
                        .sum()
                - connections;
        if (uncounted > 0) {
            gaps.add(String.format(
                    Locale.ROOT,
                    "Not counted: %,d %s of users or to destinations that no longer fit this service.",
                    uncounted,
                    uncounted == 1 ? "connection" : "connections"));
        }
        return new RecordedUseBody(
                service.name(), recorded.period(), connections, destinations, refusedCount, refused, changing, gaps);
    }

    /** A range of any size may be the one that the server was given. Single ports are right only if it has fixed ones. */
    private static Stream<String> pinned(ChangingPorts machine, BiPredicate<String, Destination> loses) {
        Predicate<NetworkDestinations.Used> alone = used -> {
            Destination at = used.destination();
            return used.users().keySet().stream()
                    .anyMatch(user -> !loses.test(user, at)
                            && IntStream.of(at.port() - 1, at.port() + 1)
                                    .allMatch(
                                            port -> loses.test(user, new Destination(at.protocol(), at.host(), port))));
        };
        String advice = ", but only single ones stay open: allow their range, unless the server has fixed ports";
        if (machine.later().stream().anyMatch(alone)) {
            return Stream.of(machine.host() + ": the ports of " + machine.words() + " change" + advice);
        }
        return machine.scattered().stream().anyMatch(alone)
                ? Stream.of(machine.host() + ": the ports " + ChangingPorts.span(machine.scattered())
                        + " seem to change" + advice)
                : Stream.empty();
    }

    private static long connections(NetworkDestinations.Used used, List<String> users) {
        return users.stream()
                .mapToLong(user -> used.users().getOrDefault(user, 0L))
                .sum();
    }
}
