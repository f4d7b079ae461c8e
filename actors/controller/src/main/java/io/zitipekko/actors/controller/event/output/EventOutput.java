package io.zitipekko.actors.controller.event.output;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.WaitingEvents;
import io.zitipekko.actors.controller.outbound.GuardedHttp;
import io.zitipekko.transport.dial.NameResolver;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes events as JSON lines, as one entry of the configuration requests. Publishers only put events into a bounded
 * queue. A thread of this output converts and writes them in order. Events that find no room or cannot be written are
 * dropped and counted. The count goes to the log and, as a line of type {@code events.dropped}, to the output.
 */
public final class EventOutput implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventOutput.class);
    private static final int QUEUED = 16 * 1024;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** Every controller of a cluster publishes these. Each has a file of its own, but they share a webhook's receiver. */
    private static final Set<String> SEEN_BY_ALL = Set.of("router", "link", "terminator", "sdk", "connect", "cluster");

    private final EventOutputSettings settings;
    private final Predicate<Event> own;
    private final EventJson json;
    private final EventLines lines;
    private final InstantSource clock;
    private final BlockingQueue<Event> queue;
    private final WaitingEvents waiting = new WaitingEvents();
    private final AtomicLong dropped = new AtomicLong();
    private final EventBus.Subscription subscription;
    private final Thread writer;
    private volatile boolean stopping;
    private volatile boolean closing;
    /** Cleared when writing works again. */
    private final LogOnce failure = new LogOnce();

    /**
     * Starts to receive and write events.
     *
     * @param nodeId id of this controller, the source of the events
     * @param dataDir where a webhook keeps its undelivered events
     * @param leads whether this controller leads, or knows no leader
     * @param approvals the URL of the approvers' page, if anybody can log in there
     * @throws IOException when the file cannot be opened
     */
    public static EventOutput start(
            EventOutputSettings settings,
            String nodeId,
            Path dataDir,
            EventBus events,
            InstantSource clock,
            BooleanSupplier leads,
            Supplier<Optional<String>> approvals)
            throws IOException {
        return switch (settings.target()) {
            case EventOutputSettings.Unusable unusable -> throw new IOException(unusable.reason());
            case EventOutputSettings.Receiver receiver -> {
                GuardedHttp http =
                        new GuardedHttp(receiver.guard(), NameResolver.SYSTEM, SystemRoots::trust, _ -> {}, 1);
                Webhook webhook = new Webhook(
                        settings.name(),
                        receiver,
                        http,
                        WebhookQueue.Limits.DEFAULT,
                        dataDir.resolve(WebhookFiles.FOLDER),
                        approvals,
                        clock);
                yield new EventOutput(
                        settings,
                        nodeId,
                        events,
                        clock,
                        webhook,
                        QUEUED,
                        event -> !isSeenByAll(event) || leads.getAsBoolean());
            }
            case EventOutputSettings.LogFile file ->
                new EventOutput(settings, nodeId, events, clock, new RotatingFile(file, clock), QUEUED, _ -> true);
            case EventOutputSettings.StandardOutput _ -> {
                EventLines lines = new StreamLines(new FileOutputStream(FileDescriptor.out));
                yield new EventOutput(settings, nodeId, events, clock, lines, QUEUED, _ -> true);
            }
        };
    }

    /** @throws IOException if {@link #start} would fail */
    public static void check(EventOutputSettings settings, InstantSource clock) throws IOException {
        switch (settings.target()) {
            case EventOutputSettings.Unusable unusable -> throw new IOException(unusable.reason());
            case EventOutputSettings.LogFile file -> new RotatingFile(file, clock).close();
            case EventOutputSettings.Receiver _, EventOutputSettings.StandardOutput _ -> {}
        }
    }

    private static boolean isSeenByAll(Event event) {
        return SEEN_BY_ALL.contains(event.namespace()) && !event.eventType().startsWith("leadership.");
    }

    /** @param own false for the events that another controller reports */
    EventOutput(
            EventOutputSettings settings,
            String nodeId,
            EventBus events,
            InstantSource clock,
            EventLines lines,
            int queued,
            Predicate<Event> own) {
        this.own = own;
        this.settings = settings;
        this.json = new EventJson(nodeId);
        this.lines = lines;
        this.clock = clock;
        this.queue = new ArrayBlockingQueue<>(queued);
        this.writer = new Thread(this::write, "events-" + settings.name());
        writer.setDaemon(true);
        writer.start();
        this.subscription = events.subscribe(this::offer);
    }

    private void offer(Event event) {
        if (settings.subscriptions().stream().noneMatch(s -> s.wants(event)) || !own.test(event)) {
            return;
        }
        if (stopping && lines instanceof Webhook && isSeenByAll(event)) {
            return;
        }
        if (!waiting.take(event)) {
            dropped.incrementAndGet();
        } else if (!queue.offer(event)) {
            waiting.give(event);
            dropped.incrementAndGet();
        }
    }

    /** A controller that stops loses all routers, but they are not offline for the network. Its files still tell of it. */
    public void controllerStops() {
        stopping = true;
    }

    public EventOutputSettings settings() {
        return settings;
    }

    /** Empty unless this output is one. */
    public Optional<Webhook> webhook() {
        return lines instanceof Webhook webhook ? Optional.of(webhook) : Optional.empty();
    }

    /** Number of dropped events that were not reported yet. */
    long dropped() {
        return dropped.get();
    }

    private void write() {
        try {
            while (!closing || !queue.isEmpty()) {
                Event event = queue.poll(100, TimeUnit.MILLISECONDS);
                if (event != null) {
                    write(event);
                    waiting.give(event);
                }
                if (dropped.get() > 0) {
                    tellDropped();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Event event) {
        for (EventSubscription subscription : settings.subscriptions()) {
            if (subscription.wants(event) && !line(event, subscription)) {
                dropped.incrementAndGet();
            }
        }
    }

    private boolean line(Event event, EventSubscription wanted) {
        try {
            for (byte[] line : json.lines(event, wanted)) {
                lines.write(line);
            }
            failure.clear();
            return true;
        } catch (IOException | RuntimeException e) {
            failed(e);
            return false;
        }
    }

    private void tellDropped() {
        long count = dropped.get();
        try {
            lines.write(json.dropped(count, clock.instant()));
            dropped.addAndGet(-count);
            lines.missed(count);
            failure.clear();
            LOG.warn("events.{}: dropped {} events because the output is too slow", settings.name(), count);
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    private void failed(Exception cause) {
        if (failure.isDue()) {
            LOG.error("events.{} cannot be written, so events are dropped: {}", settings.name(), Explanation.of(cause));
        }
    }

    /** Stops receiving, writes the queued events and closes the output. Idempotent. */
    @Override
    public void close() {
        subscription.close();
        closing = true;
        try {
            writer.join(CLOSE_TIMEOUT.toMillis());
            lines.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            failed(e);
        }
    }

    /**
     * Standard output, but not {@link System#out}: after one failure, such as a full disk for a moment, that tells of an
     * error for ever. Closing this object leaves it open.
     */
    static final class StreamLines implements EventLines {
        private final OutputStream out;

        StreamLines(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(byte[] line) throws IOException {
            byte[] whole = Arrays.copyOf(line, line.length + 1);
            whole[line.length] = '\n';
            // The log may write there, too.
            synchronized (System.out) {
                out.write(whole);
            }
        }

        @Override
        public void close() {}
    }
}
