package io.zitipekko.command.ops;

import io.zitipekko.command.application.Applications;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.FramingTruncation;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Both ends of the connection of {@code ops verify traffic}, in an actor system of their own. Blocks. */
final class TestTraffic implements AutoCloseable {
    private static final String LINE = "traffic test";
    private static final String REPLY = "you sent me: ";

    /** Routers need a moment to learn of new entities. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final long PAUSE_NANOS = 250_000_000;

    private final String service;
    private final ActorSystem<Void> system = Applications.newSystem();
    private final List<ZitiContext> contexts = new ArrayList<>();

    TestTraffic(String service) {
        this.service = service;
    }

    /** Returns when the service is hosted. The result completes when the first client has gone. */
    CompletionStage<Done> host(ZitiIdentityFile identity) {
        ZitiContext ziti = connect(identity);
        CompletableFuture<Done> served = new CompletableFuture<>();
        Flow<ByteString, ByteString, ?> server = lines().map(line -> ByteString.fromString(REPLY + line + "\n"))
                .watchTermination((_, end) -> end.whenComplete((_, _) -> served.complete(Done.done())));
        retried(
                "host",
                () -> ziti.bind(service)
                        .to(Sink.foreach(connection -> connection.handleWith(server, system)))
                        .run(system));
        return served;
    }

    void dial(ZitiIdentityFile identity) {
        ZitiContext ziti = connect(identity);
        String reply = retried(
                "dial",
                () -> Source.single(ByteString.fromString(LINE + "\n"))
                        .via(ziti.outgoingConnection(service))
                        .via(lines())
                        .completionTimeout(TIMEOUT)
                        .runWith(Sink.head(), system));
        if (!reply.equals(REPLY + LINE)) {
            throw new CommandFailure(
                    "the reply of " + service + " was '" + reply + "' (expected: '" + REPLY + LINE + "')");
        }
    }

    private static Flow<ByteString, String, ?> lines() {
        return Framing.delimiter(ByteString.fromString("\n"), 1024, FramingTruncation.DISALLOW)
                .map(ByteString::utf8String);
    }

    private ZitiContext connect(ZitiIdentityFile identity) {
        ZitiContext ziti = Foreground.await(ZitiContext.connect(system, identity));
        contexts.add(ziti);
        return ziti;
    }

    private <T> T retried(String verb, Supplier<CompletionStage<T>> attempt) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return Foreground.await(attempt.get());
            } catch (CommandFailure e) {
                if (System.nanoTime() - deadline > 0) {
                    throw new CommandFailure("cannot " + verb + " " + service + ": " + e.getMessage(), e);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    @Override
    public void close() {
        try {
            contexts.forEach(ziti -> Foreground.await(ziti.close()));
        } finally {
            system.terminate();
        }
    }
}
