package io.zitipekko.actors.controller.history.query;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.query.ConnectionParts.Part;
import io.zitipekko.actors.controller.work.BoundedWork;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history of the whole network, a page at a time. Each page asks all controllers anew, so nothing is kept between
 * pages, and any controller can serve the next one. It needs no leader. Thread-safe.
 */
public final class ClusterHistory {
    /** For one reply: longer than a controller's own limit for a query. A page takes two in a row, and commands wait 15 s. */
    public static final Duration PATIENCE = Duration.ofSeconds(6);

    static final int QUERIES_OF_ADMINISTRATORS = 4;
    static final int QUERIES_OF_USERS = 2;

    /** Half a message, so that the other parts of a page's connections fit in one. */
    private static final int PAGE_CHARACTERS = Shares.MAX_CHARACTERS / 2;

    /**
     * One page.
     *
     * @param records newest first. There may be fewer than the limit, or none, although more follow
     * @param next the cursor of the next page; empty at the end
     */
    public record Answer(List<HistoryRecord> records, OptionalLong next, List<Coverage> controllers) {}

    /**
     * What an answer lacks of one controller.
     *
     * @param problem why its records are missing; empty if it has replied
     * @param oldest from when on it has records; null if it has none, or has not replied
     */
    public record Coverage(String controller, String problem, @Nullable Instant oldest, List<HistoryPage.Gap> gaps) {}

    private final ControllerCluster cluster;
    private final Shares shares;
    private final Semaphore ofAdministrators = new Semaphore(QUERIES_OF_ADMINISTRATORS);
    private final Semaphore ofUsers = new Semaphore(QUERIES_OF_USERS);
    private final Set<String> askingUsers = ConcurrentHashMap.newKeySet();

    /**
     * @param own the records of this controller
     * @param hasHistory whether the release of the controller with this id keeps a history
     */
    public ClusterHistory(
            History own,
            ControllerCluster cluster,
            Predicate<String> hasHistory,
            Duration patience,
            Executor executor) {
        this.cluster = cluster;
        this.shares = new Shares(own, cluster, hasHistory, patience, executor);
    }

    /** Fails only with {@link BoundedWork.Overloaded}. */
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
                ? within(ofUsers, query).whenComplete((answer, failure) -> askingUsers.remove(user))
                : overloaded();
    }

    private CompletionStage<Answer> within(Semaphore places, HistoryQuery query) {
        return places.tryAcquire()
                ? CompletableFuture.completedStage(query)
                        .thenCompose(this::page)
                        .whenComplete((answer, failure) -> places.release())
                : overloaded();
    }

    private static CompletionStage<Answer> overloaded() {
        return CompletableFuture.failedStage(new BoundedWork.Overloaded("searching of the history"));
    }

    private CompletionStage<Answer> page(HistoryQuery query) {
        List<ClusterMember> members = cluster.members();
        return shares.of(members, query).thenCompose(found -> {
            List<Part> all = Part.of(found).sorted(Part.OLDEST_FIRST.reversed()).toList();
            long end = end(found, all, query.limit());
            List<Part> page =
                    all.stream().filter(part -> part.position() >= end).toList();
            boolean more = page.size() < all.size()
                    || found.stream().anyMatch(share -> share.page().more());
            return otherParts(members, found, page).thenApply(others -> {
                ConnectionParts connections = new ConnectionParts(Stream.concat(page.stream(), Part.of(others)));
                return new Answer(
                        page.stream().flatMap(connections::whole).toList(),
                        more ? OptionalLong.of(end) : OptionalLong.empty(),
                        found.stream().map(share -> coverage(share, others)).toList());
            });
        });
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
                .mapToLong(page -> page.records().get(page.records().size() - 1).position())
                .reduce(count == 0 ? 0 : newestFirst.get(count - 1).position(), Math::max);
    }

    /** A connection may have resumed days after its start, so its other parts need not be on this page. */
    private CompletionStage<List<Share>> otherParts(List<ClusterMember> members, List<Share> found, List<Part> page) {
        List<String> connections = page.stream()
                .filter(Part::isOfConnection)
                .map(part -> part.record().connectionId())
                .distinct()
                .toList();
        List<ClusterMember> replying = members.stream()
                .filter(member -> problem(found, member.id()).isEmpty())
                .toList();
        return connections.isEmpty() || replying.size() < 2
                ? CompletableFuture.completedStage(List.of())
                : shares.of(
                        replying,
                        HistoryQueryBuilder.builder().connections(connections).build());
    }

    private static Coverage coverage(Share share, List<Share> others) {
        return new Coverage(
                share.controller(),
                share.problem().isEmpty() ? problem(others, share.controller()) : share.problem(),
                share.page().oldest(),
                share.page().gaps());
    }

    private static String problem(List<Share> shares, String controller) {
        return shares.stream()
                .filter(share -> share.controller().equals(controller))
                .map(Share::problem)
                .findAny()
                .orElse("");
    }
}
