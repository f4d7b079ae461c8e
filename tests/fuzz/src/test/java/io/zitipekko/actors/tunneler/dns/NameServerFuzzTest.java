package io.zitipekko.actors.tunneler.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** DNS messages from clients and upstreams: nothing throws, and replies are valid. */
class NameServerFuzzTest {
    private static final ByteString QUERY = ByteString.fromArray(query("db.ziti.", Type.MX));

    private static final Zones NO_HOSTS = new Zones() {
        @Override
        public Optional<Zone> of(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Zone> of(InetAddress address) {
            return Optional.empty();
        }

        @Override
        public boolean standsIn(String target, String alias) {
            return false;
        }
    };

    private static byte[] query(String name, int type) {
        Message query = Message.newQuery(Record.newRecord(Name.fromConstantString(name), type, DClass.IN));
        query.getHeader().setID(7);
        query.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
        return query.toWire();
    }

    static Stream<byte[]> messages() {
        return Stream.of(
                query("db.ziti.", Type.A),
                query("a.corp.", Type.AAAA),
                query("_a._tcp.corp.", Type.SRV),
                query("9.0.64.100.in-addr.arpa.", Type.PTR),
                query("0.".repeat(32) + "ip6.arpa.", Type.PTR),
                query("x.check.ziti-pekko.internal.", Type.A));
    }

    @MethodSource("messages")
    @FuzzTest
    void aQueryGetsAValidReplyOrNone(byte[] bytes) {
        ByteString message = ByteString.fromArray(bytes);
        AddressPool pool = new AddressPool(
                PoolRange.parse(PoolRange.DEFAULT), Optional.empty(), Optional.empty(), InstantSource.system());
        pool.want(WantedNames.of(List.of("db.ziti", "*.corp"), List.of()));
        ServiceRecords records = new ServiceRecords(pool, NO_HOSTS, new OverlayQueries(null, InstantSource.system()));
        NameServer server = new NameServer(records, Forwarding.NONE, NameServer.Unanswerable.REFUSED);
        Bounds.hold(bytes.length, () -> {
            server.answer(message, NameServer.Transport.UDP)
                    .toCompletableFuture()
                    .join()
                    .ifPresent(reply -> {
                        assertThat(DnsBytes.parse(reply)).isPresent();
                        assertThat(DnsBytes.id(reply)).isEqualTo(DnsBytes.id(message));
                    });
            if (DnsBytes.answers(message, QUERY)) {
                assertThat(DnsBytes.id(message)).isEqualTo(7);
            }
        });
    }
}
