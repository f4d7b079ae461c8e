package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.event.CommitEvent;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.FollowerCopy;
import io.zitipekko.actors.controller.event.fabric.UsageCopy;
import io.zitipekko.actors.controller.history.Custody;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.RecordedDestinations;
import io.zitipekko.actors.controller.history.RecordedUse;
import io.zitipekko.actors.controller.history.Timeline;
import io.zitipekko.actors.controller.history.store.HistoryWriter.Also;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AccessRequest.Status;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.xgress.CircuitId;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The history of a controller that records one. A publisher only puts its event into the {@link Backlog}. One thread
 * commits that half a second later, and two others answer queries. No failure of the file reaches the controller.
 */
public final class RecordedHistory implements History, Custody {
    private static final Duration COMMIT_AFTER = Duration.ofMillis(500);
    private static final Duration REMOVE_OLD_EVERY = Duration.ofMinutes(1);
    private static final Duration LOOK_AT_DISK_EVERY = Duration.ofSeconds(5);
    static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);
    private static final int READERS = 2;
    private static final int WAITING_QUERIES = 64;

    private final Supplier<ModelView> model;
    private final InstantSource clock;
    private final Duration longestQuery;
    private final Supplier<Duration> period;
    private final Backlog backlog;
    private final HistoryWriter writer;
    private final ScheduledThreadPoolExecutor writing =
            new ScheduledThreadPoolExecutor(1, threads("ziti-history"), new ThreadPoolExecutor.DiscardPolicy());
    private final ThreadPoolExecutor reading = new ThreadPoolExecutor(
            READERS,
            READERS,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(WAITING_QUERIES),
            threads("ziti-history-query"));
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile EventBus.Subscription subscription = () -> {};
    private volatile Model.@Nullable Commit applied;

    private RecordedHistory(
            HistorySettings settings,
            Supplier<ModelView> model,
            InstantSource clock,
            HistoryWriter.FreeSpace disk,
            Duration longestQuery) {
        this.longestQuery = longestQuery;
        this.period = () -> settings.period(model.get());
        this.model = model;
        this.clock = clock;
        this.backlog = new Backlog(clock);
        this.writer = new HistoryWriter(settings, period, clock, disk);
        writing.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        reading.allowCoreThreadTimeOut(true);
    }

    /** Returns at once, and records all later events. */
    public static RecordedHistory start(
            HistorySettings settings, EventBus events, Supplier<ModelView> model, InstantSource clock) {
        return start(
                settings,
                events,
                model,
                clock,
                folder -> Files.getFileStore(folder).getUsableSpace(),
                QUERY_TIMEOUT);
    }

    static RecordedHistory start(
            HistorySettings settings,
            EventBus events,
            Supplier<ModelView> model,
            InstantSource clock,
            HistoryWriter.FreeSpace disk,
            Duration longestQuery) {
        RecordedHistory history = new RecordedHistory(settings, model, clock, disk, longestQuery);
        history.removeOld();
        var unused = history.writing.scheduleWithFixedDelay(
                history::removeOld, REMOVE_OLD_EVERY.toMillis(), REMOVE_OLD_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        unused = history.writing.scheduleWithFixedDelay(
                history::lookAtDisk,
                LOOK_AT_DISK_EVERY.toMillis(),
                LOOK_AT_DISK_EVERY.toMillis(),
                TimeUnit.MILLISECONDS);
        history.subscription = events.subscribe(history::offer);
        return history;
    }

    /** @param open all circuits that this controller knows, for finding the connections whose end it has missed */
    public void watch(Supplier<Set<CircuitId>> open) {
        writer.watch(open);
    }

    void removeOld() {
        writing.execute(() -> commit(Also.REMOVE_OLD));
    }

    private static ThreadFactory threads(String name) {
        return work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    private void offer(Event published) {
        if (published instanceof CommitEvent next) {
            applied = next.commit();
            return;
        }
        Event event = published instanceof UsageCopy copy ? copy.usage() : FollowerCopy.unwrap(published);
        String account = Entry.accountOf(event);
        if (account == null) {
            return;
        }
        Model.Commit commit = Entry.entityOf(event) == null ? null : applied;
        boolean follows = published instanceof FollowerCopy
                || event instanceof EntityChangeEvent change && !change.origin().leads();
        if (follows && commit == null) {
            return;
        }
        ModelView view = commit == null ? model.get() : commit.after();
        if (backlog.offer(new Entry(clock.instant(), account, event, view, commit))) {
            var _ = writing.schedule(this::commitWaiting, COMMIT_AFTER.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** A controller without events must also know that it could not record them. */
    private void lookAtDisk() {
        if (writer.hasRoom() == writer.status().problem().isPresent()) {
            commit(Also.NOTHING);
        }
    }

    private void commitWaiting() {
        if (backlog.waitingSince().isPresent()) {
            commit(Also.NOTHING);
        }
    }

    private void commit(Also also) {
        if (!closed.isDone() && writer.commit(backlog.take(), also)) {
            writing.execute(() -> commit(also));
        }
    }

    /** Has all events that were published before it, or else a gap for those that a slow disk holds up. */
    @Override
    public CompletionStage<HistoryPage> query(HistoryQuery query) {
        return read((unwritten, isLate) -> HistoryReader.answer(writer.path(), query, unwritten, isLate));
    }

    @Override
    public CompletionStage<RecordedUse> use(List<String> services) {
        return read((unwritten, isLate) ->
                Uses.read(writer.path(), services, unwritten, clock.instant(), period.get(), isLate));
    }

    @Override
    public CompletionStage<Timeline> timeline(Timeline.Query query) {
        return read((unwritten, isLate) ->
                Timelines.read(writer.path(), query, unwritten, clock.instant(), period.get(), isLate));
    }

    @Override
    public CompletionStage<RecordedDestinations> destinations(RecordedDestinations.Query query) {
        return read((_, isLate) -> DestinationUses.read(writer.path(), query, clock.instant(), isLate));
    }

    private interface Reading<T> {
        T of(List<Gap> unwritten, BooleanSupplier isLate) throws SQLException, IOException;
    }

    private <T> CompletionStage<T> read(Reading<T> query) {
        long deadline = System.nanoTime() + longestQuery.toNanos();
        CompletableFuture<T> page = new CompletableFuture<>();
        Instant now = clock.instant();
        Instant waiting = backlog.waitingSince().orElse(now);
        try {
            reading.execute(() -> {
                try {
                    page.complete(answer(query, new Gap(waiting, now, Cause.OVERLOAD, Named.NONE, 0), deadline));
                } catch (SQLException | IOException | RuntimeException | LinkageError e) {
                    page.completeExceptionally(new Unavailable(unreadable(e)));
                }
            });
        } catch (RejectedExecutionException _) {
            page.completeExceptionally(new Unavailable(
                    reading.isShutdown() ? "it is stopping" : "too many queries of its history wait; try again"));
        }
        return page;
    }

    private <T> T answer(Reading<T> query, Gap ifHeldUp, long deadline) throws SQLException, IOException {
        boolean isCommitted = CompletableFuture.supplyAsync(
                        () -> {
                            commitWaiting();
                            return true;
                        },
                        writing)
                .completeOnTimeout(false, (deadline - System.nanoTime()) / 2, TimeUnit.NANOSECONDS)
                .join();
        List<Gap> unwritten = new ArrayList<>(writer.unwritten());
        if (!isCommitted) {
            unwritten.add(ifHeldUp);
        }
        return query.of(unwritten, () -> System.nanoTime() - deadline > 0);
    }

    private String unreadable(Throwable failure) {
        if (failure instanceof SQLException sql && Sql.isInterrupt(sql)) {
            return "the query of its history took more than " + longestQuery.toSeconds() + " s; ask for a shorter time";
        }
        return "its history cannot be read: " + writer.status().problem().orElse(Explanation.of(failure));
    }

    @Override
    public CompletionStage<Void> take(Parcel parcel) {
        return write(copies -> copies.take(parcel)).thenApply(_ -> null);
    }

    @Override
    public CompletionStage<Void> release(Parcel parcel) {
        return write(copies -> copies.release(parcel)).thenApply(_ -> null);
    }

    @Override
    public CompletionStage<Parcel> gaps() {
        return write(Copies::gaps);
    }

    @Override
    public CompletionStage<Long> copiedUpTo(String controller) {
        return write(copies -> copies.upTo(controller));
    }

    @Override
    public CompletionStage<Void> markCopied(String controller, long position) {
        return write(copies -> copies.mark(controller, position)).thenApply(_ -> null);
    }

    /** After the entries that wait, so that a copy finds this controller's own record of its event. */
    private <T> CompletionStage<T> write(Copies.Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        writing.execute(() -> {
            commitWaiting();
            try {
                if (!closed.isDone()) {
                    result.complete(writer.commit(work));
                }
            } catch (SQLException | IOException | RuntimeException | LinkageError e) {
                result.completeExceptionally(new Unavailable("its history cannot be written: " + Explanation.of(e)));
            }
        });
        // A history that is closed drops the task.
        return result.orTimeout(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public Optional<Status> status() {
        return Optional.of(writer.status());
    }

    /** Commits what waits, and closes the file. Idempotent. */
    public CompletionStage<Void> close() {
        subscription.close();
        reading.shutdown();
        writing.execute(() -> {
            if (!closed.isDone()) {
                writer.commit(backlog.take(), Also.STOP);
                writer.close();
                writing.shutdown();
                closed.complete(null);
            }
        });
        return closed;
    }
}
