package io.zitipekko.sdk.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.login.TimedCodes;
import io.zitipekko.sdk.posture.PostureQuery;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.thread.Background;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this machine's state to the nodes that check the posture: before the first use of a service, and after each
 * change of the machine. Routers check API sessions with access tokens. Controllers check the API sessions that they
 * store. While no used service has a posture check, this class reads nothing. Thread-safe; nothing blocks.
 */
@Internal
public final class PostureReporter implements Posture {
    private static final Logger LOG = LoggerFactory.getLogger(PostureReporter.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(10);
    /** Highest number of posture checks that are answered. */
    private static final int MAX_QUERIES = 1000;

    private record Told(String session, PostureAnswers answers) {}

    /**
     * @param answers null if the router must be told again
     * @param arrived completes when the answers are sent
     */
    private record Sent(@Nullable PostureAnswers answers, CompletableFuture<Void> arrived) {}

    private static final Sent NOTHING = new Sent(null, CompletableFuture.completedFuture(null));

    private final ActorSystem system;
    private final ControllerClient client;
    private final SessionKeeper keeper;
    private final SecondFactor factor;
    private final Machine machine = new Machine();
    private final Map<EdgeChannel, Sent> routers = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, PostureQuery> queries = new LinkedHashMap<>();
    private @Nullable Cancellable looks;
    private boolean closed;

    private volatile @Nullable PostureAnswers latest;
    private volatile @Nullable Told controller;
    private volatile boolean usesGateway;

    /** @param codes the application's one-time passwords, which the log-in uses, too */
    public PostureReporter(
            ActorSystem system, ControllerClient client, SessionKeeper keeper, TimedCodes codes, Clock clock) {
        this.system = system;
        this.client = client;
        this.keeper = keeper;
        this.factor = new SecondFactor(client, keeper, codes, clock);
    }

    @Override
    public CompletionStage<Void> prepare(ServiceDetail service) {
        boolean more = false;
        synchronized (this) {
            for (PostureQuery query : service.postureQueries()) {
                if (queries.size() < MAX_QUERIES && !query.equals(queries.put(query.id(), query))) {
                    more = true;
                }
            }
            if (queries.isEmpty()) {
                return CompletableFuture.completedStage(null);
            }
            if (looks == null && !closed) {
                looks = system.scheduler()
                        .scheduleWithFixedDelay(LOOK_EVERY, LOOK_EVERY, this::look, system.dispatcher());
            }
        }
        PostureAnswers known = latest;
        return (more || known == null ? answers() : CompletableFuture.completedStage(known))
                .thenCompose(answers -> keeper.session().thenCompose(session -> tellController(session, answers)));
    }

    /**
     * For a service that a gateway dials for this session, at a router of its own choice. A controller gets the answers now
     * and after each change, and passes them to all routers.
     */
    public CompletionStage<Void> prepareForGateway(ServiceDetail service) {
        if (service.postureQueries().isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        usesGateway = true;
        // A controller that has restarted has forgotten them.
        controller = null;
        // A router that has heard from this device itself ignores the controller's word.
        return prepare(service).thenCompose(_ -> keeper.session()).thenAccept(this::tellRouters);
    }

    @Override
    public CompletionStage<Void> tell(EdgeChannel channel, ApiSession session) {
        PostureAnswers known = latest;
        if (known == null || !session.hasAccessToken()) {
            return CompletableFuture.completedStage(null);
        }
        PostureAnswers answers = known.with(factor.token(session));
        Sent fresh = new Sent(answers, new CompletableFuture<>());
        boolean firstTime = !routers.containsKey(channel);
        Sent latestSent =
                routers.compute(channel, (_, old) -> old != null && answers.equals(old.answers()) ? old : fresh);
        if (latestSent != fresh) {
            return latestSent.arrived();
        }
        if (firstTime) {
            channel.channel().closed().thenRun(() -> routers.remove(channel));
        } else if (channel.isClosed()) {
            // It may have closed, and been removed, before the new entry was made.
            routers.remove(channel);
        }
        // An exception must reach the dials that wait for this entry, too.
        CompletionStage<Void> sending =
                CompletableFuture.completedStage(answers).thenCompose(told -> send(channel, session, told));
        sending.whenComplete((_, failure) -> {
            if (failure == null) {
                fresh.arrived().complete(null);
            } else {
                routers.replace(channel, fresh, NOTHING);
                fresh.arrived().completeExceptionally(ZitiException.unwrapped(failure));
            }
        });
        return fresh.arrived();
    }

    private CompletionStage<Void> send(EdgeChannel channel, ApiSession session, PostureAnswers answers) {
        if (!channel.judgesPosture()) {
            return post(session, answers);
        }
        channel.channel().send(Lane.HIGH, answers.message());
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Boolean> refused(ServiceDetail service, Throwable refusal) {
        return mayBeCause(ZitiException.unwrapped(refusal)) && factor.isOver(service.postureQueries())
                ? renewFactor().thenApply(_ -> true)
                : CompletableFuture.completedStage(false);
    }

    /** Some routers report a failed posture check as denied access. */
    private static boolean mayBeCause(Throwable refusal) {
        return refusal.getCause() instanceof ApiException answer
                ? answer.code().equals("INVALID_POSTURE")
                : refusal instanceof ZitiException closed
                        && closed.code()
                                .filter(code -> code == EdgeErrorCode.POSTURE_CHECK_FAILED
                                        || code == EdgeErrorCode.ACCESS_DENIED)
                                .isPresent();
    }

    private CompletionStage<Void> renewFactor() {
        return factor.renew().thenCompose(_ -> keeper.session()).thenAccept(this::tellRouters);
    }

    private void tellRouters(ApiSession session) {
        List.copyOf(routers.keySet()).forEach(channel -> tell(channel, session));
    }

    @Override
    public void forget() {
        controller = null;
        // Their open connections still need each new answer, so the channels stay known.
        routers.replaceAll((_, _) -> NOTHING);
    }

    private CompletionStage<PostureAnswers> answers() {
        List<PostureQuery> asked;
        synchronized (this) {
            asked = new ArrayList<>(queries.values());
        }
        Set<String> programs =
                asked.stream().flatMap(query -> query.processes().stream()).collect(Collectors.toSet());
        return CompletableFuture.supplyAsync(
                () -> {
                    PostureAnswers answers = new PostureAnswers(machine.look(programs), asked);
                    latest = answers;
                    return answers;
                },
                Background.THREADS);
    }

    private CompletionStage<Void> tellController(ApiSession session, PostureAnswers answers) {
        Told now = new Told(session.id(), answers);
        return (session.hasAccessToken() && !usesGateway) || now.equals(controller)
                ? CompletableFuture.completedStage(null)
                : post(session, answers).thenRun(() -> controller = now);
    }

    private CompletionStage<Void> post(ApiSession session, PostureAnswers answers) {
        JsonNode json = answers.json();
        return json.isEmpty()
                ? CompletableFuture.completedStage(null)
                : client.post("/posture-response-bulk", json, session.token()).thenAccept(_ -> {});
    }

    private void look() {
        if (keeper.refusal().isPresent()) {
            return;
        }
        List<PostureQuery> asked;
        synchronized (this) {
            asked = List.copyOf(queries.values());
        }
        if (factor.isDue(asked)) {
            renewFactor().exceptionally(_ -> null);
        }
        answers()
                .thenCompose(answers -> keeper.session().thenCompose(session -> {
                    tellRouters(session);
                    return tellController(session, answers);
                }))
                .exceptionally(failure -> {
                    LOG.debug(
                            "could not send this machine's posture data: {}",
                            Cause.text(ZitiException.unwrapped(failure)));
                    return null;
                });
    }

    /** Stops reading the state of this machine. */
    public synchronized void close() {
        closed = true;
        if (looks != null) {
            looks.cancel();
        }
    }
}
