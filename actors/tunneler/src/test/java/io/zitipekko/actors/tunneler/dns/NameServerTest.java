package io.zitipekko.actors.tunneler.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.tunneler.dns.NameServer.Transport;
import io.zitipekko.actors.tunneler.dns.NameServer.Unanswerable;
import io.zitipekko.actors.tunneler.dns.Upstreams.Mode;
import io.zitipekko.transport.HeldTimeouts;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

@Timeout(60)
class NameServerTest {
    private static final ActorSystem SYSTEM = ActorSystem.create("names", HeldTimeouts.config());
    private static final String LONG_TEXT = ("\"" + "x".repeat(255) + "\" ").repeat(3) + "\"end\"";

    private static final Forwarding ZONE = bytes -> {
        Message reply = DnsBytes.parse(bytes).orElseThrow();
        Record question = reply.getQuestion();
        reply.getHeader().setFlag(Flags.QR);
        Stream.of(
                        record("www.example.", Type.A, "192.0.2.1"),
                        record("long.example.", Type.TXT, LONG_TEXT),
                        record("db.ziti.", Type.MX, "5 mail.example."),
                        record("db.ziti.", Type.HTTPS, "1 . ipv4hint=192.0.2.1"),
                        record("_ldap._tcp.corp.", Type.SRV, "1 2 389 dc.corp."),
                        record("long.corp.", Type.TXT, LONG_TEXT),
                        record("secret.corp.", Type.TXT, "hidden"))
                .filter(known -> known.getName().equals(question.getName()) && known.getType() == question.getType())
                .forEach(known -> reply.addRecord(known, Section.ANSWER));
        reply.getHeader().setRcode(reply.getSection(Section.ANSWER).isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR);
        return CompletableFuture.completedStage(DnsBytes.of(reply));
    };

    private final AddressPool pool = new AddressPool(
            PoolRange.parse(PoolRange.DEFAULT),
            Optional.of(PoolRange.parse("fd00:7a::/64")),
            Optional.empty(),
            InstantSource.system());

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    private NameServer server(Forwarding forwarding) {
        return server(forwarding, OneZone.host(name -> !name.startsWith("secret"), ZONE));
    }

    private NameServer server(Forwarding forwarding, Flow<ByteString, ByteString, ?> host) {
        pool.want(WantedNames.of(List.of("db.ziti", "redis", "*.corp"), List.of()));
        Zones zones = new OneZone("corp", Zones.Reach.OPENZITI, () -> host);
        OverlayQueries queries = new OverlayQueries(SYSTEM, InstantSource.system());
        return new NameServer(new ServiceRecords(pool, zones, queries), forwarding, Unanswerable.REFUSED);
    }

