package io.zitipekko.sdk.host;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.edge.Framing;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * What a network gives for an {@link IncomingConnection}.
 *
 * @param keepCaller keeps {@code caller} up to date until this stage completes
 */
@Internal
public record AcceptedDial(
        Details details,
        Supplier<Caller> caller,
        Consumer<CompletionStage<?>> keepCaller,
        Function<Framing, Flow<ByteString, ByteString, NotUsed>> flows,
        Consumer<String> refusal) {
    /** See the methods of {@link IncomingConnection}. */
    public record Details(
            String service,
            String router,
            String circuitId,
            String callerId,
            ByteString appData,
            boolean encrypted,
            boolean ownFlowControl) {}

    /** @param watched wraps a flow of the named service, and materializes the end of its connection */
    public AcceptedDial through(
            BiFunction<
                            String,
                            Flow<ByteString, ByteString, NotUsed>,
                            Flow<ByteString, ByteString, CompletionStage<Done>>>
                    watched) {
        return new AcceptedDial(
                details,
                caller,
                keepCaller,
                framing -> watched.apply(details.service(), flows.apply(framing))
                        .mapMaterializedValue(closed -> {
                            keepCaller.accept(closed);
                            return NotUsed.getInstance();
                        }),
                refusal);
    }

    public IncomingConnection toConnection() {
        return new IncomingConnection(this);
    }
}
