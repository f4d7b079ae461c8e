package io.zitipekko.actors.tunneler.status;

import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a server keeps a connection, and whether its certificate fits. It sends nothing but a ClientHello, and
 * that only to a silent server that is expected to speak TLS. Thread-safe.
 */
public final class ServerTrial {
    /** A forwarder without a backend closes well within this. */
    public static final Duration SILENCE = Duration.ofSeconds(1);

    private static final Duration HANDSHAKE = Duration.ofSeconds(4);

    public enum Outcome {
        /** The connection has lasted, or the server has sent something. No certificate was seen. */
        OPEN,
        CLOSED,
        /** The certificate lacks the name. A program fails, unless it was told to expect another. */
        OTHER_NAME,
        /** Programs will fail their TLS handshake. */
        BAD_TLS,
        /** The certificate has the name and is in date. Each program decides whom it trusts. */
        GOOD_TLS
    }

    /** @param text the reason of a fault, or the issuer of a good certificate. It quotes the server */
    public record Result(Outcome outcome, String text) {
        private static final Result OPEN = new Result(Outcome.OPEN, "");
    }

    private final CompletableFuture<Result> result = new CompletableFuture<>();

    // Guarded by this.
    private @Nullable CertificateProbe probe;
    private boolean responded;

    private ServerTrial() {}

    /**
     * Never fails, and ends the connection.
     *
     * @param silence how long to wait before anything is sent
     * @param tlsName the name that the certificate needs; empty to send nothing
     */
    public static CompletionStage<Result> run(
            ClassicActorSystemProvider system,
            Flow<ByteString, ByteString, ?> connection,
            Duration silence,
            Optional<String> tlsName) {
        ServerTrial trial = new ServerTrial();
        SharedKillSwitch end = KillSwitches.shared("trial");
        var ends = Source.<ByteString>queue(8)
                .via(end.flow())
                .via(connection)
                .via(end.flow())
                // The handshake must not hold up the event loop.
                .mapAsync(1, data -> CompletableFuture.supplyAsync(() -> trial.onData(data), Background.THREADS))
                .toMat(Sink.queue(), Keep.both())
                .withAttributes(Circuit.EVENT_LOOP)
                .run(system);
        trial.pump(ends.second(), ends.first());
        Timers timers = Timers.of(system);
        timers.once(silence, () -> send(trial.onSilence(tlsName), ends.first()));
        var _ = timers.pause(silence.plus(HANDSHAKE)).whenComplete((_, _) -> trial.result.complete(Result.OPEN));
        return trial.result.whenComplete((_, _) -> end.shutdown());
    }

    private void pump(SinkQueueWithCancel<ByteString> replies, BoundedSourceQueue<ByteString> out) {
        replies.pull()
                .whenCompleteAsync(
                        (reply, failure) -> {
                            if (failure != null || reply.isEmpty()) {
                                onEnd();
                            } else {
                                send(reply.get(), out);
                                pump(replies, out);
                            }
                        },
                        Background.THREADS);
    }

    private static void send(ByteString data, BoundedSourceQueue<ByteString> out) {
        if (!data.isEmpty()) {
            out.offer(data);
        }
    }

    private synchronized ByteString onSilence(Optional<String> tlsName) {
        if (tlsName.isEmpty() || result.isDone()) {
            result.complete(Result.OPEN);
            return ByteString.emptyByteString();
        }
        probe = new CertificateProbe(tlsName.get(), result::complete);
        return probe.next(ByteString.emptyByteString());
    }

    private synchronized ByteString onData(ByteString data) {
        responded = true;
        if (probe == null || result.isDone()) {
            result.complete(Result.OPEN);
            return ByteString.emptyByteString();
        }
        return probe.next(data);
    }

    private synchronized void onEnd() {
        result.complete(responded ? Result.OPEN : new Result(Outcome.CLOSED, RefusalCode.CLOSED_AT_ONCE.phrase()));
    }
}
