package io.zitipekko.actors.tunneler.intercept;

import static io.zitipekko.actors.tunneler.intercept.Laptop.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.overlay.Running;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No packet of an open connection leaves the machine. */
final class OpenConnectionsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private Lab lab;
    private Laptop laptop;
    private String untouched;

    @BeforeEach
    void start() {
        lab = Lab.open("dnsmasq", "conntrack", "python3");
        laptop = new Laptop(lab);
        untouched = laptop.rules();
        assertThat(laptop.up()).startsWith(Laptop.ALL_WELL);
    }

    @AfterEach
    void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void connectionsGoOnWhateverIsFlushed() {
        laptop.host.run(
                "nft 'table ip wall { chain out { type filter hook output priority 0; ct state new counter; }; }'");
        List<Running> clients = laptop.clientsOfAllKinds();

        for (String flush : List.of("conntrack -F", "nft flush ruleset")) {
            laptop.host.run(flush);
            clients.forEach(client -> assertThat(ask(client, flush)).isEqualTo(flush));
        }
        laptop.host.run("ip rule flush; ip rule add pref 32766 lookup main");
        // Datagrams are dropped until the rules are back.
        clients.subList(0, 2).forEach(client -> assertThat(ask(client, "again")).isEqualTo("again"));

        laptop.assertNothingLeft();
    }

    @Test
    void afterSigkillClientsFailAndTheGuardGoesWithTheLastOfThem() {
        List<Running> clients = laptop.clientsOfAllKinds();
        Running ended = laptop.client("10.9.0.5", "tcp");
        assertThat(ask(ended, "bye")).isEqualTo("the end");

        laptop.tunneler.handle().destroyForcibly();
        await().atMost(PATIENCE).until(() -> !laptop.rules().contains("fwmark"));

        clients.forEach(client -> assertThat(ask(client, "secret")).endsWith("Error"));
        assertThat(ask(ended, "secret")).isNotEqualTo("secret");
        assertThat(laptop.address("outside.example")).isEqualTo("192.0.2.7");
        assertThat(laptop.rules()).contains("ziti_pekko_guard");
        clients.forEach(Running::finish);
        ended.finish();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(laptop.rules()).isEqualTo(untouched));
        laptop.assertNothingLeft();
    }

    @Test
    void theGuardOutlivesAllProcessesAndDatagramsGoOnAfterARestart() {
        Running datagrams = laptop.client("web.ziti", "udp");
        Running stream = laptop.client("10.9.0.5", "tcp");
        assertThat(ask(stream, "bye")).isEqualTo("the end");
        ProcessHandle jvm = laptop.tunneler.handle();

        // The children die first, so that none cleans up.
        jvm.descendants().toList().forEach(ProcessHandle::destroyForcibly);
        jvm.destroyForcibly();
        laptop.tunneler.finish();
        await().atMost(PATIENCE).until(() -> !laptop.rules().contains("table inet ziti_pekko\n"));
        assertThat(ask(stream, "secret")).isNotEqualTo("secret");
        assertThat(ask(datagrams, "secret")).endsWith("Error");

        assertThat(laptop.up()).startsWith(Laptop.ALL_WELL);
        // The socket first reports the ICMP message of the guard.
        assertThat(List.of(ask(datagrams, "again"), ask(datagrams, "again"))).endsWith("again");
        laptop.assertNothingLeft();
        datagrams.finish();
        laptop.tunneler.finish();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(laptop.rules()).isEqualTo(untouched));
    }
}
