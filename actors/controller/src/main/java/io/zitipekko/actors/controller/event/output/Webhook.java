package io.zitipekko.actors.controller.event.output;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.outbound.GuardedHttp;
import io.zitipekko.transport.retry.LogOnce;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts events to one receiver, on a thread of its own, so that a slow receiver delays nothing else. Its queue outlasts
 * a restart in {@link WebhookFiles}. Thread-safe.
 */
public final class Webhook implements EventLines {
    private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** How long {@code status} tells of a drop, and the least time between two log lines with the same reason. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private static final String GONE = "is off until the controller restarts: the receiver responded with status 410";

    /**
     * @param failures attempts that have failed
     * @param problem empty if it is healthy; otherwise a sentence without its subject
     */
    public record Status(long delivered, long failures, long dropped, int queued, String problem) {}

    private final String name;
    private final WebhookFormat format;
    private final Supplier<Optional<String>> approvals;
    private final WebhookPost post;
    private final WebhookPost trial;
    private final Thread sender;
    private final LogOnce logged;

    // Guarded by this object.
    private final WebhookQueue queue;
    private final WebhookFiles files;
    private long delivered;
    private long failures;
    private long dropped;
    private @Nullable Duration lastDrop;
    private String failure = "";
    private boolean toldOfFailure;
    private boolean gone;
    private boolean closing;
    private boolean closed;

    Webhook(
            String name,
            EventOutputSettings.Receiver receiver,
            GuardedHttp http,
            WebhookQueue.Limits limits,
            Path folder,
            Supplier<Optional<String>> approvals,
            InstantSource clock) {
        this.name = name;
        this.format = receiver.format();
        this.approvals = approvals;
        this.post = new WebhookPost(receiver, http, clock);
        this.trial = new WebhookPost(receiver, http, clock);
        this.files = new WebhookFiles(folder, name, receiver, clock);
        this.queue = new WebhookQueue(limits, now(), files::remove);
        Duration start = now();
        for (WebhookFiles.Stored stored : files.load(limits)) {
            if (!queue.offer(
                    stored.id(), stored.body(), stored.age().isPositive() ? start.minus(stored.age()) : start)) {
                files.remove(stored.id());
                dropped++;
            }
        }
        this.logged = LogOnce.every(REMEMBERED, clock);
        this.sender = new Thread(this::send, "webhook-" + name);
        sender.setDaemon(true);
        sender.start();
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    /** The name of its entry in the config file, or of the stored webhook. */
    public String name() {
        return name;
    }

    public synchronized Status status() {
        String problem = "";
        if (gone) {
            problem = GONE;
        } else if (!failure.isEmpty()) {
            problem = "is failing: " + failure + " (" + queue.size() + " events queued, " + dropped + " dropped)";
        } else if (lastDrop != null && now().minus(lastDrop).compareTo(REMEMBERED) < 0) {
            problem = "has dropped events within the last hour (" + dropped + " since the start)";
        }
        return new Status(delivered, failures, dropped, queue.size(), problem);
    }

    /** Sends one event of the type {@code webhook.test}, past the queue. Blocks, and returns the problem, or an empty text. */
    public String test(Instant now) {
        ObjectNode event = JSON.createObjectNode()
                .put("namespace", "webhook")
                .put("event_type", "test")
                .put("timestamp", now.toString())
                .put("name", name);
        byte[] body = format.body(event, Optional.empty()).toString().getBytes(StandardCharsets.UTF_8);
        return trial.send(newId(), body).problem();
    }

    private static String newId() {
        return "msg_" + UUID.randomUUID().toString().replace("-", "");
    }

    @Override
    public void write(byte[] line) throws IOException {
        offer(JSON.writeValueAsBytes(format.body(JSON.readTree(line), approvals.get())));
    }

    private synchronized void offer(byte[] body) {
        String id = newId();
        if (gone) {
            dropped++;
        } else if (queue.offer(id, body, now())) {
            files.add(id, body);
            notifyAll();
        } else {
            drop(1, "its queue is full");
        }
    }

    @Override
    public synchronized void missed(long count) {
        dropped += count;
        lastDrop = now();
    }

    private synchronized void drop(int count, String reason) {
        if (count > 0) {
            missed(count);
            logged.log(LOG::warn, "webhook '" + name + "' drops events: " + reason);
        }
    }

    private void send() {
        try {
            for (var next = awaitDue(); next.isPresent(); next = awaitDue()) {
                attempted(next.get(), post.send(next.get().id, next.get().body));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Empty when this webhook closes, and nothing is due. */
    private synchronized Optional<WebhookQueue.Message> awaitDue() throws InterruptedException {
        while (true) {
            long nanos = queue.untilDue(now()).map(Duration::toNanos).orElse(Long.MAX_VALUE);
            if (nanos <= 0 && !closed) {
                return Optional.of(queue.first());
            }
            if (closing) {
                return Optional.empty();
            }
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        }
    }

    private synchronized void attempted(WebhookQueue.Message message, WebhookPost.Outcome outcome) {
        switch (outcome) {
            case WebhookPost.Refused refused -> {
                queue.refused(message, now());
                failed(refused.problem());
            }
            case WebhookPost.Rejected rejected -> {
                queue.remove(message);
                failures++;
                failure = rejected.problem();
                drop(1, rejected.problem());
            }
            case WebhookPost.Unavailable unavailable -> {
                queue.unavailable(unavailable.retryAfter(), now());
                failed(unavailable.problem());
            }
            case WebhookPost.Gone _ -> {
                gone = true;
                failures++;
                dropped += queue.clear();
                LOG.error("webhook '{}' {}", name, GONE);
            }
            case WebhookPost.Delivered _ -> {
                queue.remove(message);
                delivered++;
                failure = "";
                if (toldOfFailure) {
                    toldOfFailure = false;
                    LOG.info("webhook '{}' delivers again", name);
                }
            }
        }
    }

    private synchronized void failed(String problem) {
        failures++;
        failure = problem;
        if (!closing && logged.isDue(problem)) {
            toldOfFailure = true;
            LOG.warn("webhook '{}' failed, retrying: {}", name, problem);
        }
        drop(queue.dropExpired(now()), "their retries have failed for a day");
    }

    /** Sends what is due, for a short time. Idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            if (closing) {
                return;
            }
            closing = true;
            notifyAll();
        }
        try {
            sender.join(CLOSE_TIMEOUT.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        int left;
        synchronized (this) {
            closed = true;
            left = queue.size();
        }
        post.cancel();
        if (left > 0) {
            LOG.info("webhook '{}' stops with {} events undelivered, and keeps them for its next start", name, left);
        }
    }
}
