package io.zitipekko.bench.circuit;

import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.Dialer;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.edge.Framing;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** An idle circuit that records when it was closed. */
public final class HeldCircuit {
    private final boolean stalled;
    private final UniqueKillSwitch end;
    private final CompletionStage<OutgoingConnection> connected;
    private final CompletableFuture<End> ended;

    /**
     * @param at the machine's monotonic time, which all its processes share
     * @param how reason in words
     */
    private record End(long at, String how) {}

    private HeldCircuit(
            boolean stalled,
            UniqueKillSwitch end,
            CompletionStage<OutgoingConnection> connected,
            CompletableFuture<End> ended) {
        this.stalled = stalled;
        this.end = end;
        this.connected = connected;
        this.ended = ended;
    }

    /** Opens a circuit without any traffic. */
    public static HeldCircuit dial(ClassicActorSystemProvider system, ZitiContext ziti, String service) {
        return run(system, CircuitTask.ECHO, Source.maybe(), options -> ziti.outgoingConnection(service, options));
    }

    /** Opens a circuit without any traffic through another dialer. */
    public static HeldCircuit dial(ClassicActorSystemProvider system, Dialer dialer, String service) {
        return run(
                system, CircuitTask.ECHO, Source.maybe(), options -> dialer.outgoing(service, options, Framing.BYTES));
    }

    /** Opens a circuit that sends without end to a host that does not read. */
    public static HeldCircuit stalled(ClassicActorSystemProvider system, ZitiContext ziti, String service) {
        return run(
                system,
                new CircuitTask(CircuitTask.Kind.STALL, 0),
                Source.repeat(Pattern.at(0, Long.MAX_VALUE)).mapMaterializedValue(_ -> new CompletableFuture<>()),
                options -> ziti.outgoingConnection(service, options));
    }

    private static HeldCircuit run(
            ClassicActorSystemProvider system,
            CircuitTask task,
            Source<ByteString, CompletableFuture<Optional<ByteString>>> sending,
            Function<DialOptions, Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>>> connection) {
        var run = sending.viaMat(KillSwitches.single(), Keep.both())
                .viaMat(connection.apply(DialOptions.DEFAULTS.withAppData(task.appData())), Keep.both())
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        // An orderly close and a broken connection both count as the end.
        CompletableFuture<End> ended = run.second()
                .handle((_, failure) ->
                        new End(System.nanoTime(), failure == null ? "closed cleanly" : failure.toString()))
                .toCompletableFuture();
        return new HeldCircuit(
                task.kind() == CircuitTask.Kind.STALL,
                run.first().first().second(),
                run.first().second(),
                ended);
    }

    public CompletionStage<OutgoingConnection> connected() {
        return connected;
    }

    /**
     * The time at which the application learned of the end, by the machine's monotonic clock, which all its processes
     * share.
     */
    public CompletableFuture<Long> closedAt() {
        return ended.thenApply(End::at);
    }

    /** The reason of the end; empty while the circuit is open. */
    public Optional<String> howEnded() {
        return Optional.ofNullable(ended.getNow(null)).map(End::how);
    }

    public boolean isOpen() {
        return !ended.isDone();
    }

    /** Closes the circuit from this side. Completes when it is closed. */
    public CompletionStage<Long> close() {
        if (stalled) {
            // An orderly end would wait forever for the sent data to be read.
            end.abort(new CancellationException("released"));
        } else {
            end.shutdown();
        }
        return closedAt();
    }
}
