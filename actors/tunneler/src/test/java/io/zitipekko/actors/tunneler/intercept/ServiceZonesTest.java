package io.zitipekko.actors.tunneler.intercept;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dns.Zones.Zone;
import io.zitipekko.actors.tunneler.network.Membership;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.address.IpLiteral;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Flow;
import org.junit.jupiter.api.Test;

class ServiceZonesTest {
    private static final DialTable TABLE = table(
            service("corp", "*.corp:80,443", List.of("*.corp"), "admin.corp:443"),
            service("cloud", "*.cloud:1-1000", List.of("*.cloud")),
            service("shells", "*.shells:22", List.of("*.shells")),
            service("ingress", "10.0.0.1:443", List.of("*.apps", "*.mixed.corp")),
            service("db", "10.0.0.2:5432", List.of("db.corp", "db.ziti")),
            service("vendor", "portal.example:443", List.of("portal.example")),
            service("wiki", "wiki.example:443", List.of("wiki.example", "web1.example")),
            service("office", "192.168.0.0/16", List.of("192.168.0.0/16")),
            service("internet", "0.0.0.0/0", List.of("0.0.0.0/0")));

    private final ServiceZones zones = new ServiceZones(
            () -> TABLE, _ -> Flow.create(), address -> address.getHostAddress().startsWith("192.168.1."));

    private static Service service(String name, String to, List<String> addresses, String... excepted) {
        Target target = Target.parse(to);
        String intercept = "{\"protocols\":[\"tcp\"],\"addresses\":[\"%s\"],\"portRanges\":%s}"
                .formatted(String.join("\",\"", addresses), Target.json(target.ports()));
        Map<String, String> configs = Map.of(
                "intercept.v1",
                intercept,
                "host.v1",
                target.hostConfig().toString(),
                ExceptedTargets.CONFIG_TYPE,
                ExceptedTargets.config(List.of(excepted)).toString());
        return new Service(name, name, true, true, false, configs, OptionalInt.empty(), Optional.empty());
    }

    private static ServedIdentity identity(String key, Service... services) {
        Catalog catalog = new Catalog(key, "", Rank.DEFAULT, List.of(services), Optional.empty());
        return new ServedIdentity(key, Overlay.unavailable("a test"), catalog);
    }

    private static DialTable table(Service... services) {
        return DialTable.EMPTY.next(List.of(identity("alice", services)), true, AllowList.OPEN);
    }

    private static String shown(Optional<Zone> zone) {
        return zone.map(found -> found.service() + " " + found.reach()).orElse("none");
    }

    @Test
    void onlyAHostThatDialsTheVeryNameDecidesWhatItIs() {
        Map.of(
                        "a.b.corp", "corp EXISTENCE",
                        "corp", "corp EXISTENCE",
                        "a.apps", "ingress OPENZITI",
                        "apps", "none",
                        "a.mixed.corp", "corp RECORDS",
                        "db.corp", "corp RECORDS",
                        "db.ziti", "none",
                        "portal.example", "vendor RECORDS",
                        "wiki.example", "wiki ALIASES",
                        "web1.example", "none")
                .forEach((name, zone) ->
                        assertThat(shown(zones.of(name))).as(name).isEqualTo(zone));
    }

    @Test
    void theHostOfASubnetNamesItsAddressesUnlessTheyAreTheMachinesOwnLan() {
        assertThat(Stream.of("192.168.0.5", "192.168.1.5", "203.0.113.5")
                        .map(address -> shown(zones.of(IpLiteral.parse(address).orElseThrow()))))
                .containsExactly("office EXISTENCE", "none", "none");
    }

    @Test
    void anotherNetworkIsNeitherAskedAboutANameNorTheTargetOfItsAlias() {
        Networks networks = new Networks(InstantSource.system());
        networks.setIdentities(
                Stream.of("work", "other")
                        .map(key ->
                                new Membership(key, List.of("root of " + key), List.of("ziti." + key + ".example:443")))
                        .toList(),
                false);
        ServedIdentity other = identity("other", service("all", "*.corp", List.of("*.corp")));
        DialTable both = DialTable.of(networks)
                .next(
                        List.of(identity("work", service("eu", "*.eu.corp", List.of("*.eu.corp"))), other),
                        true,
                        AllowList.OPEN);
        DialTable away = both.next(
                List.of(new ServedIdentity("work", Overlay.unavailable("a test"), Catalog.unavailable("away")), other),
                true,
                AllowList.OPEN);
        ServiceZones withBoth = new ServiceZones(() -> both, _ -> Flow.create(), _ -> false);
        ServiceZones withOne = new ServiceZones(() -> away, _ -> Flow.create(), _ -> false);

        assertThat(shown(withBoth.of("db.eu.corp"))).isEqualTo("eu@work EXISTENCE");
        assertThat(withBoth.standsIn("db.corp", "db.eu.corp")).isFalse();
        assertThat(withBoth.standsIn("db.eu.corp", "db.corp")).isFalse();
        assertThat(shown(withOne.of("db.eu.corp"))).isEqualTo("none");
        assertThat(shown(withOne.of("db.corp"))).isEqualTo("all@other EXISTENCE");
    }

    @Test
    void aCanonicalNameMustReachAllThatItsAliasReaches() {
        assertThat(Stream.of("app1.corp", "db.corp", "vm.cloud", "vm.shells", "lb.example", "admin.corp")
                        .filter(target -> zones.standsIn(target, "app.corp")))
                .containsExactly("app1.corp", "db.corp", "vm.cloud");
        assertThat(zones.standsIn("app1.corp", "admin.corp"))
                .as("it is cut out")
                .isFalse();
        assertThat(zones.standsIn("web1.example", "wiki.example")).isTrue();
    }
}
