package io.zitipekko.actors.tunneler.overlay;

import io.zitipekko.transport.memory.Loans;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;

/**
 * A circuit, from the start of its dial. Its stages complete on threads of the data plane.
 *
 * @param opened completes when the dial has succeeded, or fails with the reason
 * @param ended completes when a circuit that was opened has ended in any way
 * @param closer ends it at once for a reason, also during the dial. Both peers see a failure
 */
public record Circuit(CompletionStage<?> opened, CompletionStage<?> ended, Consumer<String> closer) {
    /** Runs a stream on the threads of its sockets. Each stream with a circuit needs it. */
    public static final Attributes EVENT_LOOP = ActorAttributes.dispatcher("ziti.event-loop");

    /** For a stream that only passes bytes between a socket and a circuit. Its stages must keep the rule of {@link Loans#ALLOWED}. */
    public static final Attributes RELAY = EVENT_LOOP.and(Loans.ALLOWED);

    /** A circuit that was never opened. */
    public static Circuit failed(Throwable reason) {
        return new Circuit(
                CompletableFuture.failedFuture(reason), CompletableFuture.completedFuture(Done.done()), _ -> {});
    }

    /** The circuit of a flow that lives as long as its stream, and whose materialized value tells when it is open. */
    public static Flow<ByteString, ByteString, Circuit> of(
            Flow<ByteString, ByteString, ? extends CompletionStage<?>> flow) {
        Flow<ByteString, ByteString, Pair<CompletionStage<?>, CompletionStage<?>>> watched = Flow.of(ByteString.class)
                .watchTermination(Keep.right())
                .viaMat(flow, Keep.both())
                .watchTermination((before, received) -> Pair.create(
                        before.second(),
                        CompletableFuture.allOf(before.first().toCompletableFuture(), received.toCompletableFuture())));
        return BidiFlow.fromGraph(KillSwitches.<ByteString, ByteString>singleBidi())
                .join(
                        watched,
                        (kill, stages) -> new Circuit(
                                stages.first(),
                                stages.second(),
                                reason -> kill.abort(new IllegalStateException(reason))));
    }

    public void close(String reason) {
        closer.accept(reason);
    }
}
