package io.zitipekko.actors.tunneler.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NetworksTest {
    /** Its key sorts last, so only the order of joining can make it win. */
    private static final Membership WORK = member("z", "root of work", "ziti.work.example:1280");

    private static final Membership OTHER = member("a", "root of other", "vpn.other.example:443");

    private Instant now = Instant.EPOCH;
    private Networks networks = new Networks(() -> now);
    private DialTable table = DialTable.of(networks);
    private final Map<String, Catalog> catalogs = new TreeMap<>();

    private static Membership member(String key, String root, String controller) {
        return new Membership(key, List.of(root), List.of(controller));
    }

    private void join(boolean older, Membership... identities) {
        networks.setIdentities(List.of(identities), older);
        catalogs.keySet().retainAll(Stream.of(identities).map(Membership::key).toList());
        Stream.of(identities).forEach(identity -> catalogs.putIfAbsent(identity.key(), Catalog.unavailable("away")));
        compare();
    }

    /** @param services each as NAME=ADDRESS, or NAME=ADDRESS=PORT */
    private void offer(Membership identity, String... services) {
        catalogs.put(
                identity.key(),
                new Catalog(
                        "laptop",
                        "",
                        Rank.DEFAULT,
                        Stream.of(services).map(NetworksTest::service).toList(),
                        Optional.empty()));
        compare();
    }

    private static Service service(String text) {
        String[] parts = (text + "=80").split("=", -1);
        String config = "{\"protocols\":[\"tcp\"],\"addresses\":[\"%s\"],\"portRanges\":[{\"low\":%s,\"high\":%2$s}]}"
                .formatted(parts[1], parts[2]);
        return new Service(
                parts[0],
                parts[0],
                true,
                true,
                false,
                Map.of("intercept.v1", config),
                OptionalInt.empty(),
                Optional.empty());
    }

    private void compare() {
        table = table.next(
                catalogs.entrySet().stream()
                        .map(each -> new ServedIdentity(each.getKey(), Overlay.unavailable(""), each.getValue()))
                        .toList(),
                true,
                AllowList.OPEN);
    }

    private void restart(Membership... identities) {
        List<Network> stored = networks.all();
        networks = new Networks(() -> now);
        networks.restore(stored, () -> {});
        table = DialTable.of(networks);
        catalogs.clear();
        join(true, identities);
    }

    private String network(Optional<DialedService> service) {
        return service.map(found -> table.owners().networkOf(found.identity().key()))
                .orElse("none");
    }

    private String at(String host, int port) {
        InetSocketAddress program = new InetSocketAddress("127.0.0.1", 1);
        return network(table.find(
                IpLiteral.matches(host)
                        ? new Client(Protocol.TCP, program, new InetSocketAddress(host, port))
                        : new Client(Protocol.TCP, program, new InetSocketAddress("100.64.0.9", port), host)));
    }

    private String at(String host) {
        return at(host, 80);
    }

    @ParameterizedTest
    @CsvSource({
        "db.ziti,          db.ziti,          db.ziti",
        "db.corp.test,     *.corp.test,      DB.corp.test.",
        "*.corp.test,      db.corp.test,     db.corp.test",
        "*.corp.test,      *.eu.corp.test,   db.eu.corp.test",
        "*.eu.corp.test,   *.corp.test,      db.eu.corp.test",
        "corp.test,        *.corp.test,      corp.test",
        "10.1.2.3,         10.0.0.0/8,       10.1.2.3",
        "10.0.0.0/8,       10.1.2.0/24,      10.1.2.3",
        "10.1.2.0/24,      10.1.2.0/24,      10.1.2.3",
        "fd00:1::/64,      fd00::/8,         fd00:1::7",
        "db.ziti,          0.0.0.0/0,        db.ziti"
    })
    void aNameStaysWithItsNetworkWhateverBecomesOfThat(String ofWork, String ofOther, String dialed) {
        join(false, WORK);
        offer(WORK, "db=" + ofWork);
        join(false, OTHER, WORK);
        offer(OTHER, "db=" + ofOther, "ssh=" + ofOther + "=22");
        assertThat(List.of(at(dialed), at(dialed, 22), network(table.named("db"))))
                .containsExactly("work", "none", "work");

        offer(WORK);
        assertThat(List.of(at(dialed), network(table.named("db"))))
                .as("withdrawn")
                .containsOnly("none");

        restart(OTHER, WORK);
        offer(OTHER, "db=" + ofOther);
        now = now.plusSeconds(3_600);
        compare();
        assertThat(List.of(at(dialed), network(table.named("db")))).as("away").containsOnly("none");
        assertThat(network(table.named("db@other"))).isEqualTo("other");

        offer(WORK, "db=" + ofWork);
        assertThat(List.of(at(dialed), network(table.named("db")), network(table.named("db@work"))))
                .containsOnly("work");
    }

    @Test
    void aWiderAddressKeepsWhatNoOtherNetworkHas() {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.corp.test", "lan=10.1.0.0/16");
        offer(OTHER, "all=*.corp.test", "wan=10.0.0.0/8");

        assertThat(List.of(at("web.corp.test"), at("10.2.0.1"))).containsOnly("other");
        assertThat(table.owners().enclosed()).containsExactly(Name.host("db.corp.test"));
    }

    @Test
    void theFirstNetworkDoesNotTakeANameThatTheSecondHadBefore() {
        join(false, WORK, OTHER);
        offer(OTHER, "db=db.ziti");
        offer(WORK);
        offer(WORK, "db=db.ziti");

        assertThat(List.of(at("db.ziti"), at("db.work.ziti"))).containsExactly("other", "work");
        assertThat(table.hidden()).isEmpty();
        assertThat(table.detour(table.named("db@work").orElseThrow()))
                .contains("db.ziti belongs to network other. Reach db of network work at db.work.ziti");
    }

    @Test
    void theFasterLoginDoesNotDecideButANewNetworkIsAwaitedOnlyBriefly() {
        join(false, WORK, OTHER);
        offer(OTHER, "db=db.ziti");
        assertThat(at("db.ziti")).isEqualTo("none");
        assertThat(table.owners().isProvisional()).isTrue();

        now = now.plus(Networks.GRACE);
        compare();
        assertThat(at("db.ziti")).isEqualTo("other");
        assertThat(table.owners().isProvisional()).isFalse();
    }

    @Test
    void aNetworkFromBeforeTheRecordIsAwaitedUntilTheUserDecides() {
        join(true, WORK);
        join(false, WORK, OTHER);
        offer(OTHER, "db=db.ziti");
        now = now.plusSeconds(3_600);
        compare();
        assertThat(at("db.ziti")).isEqualTo("none");
        assertThat(table.detour(table.named("db@other").orElseThrow()).orElseThrow())
                .contains("may belong to network work");

        networks.stopWaiting();
        compare();
        assertThat(at("db.ziti")).isEqualTo("other");
    }

    @Test
    void aMovedNameStaysMovedAndBothServicesKeepAnAlias() {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER, "db=db.ziti");
        networks.move(networks.namesMatching("db.ziti"), "other");
        restart(WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER, "db=db.ziti");

        assertThat(List.of(at("db.ziti"), at("db.other.ziti"), at("db.work.ziti")))
                .containsExactly("other", "other", "work");
    }

    @Test
    void leavingANetworkFreesItsNames() {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER, "db=db.ziti");
        join(false, OTHER);

        assertThat(List.of(at("db.ziti"), at("db.other.ziti"), network(table.named("db"))))
                .containsOnly("other");
    }

    @ParameterizedTest
    @CsvSource({
        "a new invitation,     y, root of work, ziti.work.example:1280",
        "a new address,        z, root of work, new.work.example:1280",
        "a new CA,             z, new root,     ziti.work.example:1280",
        "a reinstalled server, y, new root,     ziti.work.example:1280"
    })
    void aNetworkKeepsItsNamesAfter(String change, String key, String root, String controller) {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER, "db=db.ziti");
        Membership renewed = member(key, root, controller);
        if (!key.equals(WORK.key())) {
            join(false, OTHER, WORK, renewed);
        }
        catalogs.remove(key);
        join(false, OTHER, renewed);
        assertThat(at("db.ziti")).as(change).isEqualTo("none");

        offer(renewed, "db=db.ziti");
        assertThat(at("db.ziti")).as(change).isEqualTo("work");
    }

    @Test
    void neitherTheSameRootNorAClaimedAddressAloneMakesOneNetwork() {
        join(
                false,
                WORK,
                member("b", "root of work", "staging.work.example:1280"),
                new Membership("c", List.of("own root", "root of work"), WORK.controllers()),
                member("d", "root of work", "ziti.work.example:1280"),
                member("e", "fourth root", "192.0.2.7:443"));

        assertThat(networks.all())
                .map(network -> network.name() + network.identities())
                .containsExactly("work[z, d]", "staging[b]", "work-2[c]", "192-0-2-7[e]");
    }

    @Test
    void aRefusedIdentityGivesWayToAnotherOfItsNetwork() {
        Membership first = member("y", "root of work", "ziti.work.example:1280");
        join(false, first, WORK);
        offer(first, "db=db.ziti");
        offer(WORK, "db=db.ziti");

        for (List<String> turn : List.of(List.of("y", "z"), List.of("z", "y"), List.of("y", "z"))) {
            networks.demote(turn.get(0));
            compare();
            assertThat(table.named("db"))
                    .map(service -> service.identity().key())
                    .contains(turn.get(1));
        }
    }

    @Test
    void aDamagedIdentityKeepsItsNames() {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER);
        restart(new Membership(WORK.key(), List.of(), List.of()), OTHER);
        offer(OTHER, "db=db.ziti");

        assertThat(at("db.ziti")).isEqualTo("none");
    }

    @Test
    void aServiceCannotPassForThatOfAnotherNetwork() {
        join(false, WORK, OTHER);
        offer(WORK);
        offer(OTHER, "db@work=x.ziti");

        assertThat(table.named("db@work")).isEmpty();
    }

    @Test
    void aNetworkThatKeepsInventingNamesDisplacesOnlyItsOwn() {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER);
        networks.assignNames(Map.of(
                OTHER.key(),
                IntStream.range(0, Networks.MAX_WITHDRAWN + 500)
                        .mapToObj(i -> Name.service("s" + i))
                        .toList()));
        networks.assignNames(Map.of(OTHER.key(), List.of()));

        assertThat(networks.all()).map(network -> network.names().size()).containsExactly(2, Networks.MAX_WITHDRAWN);
    }

    @Test
    void anAbsentNetworkWithholdsItsNamesButAWithdrawnOneMayBePublic() {
        join(false, WORK);
        offer(WORK, "db=db.ziti", "zone=*.corp.test", "portal=portal.vendor.test", "exit=0.0.0.0/0");
        offer(WORK, "zone=*.corp.test", "exit=0.0.0.0/0");
        restart(WORK);
        assertThat(table.owners().withheld()).containsOnly(Name.host("db.ziti"), Name.wildcard("corp.test"));
    }

    @Test
    void anAbsentNetworkKeepsItsSubnetsButNotItsExitNode() {
        join(false, WORK);
        offer(WORK, "old=10.9.0.0/24");
        offer(WORK, "lan=192.168.50.0/24=22", "exit=0.0.0.0/0");

        restart(WORK);

        assertThat(networks.routes())
                .containsExactly(new Route(
                        AddressRange.parse("192.168.50.0/24"), Protocol.TCP, new PortRange(22, 22), List.of()));
    }

    @Test
    void anExpiredLoginUncoversItsProviderUnlessThatIsAnotherNetworksName() {
        join(false, WORK, OTHER);
        offer(WORK, "zone=*.corp.test");
        offer(OTHER, "db=db.other.example");
        HostPort provider = new HostPort("login.corp.test", 443);
        HostPort foreign = new HostPort("db.other.example", 443);
        assertThat(networks.loginServers()).hasSize(2);

        networks.setLoginProviders(WORK.key(), List.of(provider, foreign));
        assertThat(networks.loginServers()).contains(provider).doesNotContain(foreign);

        networks.setLoginProviders(WORK.key(), List.of());
        assertThat(networks.loginServers()).doesNotContain(provider);
    }

    @Test
    void withoutItsRecordNoNetworkGetsANameUntilTheUserDecides() {
        networks.markRecordLost(".networks");
        join(true, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER, "db=db.ziti");
        assertThat(List.of(at("db.ziti"), network(table.named("db@other")))).containsExactly("none", "other");
        assertThat(table.owners().withheld()).contains(Name.host("db.ziti"));

        networks.move(List.of(Name.host("db.ziti")), "other");
        networks.stopWaiting();
        compare();
        assertThat(at("db.ziti")).isEqualTo("other");
    }

    @Test
    void aSingleNetworkNeedsNoRecord() {
        networks.markRecordLost(".networks");
        join(true, WORK);

        assertThat(networks.isRecordLost()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "db:1,                  work",
        "db:80:1,               work",
        "db@other:1,            other",
        "DB.ziti:80:1:udp,      work",
        "10.1.2.3:80:1,         other",
        "10.1.2.3@work:80:1,    work",
        "[fd00::7]:80:1,        other",
        "unknown:1,             none"
    })
    void aLocalPortBelongsToTheNetworkOfItsTarget(String port, String network) {
        join(false, WORK, OTHER);
        offer(WORK, "db=db.ziti");
        offer(OTHER, "db=10.1.0.0/16", "six=fd00::/64");

        assertThat(Forward.parse(port, "127.0.0.1")
                        .orElseThrow()
                        .network(Owners.of(networks.all()))
                        .orElse("none"))
                .isEqualTo(network);
    }
}
