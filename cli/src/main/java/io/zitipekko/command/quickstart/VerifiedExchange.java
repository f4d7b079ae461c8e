package io.zitipekko.command.quickstart;

import io.zitipekko.node.NodeException;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.transport.text.Explanation;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Hosts an echo service with one identity, dials it with another, and verifies that the returned data equals the sent
 * data. Blocks.
 */
public final class VerifiedExchange {
    /** The exchange shows that the routers work. */
    private static final ZitiOptions ROUTED = ZitiOptions.DEFAULTS.withDirectPaths(false);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int CHUNK = 32 * 1024;

    private VerifiedExchange() {}

    /**
     * @param connection connection of the client
     * @param bytes bytes in each direction
     * @param seconds time from the first sent byte to the last returned one
     * @param sha256 hash of the sent data, which was compared with the hash of the returned data
     */
    public record Result(OutgoingConnection connection, long bytes, double seconds, String sha256) {}

    /**
     * Hosts the service as an echo until the system ends.
     *
     * @param patience time for further attempts: a router that has just started may not know the service yet
     */
    public static ServiceBinding host(
            ActorSystem<?> system, ZitiIdentityFile identity, String service, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return host(system, identity, service);
            } catch (NodeException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                pause();
            }
        }
    }

    private static ServiceBinding host(ActorSystem<?> system, ZitiIdentityFile identity, String service) {
        ZitiContext ziti = await(ZitiContext.connect(system, identity, ROUTED));
        try {
            return await(ziti.bind(service)
                    .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), system)))
                    .run(system));
        } catch (NodeException e) {
            await(ziti.close());
            throw e;
        }
    }

    private static void pause() {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted", e);
        }
    }

    /** Dials the service and exchanges {@code bytes} random bytes. */
    public static Result exchange(ActorSystem<?> system, ZitiIdentityFile identity, String service, long bytes) {
        ZitiContext ziti = await(ZitiContext.connect(system, identity, ROUTED));
        MessageDigest sent = sha256();
        Random random = new Random();
        Source<ByteString, ?> data = Source.range(1, (int) (bytes / CHUNK)).map(_ -> {
            byte[] chunk = new byte[CHUNK];
            random.nextBytes(chunk);
            sent.update(chunk);
            return ByteString.fromArrayUnsafe(chunk);
        });
        long start = System.nanoTime();
        Pair<CompletionStage<OutgoingConnection>, CompletionStage<MessageDigest>> run = data.viaMat(
                        ziti.outgoingConnection(service), Keep.right())
                .toMat(
                        Sink.fold(sha256(), (digest, part) -> {
                            part.getByteBuffers().forEach(digest::update);
                            return digest;
                        }),
                        Keep.both())
                .run(system);
        OutgoingConnection connection = await(run.first());
        String back = HexFormat.of().formatHex(await(run.second()).digest());
        double seconds = (System.nanoTime() - start) / 1e9;
        String there = HexFormat.of().formatHex(sent.digest());
        if (!there.equals(back)) {
            throw new NodeException("the exchange failed: sent SHA-256 " + there + ", received " + back);
        }
        if (!connection.encrypted()) {
            throw new NodeException("the exchange failed: the connection was not encrypted");
        }
        await(ziti.close());
        return new Result(connection, bytes, seconds, there);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    static <T> T await(CompletionStage<T> work) {
        try {
            return work.toCompletableFuture().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new NodeException("the exchange failed: " + Explanation.of(e), e);
        } catch (TimeoutException e) {
            throw new NodeException("the exchange failed: timed out after " + TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted", e);
        }
    }
}
