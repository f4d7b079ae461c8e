package io.zitipekko.api.dashboard;

import static io.zitipekko.actors.controller.status.LinkStatus.State.CONNECTED;
import static io.zitipekko.actors.controller.status.LinkStatus.State.DUPLICATE;
import static io.zitipekko.actors.controller.status.LinkStatus.State.FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.zitipekko.actors.controller.event.fabric.RouterEvent;
import io.zitipekko.actors.controller.event.fabric.UsageCopy;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.status.CircuitSockets;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.fleet.FleetNode;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.api.dashboard.Snapshot.Link;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class DashboardDataTest {
    private final ExampleNetwork network = new ExampleNetwork();

    @Test
    void aSmallMapHasEveryLinkWithWhatIsKnownOfIt() {
        List.of("a", "b", "c").forEach(network::router);
        network.link("a", "b", CONNECTED, Duration.ofMillis(12));
        network.link("b", "a", DUPLICATE, Duration.ofMillis(12));
        network.link("b", "c", CONNECTED, ExampleNetwork.UNMEASURED);
        network.link("c", "a", FAILED, Duration.ofMillis(3));
        network.report("a", Map.of("a-b", 500.0));

        assertThat(Overview.of(network.snapshot(), "").links())
                .extracting(Link::id, Link::state, Link::latency, Link::traffic)
                .containsExactly(
                        tuple("c-a", "failed", 3.0, 0L),
                        tuple("a-b", "up", 12.0, 1000L),
                        tuple("b-c", "up", null, null));

        Tables tables = new Tables(network.snapshot(), network.fabric, new Search("B", 0, 5), Instant.EPOCH);
        assertThat(tables.links("").rows()).extracting(Link::id).containsExactly("a-b", "b-c");
        assertThat(tables.links("c").rows()).extracting(Link::id).containsExactly("b-c");

        network.traffic.on(new RouterEvent(Instant.EPOCH, "router-offline", new RouterId("a"), "a", ""));
        assertThat(network.snapshot().links).extracting(Link::traffic).containsOnlyNulls();
    }

    @Test
    void reachableMembersOfTheActorClusterAreMarked() {
        List.of("a", "b", "c").forEach(network::router);
        network.fabric.actorCluster = List.of(
                new FleetNode(FleetNode.Type.CONTROLLER, "c", "c:6263", true),
                new FleetNode(FleetNode.Type.ROUTER, "a", "a:6263", true),
                new FleetNode(FleetNode.Type.ROUTER, "b", "b:6263", false));

        assertThat(network.snapshot().routers)
                .extracting(Snapshot.Router::inActorCluster)
                .containsExactly(true, false, false);
        assertThat(network.snapshot().controllers)
                .extracting(Snapshot.Controller::inActorCluster)
                .containsExactly(true);
    }

    @Test
    void tlsThatNobodyReportsIsUnknown() {
        List.of("a", "b").forEach(network::router);
        network.link("a", "b", CONNECTED, Duration.ofMillis(12));
        network.report("a", Map.of("a-b", 500.0));

        assertThat(network.snapshot().links).extracting(Link::tls).containsExactly("unknown");
        assertThat(network.snapshot().routers).extracting(Snapshot.Router::sdks).containsOnlyNulls();
    }

    @Test
    void aLargeMapKeepsWhatIsBrokenOrBusyAndCountsTheRest() {
        for (int i = 0; i < 700; i++) {
            network.router("r" + i);
        }
        for (int i = 100; i < 200; i++) {
            for (int j = i + 1; j < 200; j++) {
                network.link("r" + i, "r" + j, i == 198 ? FAILED : CONNECTED, Duration.ofMillis(j));
            }
        }
        network.report("r150", Map.of("r150-r160", 1.0));
        Snapshot snapshot = network.snapshot(new HealthBody.Problem("r99", "is offline"));

        Overview map = Overview.of(snapshot, "");

        assertThat(map.routers())
                .hasSize(Overview.MAX_ROUTERS)
                .anyMatch(router -> router.name().equals("r99"));
        assertThat(map.links()).extracting(Link::id).containsExactly("r198-r199", "r150-r160");
        assertThat(map.counts()).extracting("routers", "links", "linksUp").containsExactly(700, 4950, 4949L);
        assertThat(Overview.of(snapshot, "r120").links())
                .hasSize(Overview.CHOSEN_LINKS)
                .allMatch(link -> link.touches("r120"));
    }

    @Test
    void tablesAreSearchedAndPagedAndAnOffsetPastTheEndGivesTheLastPage() {
        List.of("db3", "DB1", "db2", "web")
                .forEach(name -> network.service(name, name.equals("web") ? "public" : "private"));

        assertThat(services(new Search("dB", 0, 2))).containsExactly("DB1", "db2");
        assertThat(services(new Search("db", Integer.MAX_VALUE, 2))).containsExactly("db3");
        assertThat(services(new Search("#pub", 0, 2))).containsExactly("web");
        assertThat(services(new Search("mail", 4, 2))).isEmpty();
    }

    @Test
    void aCircuitHasTheLargerCountOfItsDirectBytesButNoPermissionThatTheNetworkHasWithdrawn() {
        network.router("a");
        network.service("db", "private");
        Service db = network.snapshot().service("db");
        network.fabric.circuits.put(
                "c1",
                new CircuitStatus(
                        new CircuitId("c1"),
                        "alice",
                        db.id(),
                        new TerminatorId("t1"),
                        List.of(new RouterId("a")),
                        List.of(),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        Map.of(CircuitStatus.MAY_GO_DIRECT, "true"),
                        CircuitSockets.UNKNOWN));
        for (Map<String, Long> bytes :
                List.of(Map.of("direct.ingress.tx", 5L, "ingress.tx", 100L), Map.of("direct.egress.rx", 70L))) {
            network.traffic.on(new UsageCopy(new UsageEvent(
                    Instant.EPOCH,
                    "a",
                    0,
                    Duration.ofMinutes(1),
                    List.of(new UsageEvent.Circuit("c1", Map.of(), bytes)))));
        }

        Tables tables = new Tables(network.snapshot(), network.fabric, new Search("", 0, 5), Instant.EPOCH);

        assertThat(tables.circuits(db).rows())
                .extracting(Tables.CircuitRow::directBytes, Tables.CircuitRow::mayGoDirect)
                .containsExactly(tuple(70L, false));
        assertThat(tables.service(db).details().noDirect()).contains("direct on");
    }

    private List<String> services(Search search) {
        return new Tables(network.snapshot(), network.fabric, search, Instant.EPOCH)
                .services().rows().stream().map(Tables.ServiceRow::name).toList();
    }

    @Test
    void viewersShareOneResultWhichIsKeptLongerIfItTookLonger() {
        AtomicLong nanos = new AtomicLong();
        List<Duration> delays = new ArrayList<>();
        List<Runnable> expiries = new ArrayList<>();
        SharedResult<Long> shared = new SharedResult<>(() -> nanos.addAndGet(1_000_000_000), nanos::get, delay -> {
            delays.add(delay);
            return expiries::add;
        });

        assertThat(List.of(shared.get(), shared.get()))
                .allSatisfy(result -> assertThat(result).isCompletedWithValue(1_000_000_000L));
        assertThat(delays)
                .as("19 times the work, but no more than ten seconds")
                .containsExactly(Duration.ofSeconds(10));

        expiries.get(0).run();
        assertThat(shared.get()).isCompletedWithValue(2_000_000_000L);
    }
}
