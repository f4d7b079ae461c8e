package io.zitipekko.actors.controller.history.query;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.query.ConnectionParts.Part;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.work.BoundedWork;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history of the whole network, a page at a time. Each page asks all controllers anew, so nothing is kept between
 * pages, and any controller can serve the next one. It needs no leader. Thread-safe.
 */
public final class ClusterHistory {
    /** For one reply: longer than a controller's own limit for a query. Commands wait 15 s, enough for two in a row. */
    public static final Duration TIMEOUT = Duration.ofSeconds(6);

    static final int QUERIES_OF_ADMINISTRATORS = 4;
    static final int QUERIES_OF_USERS = 2;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final int RECORDS_FOR_NAMESAKES = 100;

    /** Half a message, so that the other parts of a page's connections fit in one. */
    private static final int PAGE_CHARACTERS = Shares.MAX_CHARACTERS / 2;

    /**
     * One page.
     *
     * @param records newest first. There may be fewer than the limit, or none, although more follow
     * @param next the cursor of the next page; empty at the end
     * @param namesakes other people whom the query's name may mean, and whose records are left out
     */
    public record Answer(
            List<HistoryRecord> records, OptionalLong next, List<Coverage> controllers, List<Named> namesakes) {}

    /**
     * What an answer lacks of one controller.
     *
     * @param problem why its records are missing; empty if it has replied
     * @param oldest from when on it has records; null if it has none, or has not replied
     */
    public record Coverage(
            String controller, String problem, @Nullable Instant oldest, List<HistoryPage.Gap> gaps) {}

    /**
     * The questions for one page. A controller that has failed one gets no other, so it costs the patience once.
     *
     * @param problems by controller
     */
    private record Round(List<ClusterMember> members, Map<String, String> problems) {
        List<ClusterMember> replying() {
            return members.stream()
                    .filter(member -> !problems.containsKey(member.id()))
                    .toList();
        }

        Round after(List<Share> replies) {
            Map<String, String> all = new HashMap<>(problems);
            replies.stream()
                    .filter(share -> !share.problem().isEmpty())
                    .forEach(share -> all.putIfAbsent(share.controller(), share.problem()));
            return new Round(members, all);
        }
    }

    private final ControllerCluster cluster;
    private final Shares shares;
    private final Function<HistoryQuery, Map<String, List<HistoryPage.Gap>>> removed;
    private final Supplier<List<CircuitStatus>> circuits;
    private final Semaphore ofAdministrators = new Semaphore(QUERIES_OF_ADMINISTRATORS);
    private final Semaphore ofUsers = new Semaphore(QUERIES_OF_USERS);
    private final Set<String> askingUsers = ConcurrentHashMap.newKeySet();

    /**
     * @param removed the gaps of the removed controllers, by controller
     * @param circuits the open circuits of all controllers
     */
    public ClusterHistory(
            Shares shares,
            ControllerCluster cluster,
            Function<HistoryQuery, Map<String, List<HistoryPage.Gap>>> removed,
            Supplier<List<CircuitStatus>> circuits) {
        this.circuits = circuits;
        this.shares = shares;
        this.cluster = cluster;
        this.removed = removed;
    }

    /**
     * A person with a name is one person: that with the id, or without an id the only one in the records. Fails with {@link
     * ModelException} if there are several, and with {@link BoundedWork.Overloaded}.
     */
    public CompletionStage<Answer> forAdministrator(HistoryQuery query) {
        return within(ofAdministrators, query);
    }

    /**
     * Like {@link #forAdministrator}, with places of its own. One user takes at most one of them.
     *
     * @param user the id of a person, or of an identity that has none
     */
    public CompletionStage<Answer> forUser(String user, HistoryQuery query) {
        return askingUsers.add(user)
                ? within(ofUsers, query).whenComplete((_, _) -> askingUsers.remove(user))
                : overloaded();
    }

    private CompletionStage<Answer> within(Semaphore places, HistoryQuery query) {
        return places.tryAcquire()
                ? CompletableFuture.completedStage(query)
                        .thenCompose(this::page)
                        .whenComplete((_, _) -> places.release())
                : overloaded();
    }

    private static CompletionStage<Answer> overloaded() {
        return CompletableFuture.failedStage(new BoundedWork.Overloaded("searching of the history"));
    }

    private CompletionStage<Answer> page(HistoryQuery query) {
        Round round = new Round(cluster.members(), Map.of());
        Named person = query.person();
        if (person == null || person.name().isEmpty()) {
            return page(round, query, List.of());
        }
        HistoryQuery byName = HistoryQueryBuilder.builder()
                .person(new Named("", person.name()))
                .limit(RECORDS_FOR_NAMESAKES)
                .build();
        return shares.of(round.replying(), byName).thenCompose(found -> {
            Namesakes namesakes = Namesakes.of(person, found);
            return page(
                    round.after(found),
                    HistoryQueryBuilder.builder(query).person(namesakes.meant()).build(),
                    namesakes.others());
        });
    }

