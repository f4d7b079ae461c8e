package io.zitipekko.bench.tunnel;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.thread.Background;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * TCP streams of iperf3, as its server has received them.
 *
 * @param megabytes of 1,000,000 bytes
 */
public record Iperf(double megabytes, double seconds) {
    /** The server's port. The bench's namespace has no other users. */
    static final int PORT = 5201;

    private static final long TIMEOUT_SECONDS = 60;

    /** @param time is rounded up to whole seconds */
    static Iperf through(InetSocketAddress tunneler, Duration time) {
        return between(List.of(), List.of(), tunneler, time, false, 1);
    }

    /**
     * @param clientAt first words of the client's command, such as those that enter a namespace
     * @param download whether the server sends, and the client counts
     */
    public static Iperf between(
            List<String> clientAt,
            List<String> serverAt,
            InetSocketAddress to,
            Duration time,
            boolean download,
            int streams) {
        long seconds = time.plusMillis(999).toSeconds();
        // A server that has just served a client would refuse the next for a moment.
        Process server = start(
                serverAt,
                seconds,
                "-s -1 -B " + (serverAt.isEmpty() ? "127.0.0.1" : "0.0.0.0") + " --forceflush -p " + PORT);
        try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
            String first = output.readLine();
            if (first == null || !first.startsWith("---")) {
                throw new BenchException("iperf3 does not listen: " + first);
            }
            Process client = start(
                    clientAt,
                    seconds,
                    "-J -c " + to.getAddress().getHostAddress() + " -p " + to.getPort() + " -P " + streams + " -t "
                            + seconds + (download ? " -R" : ""));
            JsonNode result = JSON.readTree(client.getInputStream().readAllBytes());
            JsonNode received = result.at("/end/sum_received");
            if (received.path("bytes").asLong() <= 0) {
                throw new BenchException("iperf3: " + result.path("error").asText("no data has arrived"));
            }
            return new Iperf(
                    received.path("bytes").asLong() / 1e6,
                    received.path("seconds").asDouble());
        } catch (IOException e) {
            throw new BenchException("the output of iperf3 cannot be read: " + Cause.text(e), e);
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    private static Process start(List<String> where, long seconds, String arguments) {
        List<String> line = new ArrayList<>(where);
        line.addAll(List.of(("iperf3 " + arguments).split(" ")));
        try {
            Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
            Background.after(Duration.ofSeconds(seconds + TIMEOUT_SECONDS)).execute(process::destroyForcibly);
            return process;
        } catch (IOException e) {
            throw new BenchException("iperf3 cannot be run: install it (" + Cause.text(e) + ")", e);
        }
    }

    public double rate() {
        return megabytes / seconds;
    }
}
