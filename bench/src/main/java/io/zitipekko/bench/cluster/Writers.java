package io.zitipekko.bench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.sdk.http.HttpAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Some writers at each controller. They create, change and delete services one after the other, and note each
 * acknowledged change in a {@link Ledger}. Thread-safe.
 */
final class Writers implements AutoCloseable {
    private static final String PREFIX = "fault-";
    private static final int AT_EACH = 2;
    /** More than the changes under way at one controller, so that one of them began after a fault. */
    static final int FRESH = AT_EACH + 1;

    private static final int KEPT = 40;
    private static final int PAGE = 500;
    private static final long PAUSE_NANOS = 20_000_000;
    /** Longer than a controller lets a caller wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ClusterCalls calls;
    private final List<Writer> writers = new ArrayList<>();
    private final AtomicLong[] acknowledged = new AtomicLong[ClusterNetwork.CONTROLLERS];
    private int busy;
    private boolean paused;
    private volatile boolean closed;

    Writers(ClusterNetwork network) throws IOException {
        calls = new ClusterCalls(network, TIMEOUT);
        for (int controller = 0; controller < ClusterNetwork.CONTROLLERS; controller++) {
            acknowledged[controller] = new AtomicLong();
            for (int i = 0; i < AT_EACH; i++) {
                Writer writer = new Writer(controller, PREFIX + controller + "-" + i + "-");
                writers.add(writer);
                Thread thread = new Thread(writer::run, "writer");
                thread.setDaemon(true);
                thread.start();
            }
        }
    }

    /** Acknowledged changes of a controller's writers. */
    long acknowledged(int controller) {
        return acknowledged[controller].get();
    }

    long acknowledged() {
        long sum = 0;
        for (AtomicLong one : acknowledged) {
            sum += one.get();
        }
        return sum;
    }

    /** Waits until each of these controllers has acknowledged {@code count} further changes. */
    void awaitFurther(int[] controllers, int count, Duration limit) {
        long[] enough = Arrays.stream(controllers)
                .mapToLong(i -> acknowledged(i) + count)
                .toArray();
        ClusterNetwork.await(
                "controllers " + Arrays.toString(controllers) + " (from 0) accept changes",
                limit,
                () -> IntStream.range(0, controllers.length).allMatch(i -> acknowledged(controllers[i]) >= enough[i]));
    }

    /** Lets no writer begin a further change. */
    synchronized void pause() {
        paused = true;
    }

    /** Whether every change has its answer. */
    synchronized boolean idle() {
        return busy == 0;
    }

    synchronized void goOn() {
        paused = false;
        notifyAll();
    }

    private synchronized void begin() {
        while (paused) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BenchException("interrupted", e);
            }
        }
        busy++;
    }

    private synchronized void end() {
        busy--;
    }

    /** Compares the models of all controllers with the acknowledged changes. Returns what is wrong. */
    List<String> check() throws IOException {
        List<String> wrong = new ArrayList<>();
        Map<String, Integer> first = Map.of();
        for (int controller = 0; controller < ClusterNetwork.CONTROLLERS; controller++) {
            Map<String, Integer> found = read(controller, wrong);
            String at = "at controller " + (controller + 1) + ": ";
            for (Writer writer : writers) {
                writer.ledger.compare(found).forEach(line -> wrong.add(at + line));
            }
            found.keySet().stream()
                    .filter(name -> writers.stream().noneMatch(writer -> writer.ledger.knows(name)))
                    .forEach(name -> wrong.add(at + name + " was deleted and exists again"));
            if (controller == 0) {
                first = found;
            } else if (!found.equals(first)) {
                wrong.add(at + "entities differ from those at controller 1");
            }
        }
        if (wrong.isEmpty()) {
            for (Writer writer : writers) {
                writer.ledger.settle(first);
            }
        }
        return wrong;
    }

    private Map<String, Integer> read(int controller, List<String> wrong) throws IOException {
        Map<String, Integer> found = new HashMap<>();
        JsonNode page;
        int offset = 0;
        do {
            page = ClusterCalls.body(calls.call(
                            controller,
                            "GET",
                            ClusterCalls.MANAGEMENT + "services?limit=" + PAGE + "&offset=" + offset,
                            null))
                    .path("data");
            for (JsonNode service : page) {
                String name = service.path("name").asText();
                if (name.startsWith(PREFIX)
                        && found.put(name, service.path("tags").path("state").asInt()) != null) {
                    wrong.add("at controller " + (controller + 1) + ": " + name + " exists twice");
                }
            }
            offset += PAGE;
        } while (page.size() == PAGE);
        return found;
    }

    @Override
    public void close() {
        closed = true;
        goOn();
    }

    /** Changes only its own entities, so it knows the state of each. */
    private final class Writer {
        private final int controller;
        private final String prefix;
        private final Ledger ledger = new Ledger();
        private final Deque<String[]> kept = new ArrayDeque<>();
        private int made;

        Writer(int controller, String prefix) {
            this.controller = controller;
            this.prefix = prefix;
        }

        void run() {
            while (!closed) {
                begin();
                try {
                    create();
                    if (kept.size() > KEPT) {
                        delete(kept.remove());
                    }
                } catch (IOException noAnswer) {
                    // The change may have happened or not. The controller may be gone for a while.
                    LockSupport.parkNanos(PAUSE_NANOS);
                } finally {
                    end();
                }
            }
        }

        private void create() throws IOException {
            int state = ++made;
            String name = prefix + made;
            JsonNode created =
                    change("POST", "services", name, state, body(state).put("name", name));
            String id = created.path("data").path("id").asText();
            if (made % 3 == 0) {
                change("PATCH", "services/" + id, name, state + 1, body(state + 1));
            }
            kept.add(new String[] {id, name});
        }

        private static ObjectNode body(int state) {
            ObjectNode body = ClusterCalls.JSON.createObjectNode().put("encryptionRequired", true);
            body.putObject("tags").put("state", state);
            return body;
        }

        private void delete(String[] idAndName) throws IOException {
            change("DELETE", "services/" + idAndName[0], idAndName[1], Ledger.ABSENT, null);
        }

        private JsonNode change(
                String method, String path, String name, int state, @org.jspecify.annotations.Nullable ObjectNode body)
                throws IOException {
            ledger.attempt(name, state);
            HttpAnswer answer = calls.call(
                    controller, method, ClusterCalls.MANAGEMENT + path, body == null ? null : body.toString());
            JsonNode json = ClusterCalls.body(answer);
            ledger.acknowledge(name, state);
            acknowledged[controller].incrementAndGet();
            return json;
        }
    }
}
