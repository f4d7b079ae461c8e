package io.zitipekko.bench.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.circuit.HeldCircuit;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.login.LoginKind;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.Patterns;

/** Logs in and dials again and again while controllers fail. Each attempt that fails is repeated once. */
final class VisitTasks {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final long MAX_SECONDS = 100;

    private final Application application;
    private volatile boolean stopped;
    private CompletableFuture<Done> running = CompletableFuture.completedFuture(Done.getInstance());
    private int done;
    private int repeated;
    private int refused;
    private String why = "";
    private volatile String step = "";

    VisitTasks(Application application) {
        this.application = application;
    }

    Map<String, AgentTask> byName() {
        return Map.of("visit", this::visit, "visited", this::visited);
    }

    /** Begins to log in as {@code identity} (file) and to dial {@code service}, until {@code visited}. */
    private void visit(JsonNode arguments, ObjectNode answer) {
        stopped = false;
        done = 0;
        repeated = 0;
        refused = 0;
        why = "";
        running = next(
                        Path.of(arguments.path("identity").asText()),
                        arguments.path("service").asText())
                .toCompletableFuture();
    }

    /**
     * Answers how many log-ins and dials were {@code done}, {@code repeated} and {@code refused} twice, and {@code why}
     * the last one failed.
     */
    private void visited(JsonNode arguments, ObjectNode answer) throws Exception {
        stopped = true;
        try {
            running.get(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    step + " has not finished after " + MAX_SECONDS + " s (" + done + " logins and dials did)", e);
        }
        answer.put("done", done)
                .put("repeated", repeated)
                .put("refused", refused)
                .put("why", why);
    }

    private CompletionStage<Done> next(Path identity, String service) {
        if (stopped) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        return twice("a login", () -> login(identity))
                .thenCompose(ziti -> twice("a dial", () -> dial(ziti, service)).handle((_, _) -> {
                    step = "a logout";
                    return ziti.close();
                }))
                .thenCompose(closed -> closed)
                .handle((_, _) -> Done.getInstance())
                .thenCompose(_ -> Patterns.after(PAUSE, application.system(), () -> next(identity, service)));
    }

    private CompletionStage<ZitiContext> login(Path identity) {
        try {
            return application
                    .login(identity, LoginKind.AUTOMATIC)
                    .thenCompose(ziti -> ziti.apiSession().thenApply(_ -> ziti));
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private CompletionStage<Long> dial(ZitiContext ziti, String service) {
        HeldCircuit circuit = HeldCircuit.dial(application.system(), ziti, service);
        return circuit.connected().thenCompose(_ -> circuit.close());
    }

    private <T> CompletionStage<T> twice(String name, Supplier<CompletionStage<T>> work) {
        step = name;
        return work.get()
                .exceptionallyCompose(_ -> {
                    repeated++;
                    return work.get();
                })
                .whenComplete((_, failure) -> {
                    done++;
                    if (failure != null) {
                        refused++;
                        why = Explanation.of(Cause.of(failure));
                    }
                });
    }
}