    private static Record record(String name, int type, String data) {
        try {
            return Record.fromString(Name.fromString(name), type, DClass.IN, 300, data, Name.root);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Message query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name), type, DClass.IN));
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static Message ask(NameServer server, Message query, Transport transport) {
        return join(server.answer(DnsBytes.of(query), transport))
                .flatMap(DnsBytes::parse)
                .orElseThrow();
    }

    private static String ask(NameServer server, String name, int type) {
        return shown(ask(server, query(name, type), Transport.TCP));
    }

    private static String shown(Message reply) {
        return Rcode.string(reply.getRcode()) + " "
                + reply.getSection(Section.ANSWER).stream()
                        .map(Record::rdataToString)
                        .toList();
    }

    private static InetSocketAddress free() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.neighbors(1));
    }

    private InetSocketAddress listening(Forwarding forwarding) {
        InetSocketAddress address = free();
        join(NameListener.open(SYSTEM, server(forwarding), List.of(address)));
        return address;
    }

    private static Upstreams upstreams(Mode mode, InetSocketAddress... servers) {
        List<Upstream> list =
                Stream.of(servers).map(server -> new Upstream(server, false)).toList();
        return new Upstreams(SYSTEM, () -> list, mode, List.of());
    }

    @Test
    void aServiceHasAddressesThatLeadBackToItsName() {
        NameServer server = server(Forwarding.NONE);
        List<InetAddress> addresses = pool.addresses("a.b.corp");

        assertThat(ask(server, "A.b.CORP.", Type.A))
                .isEqualTo("NOERROR [" + addresses.get(0).getHostAddress() + "]");
        assertThat(ask(server, query("a.b.corp.", Type.AAAA), Transport.UDP).getSection(Section.ANSWER))
                .map(record -> ((AAAARecord) record).getAddress().getHostAddress())
                .containsExactly(addresses.get(1).getHostAddress());
        assertThat(addresses)
                .map(address -> ask(server, ReverseMap.fromAddress(address).toString(), Type.PTR))
                .containsExactly("NOERROR [a.b.corp.]", "NOERROR [a.b.corp.]");
        assertThat(ask(server, "redis.ziti-pekko.internal.", Type.A)).isEqualTo(ask(server, "redis.", Type.A));
        assertThat(ask(server, "www.example.", Type.A)).isEqualTo("REFUSED []");
    }

    @Test
    void anUpstreamAddsRecordsToAServiceButNeitherDeniesItNorLeadsPastIt() {
        NameServer server = server(ZONE);

        assertThat(ask(server, "db.ziti.", Type.MX)).isEqualTo("NOERROR [5 mail.example.]");
        assertThat(ask(server, "db.ziti.", Type.TXT)).isEqualTo("NOERROR []");
        assertThat(ask(server, "db.ziti.", Type.HTTPS)).isEqualTo("NOERROR []");
        assertThat(ask(server, "other.ziti.", Type.A)).isEqualTo("NXDOMAIN []");
    }

    @Test
    void aLongReplyIsTruncatedToWhatTheClientTakes() {
        NameServer server = server(ZONE);
        Message query = query("long.example.", Type.TXT);

        assertThat(ask(server, query, Transport.UDP).getHeader().getFlag(Flags.TC))
                .isTrue();
        query.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
        assertThat(shown(ask(server, query, Transport.UDP)))
                .contains(record("any.", Type.TXT, LONG_TEXT).rdataToString());
    }

    @Test
    void aDatagramIsNeverLongerThan1232Bytes() {
        Forwarding wordy = bytes -> {
            Message reply = DnsBytes.parse(join(ZONE.ask(bytes))).orElseThrow();
            reply.addRecord(record("more.example.", Type.TXT, LONG_TEXT), Section.ANSWER);
            return CompletableFuture.completedStage(DnsBytes.of(reply));
        };
        Message query = query("long.example.", Type.TXT);
        query.addRecord(new OPTRecord(4096, 0, 0), Section.ADDITIONAL);

        assertThat(ask(server(wordy), query, Transport.UDP).getHeader().getFlag(Flags.TC))
                .isTrue();
    }

    @Test
    void onlyNeighborsAreAnswered() {
        assertThat(Stream.of("127.0.0.1", "10.1.2.3", "100.127.0.1", "fd00::1", "100.128.0.1", "3fff:1::1")
                        .filter(client -> new Neighbors().include(new InetSocketAddress(client, 0).getAddress())))
                .containsExactly("127.0.0.1", "10.1.2.3", "100.127.0.1", "fd00::1");
    }

    @Test
    void aWildcardForASearchDomainLeavesOtherNamesAlone() {
        NameServer server = server(ZONE).searching(() -> new SearchList(List.of("corp"), 5));
        pool.want(WantedNames.of(List.of("db.ziti", "*.corp"), List.of("ctrl")));

        for (String typed : List.of("ctrl", "db.ziti", "www.example", "wiki.corp")) {
            assertThat(ask(server, typed + ".corp.", Type.A)).as(typed).isEqualTo("NXDOMAIN []");
        }
        for (String typed : List.of("wiki", "unknown.example")) {
            assertThat(ask(server, typed + ".corp.", Type.A)).as(typed).startsWith("NOERROR [100.");
        }
    }

    @Test
    void anExceptionFailsOnlyItsQuery() throws IOException {
        SimpleResolver client = new SimpleResolver(listening(_ -> {
            throw new IllegalStateException("broken on purpose");
        }));

        assertThat(shown(client.send(query("www.example.", Type.A)))).isEqualTo("SERVFAIL []");
        assertThat(shown(client.send(query("db.ziti.", Type.A)))).startsWith("NOERROR [100.");
    }

    @Test
    void anUnknownVersionOfEdnsIsRefused() {
        Message query = query("db.ziti.", Type.A);
        query.addRecord(new OPTRecord(1232, 0, 1), Section.ADDITIONAL);

        assertThat(ask(server(ZONE), query, Transport.UDP).getRcode()).isEqualTo(Rcode.BADVERS);
    }

    @Test
    void aQueryPassesADeadUpstreamAndFallsBackToTcp() throws IOException {
        SimpleResolver client = new SimpleResolver(listening(upstreams(Mode.SERIAL, free(), listening(ZONE))));
        client.setEDNS(null);

        assertThat(shown(client.send(query("www.example.", Type.A)))).isEqualTo("NOERROR [192.0.2.1]");
        assertThat(shown(client.send(query("long.example.", Type.TXT))))
                .contains(record("any.", Type.TXT, LONG_TEXT).rdataToString());
    }

    @Test
    void inParallelModeOneServerThatKnowsTheNameIsEnough() {
        Forwarding denying = bytes -> {
            Message reply = DnsBytes.parse(bytes).orElseThrow();
            reply.getHeader().setFlag(Flags.QR);
            reply.getHeader().setRcode(Rcode.NXDOMAIN);
            return CompletableFuture.completedStage(DnsBytes.of(reply));
        };
        InetSocketAddress[] servers = {listening(denying), listening(ZONE)};

        assertThat(ask(server(upstreams(Mode.PARALLEL, servers)), "www.example.", Type.A))
                .contains("192.0.2.1");
        assertThat(ask(server(upstreams(Mode.SERIAL, servers)), "www.example.", Type.A))
                .isEqualTo("NXDOMAIN []");
    }

    @Test
    void equalQueriesShareOneExchangeWhichIgnoresForeignReplies() throws IOException {
        try (DatagramSocket upstream = new DatagramSocket(free())) {
            Upstreams upstreams = upstreams(Mode.SERIAL, (InetSocketAddress) upstream.getLocalSocketAddress());
            ByteString query = DnsBytes.of(query("www.example.", Type.A));
            List<CompletionStage<ByteString>> replies = IntStream.rangeClosed(0, Upstreams.MAX_QUERIES)
                    .mapToObj(id -> upstreams.ask(DnsBytes.withId(query, id)))
                    .toList();
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            upstream.receive(packet);
            ByteString asked = ByteString.fromArray(packet.getData(), 0, packet.getLength());
            ByteString other = DnsBytes.withId(DnsBytes.of(query("db.ziti.", Type.MX)), DnsBytes.id(asked));
            for (ByteString answered : List.of(other, asked)) {
                packet.setData(join(ZONE.ask(answered)).toArray());
                upstream.send(packet);
            }

            assertThat(join(replies.get(7))).isEqualTo(join(ZONE.ask(DnsBytes.withId(query, 7))));
            assertThat(upstreams.refused()).isEqualTo(1);
        }
    }

    @Test
    void itNeverForwardsToItself() {
        InetSocketAddress own = listening(ZONE);
        Upstreams upstreams = new Upstreams(SYSTEM, () -> List.of(new Upstream(own, false)), Mode.SERIAL, List.of(own));

        assertThat(ask(server(upstreams), "www.example.", Type.A)).isEqualTo("REFUSED []");
    }

    @Test
    void aTakenAddressIsNamedAndTheOthersAreReleased() {
        InetSocketAddress first = free();
        InetSocketAddress taken = listening(ZONE);

        assertThatThrownBy(() -> join(NameListener.open(SYSTEM, server(ZONE), List.of(first, taken))))
                .hasMessageContaining(":" + taken.getPort())
                .hasMessageContaining("already in use");
        join(join(NameListener.open(SYSTEM, server(ZONE), List.of(first))).close());
    }

    @Test
    void theHostOfAWildcardAnswersForAllowedNames() {
        NameServer server = server(Forwarding.NONE);

        assertThat(ask(server, "_ldap._tcp.corp.", Type.SRV)).isEqualTo("NOERROR [1 2 389 dc.corp.]");
        assertThat(ask(server, "long.corp.", Type.TXT))
                .contains(record("any.", Type.TXT, LONG_TEXT).rdataToString());
        assertThat(ask(server, "secret.corp.", Type.TXT)).isEqualTo("NOERROR []");
        assertThat(ask(server(ZONE, OneZone.host(_ -> true, Forwarding.NONE)), "a.corp.", Type.MX))
                .isEqualTo("SERVFAIL []");
    }

    @Test
    void repliesInTheFormsOfOpenZitisHostsAreUnderstood() {
        assertThat(hostSays("\"status\":0,\n\"answer\":[{\"type\":15,\"ttl\":9,\"priority\":5,\"data\":\"mx.corp\"}]"))
                .isEqualTo("NOERROR [5 mx.corp.]");
        assertThat(hostSays("\"status\":2")).isEqualTo("NOERROR []");
        assertThat(hostSays("\"status\":2,\"answer\":null,\"comment\":\"lookup a.corp: no such host\""))
                .isEqualTo("NOERROR []");
        assertThat(hostSays("\"status\":2,\"answer\":null,\"comment\":\"i/o timeout\""))
                .isEqualTo("SERVFAIL []");
        assertThat(hostSays("\"status\":2,\"answer\":null,\"comment\":\"lookup a.corp: server misbehaving\""))
                .isEqualTo("SERVFAIL []");
    }

    private String hostSays(String fields) {
        Flow<ByteString, ByteString, ?> host = Flow.of(ByteString.class)
                .map(query -> ResolverMessage.decode(query).orElseThrow().id())
                .map(id -> ByteString.fromString("{\"id\":" + id + "," + fields + "}"));
        return ask(server(ZONE, host), "a.corp.", Type.MX);
    }

    @Test
    void upstreamsAreReadAsOpenZitiWritesThem() {
        assertThat(Stream.of("udp://10.0.0.2:5353", "TCP://[fd00::2]", "10.0.0.2", "fd00::2")
                        .map(Upstream::parse))
                .map(Upstream::toString)
                .containsExactly(
                        "udp://10.0.0.2:5353", "tcp://[fd00::2]:53", "udp://10.0.0.2:53", "udp://[fd00::2]:53");
        assertThatThrownBy(() -> Upstream.parse("udp://dns.example")).hasMessageContaining("an IP address");
        assertThatThrownBy(() -> Upstream.parse("10.0.0.2:0")).hasMessageContaining("10.0.0.2:0");
    }

    @Test
    void aWithheldNameIsNotForwardedUnlessItIsThatOfAController() {
        NameServer server = server(Forwarding.NONE);
        pool.want(WantedNames.of(List.of("db.ziti"), List.of("ctrl.corp"))
                .withholding(List.of("db.ziti", "web.ziti", "*.corp")));

        assertThat(List.of("WEB.ziti.", "a.b.corp."))
                .map(name -> ask(server, name, Type.A))
                .containsOnly("NXDOMAIN []");
        assertThat(List.of("ctrl.corp.", "corp.", "other.ziti."))
                .map(name -> ask(server, name, Type.A))
                .containsOnly("REFUSED []");
        assertThat(ask(server, "db.ziti.", Type.A)).startsWith("NOERROR [100.");
    }
}
