package io.zitipekko.actors.tunneler.ssh;

import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.dial.TcpDialer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** A script that systemd starts as root for each connection to its socket. Only the tunneler's user may connect. */
public record RootScript(Path socket) {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_ANSWER_LENGTH = 1000;

    /** A connection on which the request goes first. */
    Flow<ByteString, ByteString, CompletionStage<TcpConnection>> open(
            ClassicActorSystemProvider system, String request) {
        return Flow.of(ByteString.class)
                .prepend(Source.single(ByteString.fromString(request)))
                .viaMat(TcpDialer.get(system).dial(socket), Keep.right());
    }

    /** Fails unless the script answers {@code ok}. */
    public CompletionStage<Void> run(ClassicActorSystemProvider system, String request) {
        return Source.<ByteString>empty()
                .via(open(system, request))
                .completionTimeout(TIMEOUT)
                .limitWeighted(MAX_ANSWER_LENGTH, bytes -> (long) bytes.size())
                .withAttributes(Circuit.EVENT_LOOP)
                .runFold("", (text, bytes) -> text + bytes.utf8String(), system)
                .thenAccept(answer -> {
                    if (!answer.strip().equals("ok")) {
                        throw new IllegalStateException(
                                "the unit behind " + socket + " has failed: its journal has the reason");
                    }
                });
    }
}
