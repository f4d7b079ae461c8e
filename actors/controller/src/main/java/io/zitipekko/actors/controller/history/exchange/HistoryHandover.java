package io.zitipekko.actors.controller.history.exchange;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.Questions;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.history.Custody;
import io.zitipekko.actors.controller.history.Custody.Parcel;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryQueryBuilder;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.query.Shares;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the records of a controller that is about to be removed to another one, its heir. Thread-safe.
 *
 * <pre>
 *  asker ── Ask ──&gt; leaver ── Take ──&gt; heir      a page at a time
 *        &lt;─ Progress ─     &lt;─ Taken ──           then the leaver deletes that page
 * </pre>
 *
 * <p>A record is deleted only when the heir has it on its disk, and the heir adds none twice. So either may die half-way, and
 * the removal may never follow.
 */
public final class HistoryHandover {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryHandover.class);

    /** A longer handover goes on in the background, because clients of the API wait only some seconds. */
    private static final Duration TELL_AFTER = Duration.ofSeconds(4);

    /** For somebody who asks again by hand. */
    private static final Duration RESULT_WAITS = Duration.ofMinutes(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @WireName("Handover$Ask")
    record Ask(long number) implements ControllerMessage {}

    @WireName("Handover$Told")
    record Told(long number, Progress progress) implements ControllerMessage {}

    @WireName("Handover$Take")
    record Take(long number, Parcel parcel) implements ControllerMessage {}

    /** @param problem empty if the heir has stored the parcel */
    @WireName("Handover$Taken")
    record Taken(long number, String problem) implements ControllerMessage {}

    /**
     * @param records how many were handed over so far
     * @param problem why it has failed; empty if it has not
     */
    public record Progress(boolean done, long records, String problem) {}

    private final Optional<Custody> own;
    private final Shares shares;
    private final Model model;
    private final ControllerCluster cluster;
    private final InstantSource clock;
    private final Questions<Progress> leavers;
    private final Questions<String> heirs;
    private final AtomicLong handed = new AtomicLong();

    // Guarded by this.
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private Instant resultWaitsUntil = Instant.MIN;

    /** @param own empty if this controller's history is off */
    public HistoryHandover(
            Optional<Custody> own, Shares shares, Model model, ControllerCluster cluster, InstantSource clock) {
        this.own = own;
        this.shares = shares;
        this.model = model;
        this.cluster = cluster;
        this.clock = clock;
        this.leavers = new Questions<>(cluster);
        this.heirs = new Questions<>(cluster);
        cluster.receive(
                Ask.class,
                (from, ask) -> leave().thenAccept(progress -> cluster.tell(from, new Told(ask.number(), progress))));
        cluster.receive(Told.class, (from, told) -> leavers.replied(from, told.number(), told.progress()));
        cluster.receive(
                Take.class,
                (from, take) -> inherit(take.parcel())
                        .thenAccept(problem -> cluster.tell(from, new Taken(take.number(), problem))));
        cluster.receive(Taken.class, (from, taken) -> heirs.replied(from, taken.number(), taken.problem()));
    }

    /** What the removal of a member would lose now, for users. Empty if it can hand over, or if no history is kept here. */
    public String loss(ClusterMember member) {
        if (own.isEmpty()) {
            return "";
        }
        return member.connected()
                ? ""
                : "the connections and logins in its history, because it is unreachable. To keep them, start it first."
                        + " Changes, grants and requests stay";
    }

    /**
     * Begins a controller's handover, or waits some seconds for the one that runs. It is done at once for a controller that
     * cannot be asked: {@link #loss} tells of that. Never fails.
     */
    public CompletionStage<Progress> of(String controller) {
        boolean canBeAsked = cluster.members().size() > 1
                && cluster.members().stream().anyMatch(member -> member.id().equals(controller) && member.connected());
        if (!canBeAsked) {
            return CompletableFuture.completedStage(new Progress(true, 0, ""));
        }
        if (controller.equals(cluster.self())) {
            return leave();
        }
        // One that has only just died still counts as connected.
        return leavers.ask(controller, Ask::new, TELL_AFTER.multipliedBy(2), new Progress(false, 0, ""));
    }

    private CompletionStage<String> inherit(Parcel parcel) {
        return own.map(custody -> custody.take(parcel).handle((_, failure) -> problem(failure)))
                .orElse(CompletableFuture.completedStage("its history is off"));
    }

    private static String problem(@Nullable Throwable failure) {
        return failure == null ? "" : Explanation.of(Cause.of(failure));
    }

    private synchronized CompletionStage<Progress> leave() {
        if (own.isPresent() && running.isDone() && clock.instant().isAfter(resultWaitsUntil)) {
            handed.set(0);
            running = handOverToAny(own.get())
                    .thenCompose(this::note)
                    .thenRun(() -> keepResultUntil(clock.instant().plus(RESULT_WAITS)))
                    .toCompletableFuture();
        }
        return running.handle((_, failure) -> Optional.of(problem(failure)))
                .completeOnTimeout(Optional.empty(), TELL_AFTER.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(end -> {
                    end.ifPresent(_ -> keepResultUntil(Instant.MIN));
                    return new Progress(end.filter(String::isEmpty).isPresent(), handed.get(), end.orElse(""));
                });
    }

    private synchronized void keepResultUntil(Instant time) {
        resultWaitsUntil = time;
    }

    /** @return the time up to which the heirs have all records */
    private CompletionStage<Instant> handOverToAny(Custody custody) {
        CompletionStage<Instant> result =
                CompletableFuture.failedStage(new History.Unavailable("it reaches no other controller"));
        for (ClusterMember heir : cluster.members()) {
            if (heir.connected() && !heir.id().equals(cluster.self())) {
                result = result.exceptionallyCompose(
                        _ -> handOverGaps(custody, heir.id()).thenCompose(_ -> handOver(custody, heir.id(), Set.of())));
            }
        }
        return result;
    }

    /** This controller goes on recording, so it sweeps again until little is left. */
    private CompletionStage<Instant> handOver(Custody custody, String heir, Set<HistoryRecord.Kind> kinds) {
        Instant began = clock.instant();
        return new Sweep(shares::own, records -> move(custody, heir, Parcel.of(records)))
                .run(HistoryQueryBuilder.builder().kinds(kinds).build())
                .thenCompose(swept -> {
                    if (swept.pages() > 1) {
                        return handOver(custody, heir, HistoryRecord.Kind.LOCAL);
                    }
                    LOG.info("handed {} records of the history over to controller '{}'", handed.get(), heir);
                    return CompletableFuture.completedStage(began);
                });
    }

    private CompletionStage<Void> handOverGaps(Custody custody, String heir) {
        return custody.gaps()
                .thenCompose(parcel -> parcel.gaps().isEmpty()
                        ? CompletableFuture.completedStage(null)
                        : move(custody, heir, parcel).thenCompose(_ -> handOverGaps(custody, heir)));
    }

    private CompletionStage<Void> move(Custody custody, String heir, Parcel parcel) {
        return heirs.ask(heir, number -> new Take(number, parcel), TIMEOUT, "it did not reply in time")
                .thenCompose(problem -> {
                    if (!problem.isEmpty()) {
                        throw new History.Unavailable("controller '" + heir + "' cannot take it: " + problem);
                    }
                    handed.addAndGet(parcel.records().size());
                    return custody.release(parcel);
                });
    }

    private CompletionStage<Void> note(Instant at) {
        ModelView view = model.view();
        return view.get(Controllers.TYPE, new ControllerId(cluster.self()))
                .map(entry -> model.propose(
                                new Proposal(List.of(HistoryLosses.handedOver(entry, at)), Proposal.Author.CONTROLLER))
                        .<Void>thenApply(_ -> null)
                        // A new leader writes its entry too.
                        .exceptionallyCompose(failure -> ModelException.is(failure, ModelException.Kind.CONFLICT)
                                        && model.view().index() > view.index()
                                ? note(at)
                                : CompletableFuture.failedStage(failure)))
                .orElse(CompletableFuture.completedStage(null));
    }
}
