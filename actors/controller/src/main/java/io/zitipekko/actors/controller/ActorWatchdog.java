package io.zitipekko.actors.controller;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices an actor that takes no messages any more, as in an endless loop or a deadlock. Supervision does not, because
 * nothing fails. The controller would look healthy, and would neither open circuits nor end those that lose their right.
 * Counts checks and not time, so that a suspended process is not suspected. For one thread at a time.
 */
final class ActorWatchdog {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    /** Two minutes, which is far more than the longest work of a part. */
    static final int MAX_MISSED_CHECKS = 24;

    private static final Logger LOG = LoggerFactory.getLogger(ActorWatchdog.class);
    private static final Duration NO_LIMIT = Duration.ofDays(1);
    private static final int FRAMES = 30;

    private static final class Part {
        private final ActorRef<?> actor;
        private CompletableFuture<?> answer = CompletableFuture.completedFuture(null);
        private int missedChecks;

        Part(ActorRef<?> actor) {
            this.actor = actor;
        }
    }

    private final List<Part> parts;
    private final CompletableFuture<String> stuck = new CompletableFuture<>();

    ActorWatchdog(Collection<? extends ActorRef<?>> actors) {
        this.parts = actors.stream().map(Part::new).toList();
    }

    /** Completes with the name of the first part that is stuck. */
    CompletionStage<String> stuck() {
        return stuck;
    }

    /** Call this every {@link #INTERVAL}. */
    void check() {
        for (Part part : parts) {
            if (part.answer.isDone()) {
                part.missedChecks = 0;
                // Pekko answers this message for each actor, when its turn in the mailbox has come.
                part.answer = Patterns.ask(Adapter.toClassic(part.actor), new Identify(""), NO_LIMIT)
                        .toCompletableFuture();
            } else if (++part.missedChecks == MAX_MISSED_CHECKS) {
                String name = part.actor.path().name();
                String threads = busyThreads();
                if (threads.isEmpty() && !stuck.isDone()) {
                    LOG.warn("watchdog: found no thread inside Pekko's ActorCell, so the thread dump is empty");
                }
                LOG.error(
                        "watchdog: actor '{}' unresponsive for {} s; the controller must restart. Please"
                                + " report this bug with the following thread dump:{}",
                        name,
                        INTERVAL.multipliedBy(MAX_MISSED_CHECKS).toSeconds(),
                        threads);
                stuck.complete(name);
            }
        }
    }

    /** The stacks of the threads that are inside an actor. */
    static String busyThreads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> Arrays.stream(thread.getValue())
                        .anyMatch(frame -> frame.getClassName().equals(ActorCell.class.getName())))
                .map(ActorWatchdog::describe)
                .collect(Collectors.joining());
    }

    private static String describe(Map.Entry<Thread, StackTraceElement[]> thread) {
        return Arrays.stream(thread.getValue())
                .limit(FRAMES)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining("", "\n  " + thread.getKey().getName(), ""));
    }
}