    private CompletionStage<Answer> page(Round first, HistoryQuery query, List<Named> namesakes) {
        return shares.of(first.replying(), query).thenCompose(found -> {
            List<Part> all = Part.firstCopies(Part.of(found))
                    .sorted(Part.OLDEST_FIRST.reversed())
                    .toList();
            long end = end(found, all, query.limit());
            List<Part> page =
                    all.stream().filter(part -> part.position() >= end).toList();
            boolean more = page.size() < all.size()
                    || found.stream().anyMatch(share -> share.page().more());
            Round round = first.after(found);
            OptionalLong next = more ? OptionalLong.of(end) : OptionalLong.empty();
            // The last member of a cluster may have taken over another's parts, but a standalone controller has none.
            if (round.members().stream().allMatch(member -> member.address().isEmpty())) {
                return CompletableFuture.completedStage(new Answer(
                        page.stream().map(Part::record).toList(), next, coverage(round, found, query), namesakes));
            }
            Instant since = query.since();
            CompletionStage<List<Share>> known = otherParts(round, page, null);
            // Only its own controller knows whether a part without an end overlaps the period.
            CompletionStage<List<Share>> overlapping = since == null ? known : otherParts(round, page, since);
            return known.thenCombine(overlapping, (others, selected) -> {
                ConnectionParts connections = new ConnectionParts(
                        Stream.concat(page.stream(), Part.of(others)).toList(),
                        Stream.concat(page.stream(), Part.of(selected)),
                        circuits.get());
                return new Answer(
                        page.stream()
                                .flatMap(connections::whole)
                                .filter(record -> !hasEndedBefore(record, since))
                                .toList(),
                        next,
                        coverage(round.after(others).after(selected), found, query),
                        namesakes);
            });
        });
    }

    /** A controller that has missed the end selects a connection for too long. */
    private static boolean hasEndedBefore(HistoryRecord record, @Nullable Instant since) {
        Duration duration = record.duration();
        return since != null && duration != null && record.at().plus(duration).isBefore(since);
    }

    /**
     * The lowest position of the page. It is not below the last record of a controller that has more, because those would
     * be skipped. Two controllers' records at that position are both on the page, even beyond the limit.
     */
    private static long end(List<Share> found, List<Part> newestFirst, int limit) {
        int count = Math.min(
                limit, Share.fitting(newestFirst.stream().map(Part::record).toList(), PAGE_CHARACTERS));
        return found.stream()
                .map(Share::page)
                .filter(page -> page.more() && !page.records().isEmpty())
                .mapToLong(page -> page.records().getLast().position())
                .reduce(count == 0 ? 0 : newestFirst.get(count - 1).position(), Math::max);
    }

    /** A connection may have resumed days after its start, and a copy may be late. So other parts need not be on this page. */
    private CompletionStage<List<Share>> otherParts(Round round, List<Part> page, @Nullable Instant since) {
        List<String> connections = page.stream()
                .filter(part -> part.isOfConnection() || part.isOfEvent())
                .map(part -> part.record().sharedId())
                .distinct()
                .toList();
        return connections.isEmpty()
                ? CompletableFuture.completedStage(List.of())
                : shares.of(
                        round.replying(),
                        HistoryQueryBuilder.builder()
                                .connections(connections)
                                .since(since)
                                .build());
    }

    private List<Coverage> coverage(Round round, List<Share> found, HistoryQuery query) {
        Map<String, List<HistoryPage.Gap>> lost = removed.apply(query);
        return Stream.concat(
                        round.members().stream().map(ClusterMember::id),
                        lost.keySet().stream().sorted())
                .distinct()
                .map(id -> {
                    List<HistoryPage.Gap> withRemoval = lost.getOrDefault(id, List.of());
                    if (round.members().stream().noneMatch(member -> member.id().equals(id))) {
                        return new Coverage(id, "", null, withRemoval);
                    }
                    String problem = round.problems().getOrDefault(id, "");
                    HistoryPage page = found.stream()
                            .filter(share -> share.controller().equals(id))
                            .findAny()
                            .orElse(Share.missing(id, problem))
                            .page();
                    return new Coverage(
                            id,
                            problem,
                            page.oldest(),
                            Stream.concat(
                                            page.gaps().stream().filter(gap -> !isOfRestore(gap, withRemoval)),
                                            withRemoval.stream())
                                    .toList());
                })
                .toList();
    }

    /** A restored history takes the time since its backup for a stop. */
    private static boolean isOfRestore(HistoryPage.Gap gap, List<HistoryPage.Gap> ofModel) {
        return gap.cause() == HistoryPage.Cause.STOPPED
                && ofModel.stream()
                        .anyMatch(other -> other.cause() == HistoryPage.Cause.RESTORED
                                && gap.from().isBefore(other.to())
                                && gap.to().isAfter(other.from())
                                && gap.to().isBefore(other.to().plus(START_TIMEOUT)));
    }
}
