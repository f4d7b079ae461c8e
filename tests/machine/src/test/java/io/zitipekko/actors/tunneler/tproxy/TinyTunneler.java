package io.zitipekko.actors.tunneler.tproxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Sinks;
import io.zitipekko.actors.tunneler.tproxy.Wanted.Entry;
import io.zitipekko.actors.tunneler.tproxy.Wanted.Protocol;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.dial.UdpSocket;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Serves intercepted traffic by its port: 7 echoes, 9 counts bytes until their end, 53 resolves every name to
 * 100.64.0.9, 5201 is relayed to its destination, and the others tell both addresses over HTTP. Each line of standard
 * input is a wanted state.
 */
public final class TinyTunneler {
    public final ActorSystem<Void> system = ActorSystem.create(
            Behaviors.empty(),
            "tiny",
            ConfigFactory.parseResources("ziti-transport.conf")
                    .withFallback(ConfigFactory.load())
                    .resolve());

    private final Map<InetSocketAddress, BoundedSourceQueue<ByteString>> relays = new HashMap<>();
    private volatile Optional<InetSocketAddress> relayFrom = Optional.empty();

    public static void main(String[] args) throws IOException {
        try {
            Preflight.check();
            new TinyTunneler().intercept();
        } catch (InterceptionUnavailableException | CompletionException e) {
            var refusal = (InterceptionUnavailableException) (e instanceof CompletionException ? e.getCause() : e);
            System.out.println(refusal.missing() + ": " + refusal.getMessage());
        } finally {
            System.out.flush();
        }
        Runtime.getRuntime().halt(0);
    }

    private void intercept() throws IOException {
        Tproxy tproxy = Tproxy.start(system, sinks()).toCompletableFuture().join();
        System.out.println("started");
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Wanted wanted = parse(line);
            long start = System.nanoTime();
            Object result = tproxy.apply(wanted)
                    .handle((found, failure) -> failure == null ? found.ownNetworks() : failure)
                    .toCompletableFuture()
                    .join();
            System.out.println("applied " + result + " in " + (System.nanoTime() - start) / 1_000_000 + " ms");
        }
        tproxy.close().toCompletableFuture().join();
    }

    /** Such as {@code pool NET; lan NAME; exempt IP PORT; from IP NET; TCP NET LOW HIGH SOURCE...}. */
    private Wanted parse(String line) {
        List<Entry> entries = new ArrayList<>();
        List<AddressRange> pool = new ArrayList<>();
        Set<InetSocketAddress> exempt = new HashSet<>();
        List<String> lan = new ArrayList<>();
        List<AddressRange> sources = new ArrayList<>();
        relayFrom = Optional.empty();
        for (String part : line.split("; ", -1)) {
            String[] words = part.split(" ", -1);
            switch (words[0]) {
                case "pool" -> {
                    pool.add(AddressRange.parse(words[1]));
                    Stream.of(Protocol.values())
                            .forEach(protocol -> entries.add(new Entry(pool.get(0), protocol, 0, 65_535, List.of())));
                }
                case "lan" -> lan.add(words[1]);
                case "exempt" -> exempt.add(new InetSocketAddress(words[1], Integer.parseInt(words[2])));
                case "from" -> {
                    relayFrom = Optional.of(new InetSocketAddress(words[1], 0));
                    sources.add(AddressRange.parse(words[2]));
                }
                default ->
                    entries.add(new Entry(
                            AddressRange.parse(words[1]),
                            Protocol.valueOf(words[0]),
                            Integer.parseInt(words[2]),
                            Integer.parseInt(words[3]),
                            Stream.of(words).skip(4).map(AddressRange::parse).toList()));
            }
        }
        return new Wanted(entries, pool, exempt, Set.of(), lan, sources, List.of(), Wanted.OwnLan.INTERCEPT);
    }

    public Sinks sinks() {
        return new Sinks(
                Sink.foreach(connection -> connection
                        .flow()
                        .join(server(connection))
                        .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                        .run(system)),
                _ -> false,
                Sink.foreach(this::serve));
    }

    private Flow<ByteString, ByteString, ?> server(InterceptedConnection connection) {
        Flow<ByteString, ByteString, ?> bytes = Flow.of(ByteString.class);
        String host = connection.destination().getHostString();
        Duration timeout = Duration.ofSeconds(10);
        return switch (connection.destination().getPort()) {
            case 7 -> bytes;
            case 9 ->
                bytes.fold(0, (count, data) -> count + data.size())
                        .map(count -> ByteString.fromString(count + " bytes\n"));
            case 5201 ->
                relayFrom.isPresent()
                        ? TcpDialer.get(system).dialFrom(relayFrom.get(), host, 5201, timeout)
                        : TcpDialer.get(system).dial(host, 5201, timeout);
            default ->
                bytes.take(1)
                        .map(_ -> ByteString.fromString(
                                "HTTP/1.0 200 OK\r\n\r\n" + connection.source().getHostString() + " to "
                                        + AddressText.of(connection.destination())));
        };
    }

    private void serve(InterceptedDatagram datagram) throws IOException {
        switch (datagram.destination().getPort()) {
            case 53 -> {
                Message query = new Message(datagram.data().toArray());
                Message answer = new Message(query.getHeader().getID());
                answer.getHeader().setFlag(Flags.QR);
                answer.getHeader().setFlag(Flags.RA);
                answer.addRecord(query.getQuestion(), Section.QUESTION);
                if (query.getQuestion().getType() == Type.A) {
                    InetAddress address = AddressRange.parse("100.64.0.9").address();
                    answer.addRecord(
                            new ARecord(query.getQuestion().getName(), DClass.IN, 60, address), Section.ANSWER);
                }
                datagram.reply(ByteString.fromArray(answer.toWire()));
            }
            case 5201 ->
                relays.computeIfAbsent(datagram.source(), _ -> relay(datagram)).offer(datagram.data());
            default -> datagram.reply(datagram.data());
        }
    }

    private BoundedSourceQueue<ByteString> relay(InterceptedDatagram first) {
        return Source.<ByteString>queue(4096)
                .via(UdpSocket.to(
                        system.classicSystem(), List.of(first.destination().getAddress()), 5201, relayFrom))
                .to(Sink.foreach(first::reply))
                .run(system);
    }
}
