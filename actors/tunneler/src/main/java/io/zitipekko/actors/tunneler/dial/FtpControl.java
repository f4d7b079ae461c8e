package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.IpLiteral;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;

/**
 * Reads along on one FTP control connection. A server answers PASV with its own address, which a program that has dialed a service's
 * name cannot reach. So that address becomes the dialed one. Other bytes pass as they are, as do all after the start of TLS. Runs in
 * one stream, and holds back at most one line of {@value #MAX_LINE_LENGTH} bytes.
 *
 * <pre>
 *   program ~&gt; commands ~&gt; circuit ~&gt; replies ~&gt; program
 * </pre>
 */
final class FtpControl {
    private static final Set<Integer> PORTS = Set.of(21, 2121);
    private static final int MAX_LINE_LENGTH = 256;

    private static final Pattern GREETING = Pattern.compile("[12]20[ -]");
    private static final String TLS_BEGINS = "234 ";
    private static final Pattern PASSIVE = Pattern.compile("227 \\D*((?:\\d{1,3},){3}\\d{1,3}),(\\d{1,3}),(\\d{1,3})");
    private static final Pattern EXTENDED_PASSIVE = Pattern.compile("229 .*\\(\\|\\|\\|(\\d{1,5})\\|");
    private static final Pattern ACTIVE = Pattern.compile("(?i)(?:PORT|EPRT) ");

    private final Client client;
    private final Predicate<Client> intercepted;
    private final Consumer<String> problems;
    private String line = "";
    private boolean greeted;
    private boolean done;

    /** @param problems takes the reason why a transfer will fail */
    FtpControl(Client client, Predicate<Client> intercepted, Consumer<String> problems) {
        this.client = client;
        this.intercepted = intercepted;
        this.problems = problems;
    }

    static boolean isFor(Client client) {
        return client.protocol() == Protocol.TCP
                && PORTS.contains(client.destination().getPort());
    }

    /** Materialize it once. */
    <M> Flow<ByteString, ByteString, M> around(Flow<ByteString, ByteString, M> circuit) {
        return Flow.of(ByteString.class)
                .map(this::command)
                .viaMat(circuit, Keep.right())
                .statefulMap(
                        () -> this, (self, data) -> Pair.create(self, replies(data)), _ -> Optional.of(bytes(line)))
                .filter(ByteString::nonEmpty);
    }

    private ByteString command(ByteString data) {
        if (greeted && !done && ACTIVE.matcher(text(data.take(5))).matches()) {
            problems.accept(
                    "FTP's active mode needs a connection from the server back to this machine, which a service does"
                            + " not carry: use passive mode");
        }
        return data;
    }

    private ByteString replies(ByteString data) {
        if (done) {
            return data;
        }
        String rest = line + text(data);
        StringBuilder out = new StringBuilder();
        int start = 0;
        for (int end; !done && (end = rest.indexOf('\n', start)) >= 0; start = end + 1) {
            out.append(reply(rest.substring(start, end + 1)));
        }
        line = rest.substring(start);
        // Another protocol may never end its line.
        Matcher greeting = GREETING.matcher(line);
        done |= !greeted && !greeting.lookingAt() && !greeting.hitEnd();
        if (done || line.length() > MAX_LINE_LENGTH) {
            out.append(line);
            line = "";
        }
        return bytes(out.toString());
    }

    private String reply(String reply) {
        done = greeted ? reply.startsWith(TLS_BEGINS) : !GREETING.matcher(reply).lookingAt();
        greeted = true;
        if (done || reply.length() > MAX_LINE_LENGTH) {
            return reply;
        }
        Matcher extended = EXTENDED_PASSIVE.matcher(reply);
        if (extended.lookingAt()) {
            requireService(Integer.parseInt(extended.group(1)));
            return reply;
        }
        Matcher passive = PASSIVE.matcher(reply);
        return passive.lookingAt() ? reachable(reply, passive) : reply;
    }

    private String reachable(String reply, Matcher passive) {
        int port = Integer.parseInt(passive.group(2)) * 256 + Integer.parseInt(passive.group(3));
        Optional<InetAddress> named = IpLiteral.parse(passive.group(1).replace(',', '.'));
        if (named.isEmpty() || port > 65_535) {
            return reply;
        }
        // Under a name, the service that has the server's address may be a subnet from which it is cut out.
        boolean asItIs =
                intercepted.test(new Client(Protocol.TCP, client.source(), new InetSocketAddress(named.get(), port)))
                        && (client.hostname().isEmpty() || !hasService(port));
        if (asItIs || !requireService(port) || !(client.destination().getAddress() instanceof Inet4Address dialed)) {
            return reply;
        }
        return reply.substring(0, passive.start(1))
                + AddressText.of(dialed).replace('.', ',')
                + reply.substring(passive.end(1));
    }

    /** Whether a service has this port of the dialed address. */
    private boolean hasService(int port) {
        InetSocketAddress dialed = client.destination();
        return port <= 65_535
                && intercepted.test(new Client(
                        Protocol.TCP,
                        client.source(),
                        dialed.isUnresolved()
                                ? InetSocketAddress.createUnresolved(dialed.getHostString(), port)
                                : new InetSocketAddress(dialed.getAddress(), port),
                        client.hostname()));
    }

    private boolean requireService(int port) {
        boolean found = hasService(port);
        if (!found) {
            problems.accept(
                    "the FTP server has chosen a port for its data that no service has: an administrator must add"
                            + " its passive ports to the service's target");
        }
        return found;
    }

    private static String text(ByteString bytes) {
        return bytes.decodeString(StandardCharsets.ISO_8859_1);
    }

    private static ByteString bytes(String text) {
        return ByteString.fromString(text, StandardCharsets.ISO_8859_1);
    }
}
