package io.zitipekko.actors.controller.fabric.control;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to routers. If a router is connected to another controller only, that one passes the request on, and the
 * answer back. Thread-safe.
 */
public final class RouterRelay {
    /** The other messages between controllers must not wait long behind an answer. */
    private static final int MAX_ANSWER_LENGTH = 100_000;

    private static final long WAY_MILLIS = 1_000;

    /** A request for a router of the receiver. */
    @WireName("RouterRelay$Question")
    public record Question(long number, String router, int contentType, byte[] headers, byte[] body, long withinMillis)
            implements ControllerMessage {
        @Override
        public String toString() {
            return "request " + number + " for router " + router;
        }
    }

    /** @param failure the reason why there is no answer; otherwise null */
    @WireName("RouterRelay$Answer")
    public record Answer(
            long number,
            int contentType,
            byte[] headers,
            byte[] body,
            @Nullable String failure) implements ControllerMessage {
        @Override
        public String toString() {
            return "response to request " + number;
        }
    }

    private final ControlContext state;
    private final ControllerCluster cluster;
    private final Map<Long, CompletableFuture<Message>> waiting = new ConcurrentHashMap<>();
    /** Begins with the time, so that no late answer from before a restart fits. */
    private final AtomicLong number;

    public RouterRelay(ControlContext state) {
        this.state = state;
        this.cluster = state.cluster();
        this.number = new AtomicLong(state.clock().millis() << 16);
        cluster.receive(Question.class, this::passOn);
        cluster.receive(Answer.class, (_, answer) -> answered(answer));
    }

    /** Fails if no controller reaches the router, or if it does not answer in time. */
    public CompletionStage<Message> ask(RouterId router, Lane lane, Message request, Duration timeout) {
        Optional<ConnectedRouter> here = state.routers().get(router);
        if (here.isPresent()) {
            return here.get().request(lane, request, timeout);
        }
        Optional<String> other = state.others().controllerOf(router);
        if (other.isEmpty()) {
            return CompletableFuture.failedFuture(notConnected(router));
        }
        long asked = number.incrementAndGet();
        CompletableFuture<Message> answer = new CompletableFuture<>();
        waiting.put(asked, answer);
        cluster.tell(
                other.get(),
                new Question(
                        asked,
                        router.value(),
                        request.contentType(),
                        encoded(request.headers()),
                        request.bodyBytes(),
                        timeout.toMillis()));
        return answer.orTimeout(timeout.toMillis() + WAY_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> waiting.remove(asked))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Cause.of(failure) instanceof TimeoutException ? silent(router, other.get()) : failure));
    }

    private static IllegalStateException notConnected(RouterId router) {
        return new IllegalStateException("router '" + router + "' is not connected");
    }

    private static IllegalStateException silent(RouterId router, String controller) {
        return new IllegalStateException("router '" + router + "' did not respond through controller '" + controller
                + "': the router may not support the request");
    }

    private void passOn(String from, Question question) {
        RouterId router = new RouterId(question.router());
        Message request = Message.of(
                question.contentType(), Headers.ofEncoded(question.headers()), ByteString.fromArray(question.body()));
        state.routers()
                .get(router)
                .map(here -> here.request(Lane.LOW, request, Duration.ofMillis(question.withinMillis())))
                .orElseGet(() -> CompletableFuture.failedFuture(notConnected(router)))
                .whenComplete((answer, failure) -> {
                    if (failure == null) {
                        cluster.tell(from, answer(question, answer));
                    } else if (!(Cause.of(failure) instanceof TimeoutException)) {
                        // After a time-out, the other controller notices it by itself.
                        String reason = Cause.text(failure);
                        cluster.tell(from, failed(question, reason));
                    }
                });
    }

    private Answer answer(Question question, Message answer) {
        return answer.body().size() > MAX_ANSWER_LENGTH
                ? failed(
                        question,
                        "the response of router '" + question.router()
                                + "' is too large to relay: send the request to controller '" + cluster.self() + "'")
                : new Answer(
                        question.number(), answer.contentType(), encoded(answer.headers()), answer.bodyBytes(), null);
    }

    private static Answer failed(Question question, String reason) {
        return new Answer(question.number(), 0, new byte[0], new byte[0], reason);
    }

    private void answered(Answer answer) {
        CompletableFuture<Message> asked = waiting.get(answer.number());
        if (asked == null) {
            return;
        }
        if (answer.failure() == null) {
            asked.complete(Message.of(
                    answer.contentType(), Headers.ofEncoded(answer.headers()), ByteString.fromArray(answer.body())));
        } else {
            asked.completeExceptionally(new IllegalStateException(answer.failure()));
        }
    }

    private static byte[] encoded(Headers headers) {
        byte[] encoded = new byte[headers.encodedLength()];
        headers.writeTo(encoded, 0);
        return encoded;
    }
}
