package io.zitipekko.actors.tunneler.tproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A laptop between a server and a neighbor. It has strict reverse path filtering, and no default route. */
final class TproxyIT {
    private static final String CURL = "curl -gsS -m 20 ";
    private static final String DIG = "dig +short +tries=1 +time=20 web.ziti @";
    private static final String STATE =
            "nft list ruleset; for f in -4 -6; do ip $f rule; ip $f route show table all; done; ip -o address";
    private static final int COULD_NOT_CONNECT = 7;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static Lab lab;
    private static Host laptop;
    private static Host server;
    private static Host neighbor;
    private static Running tunneler;

    @BeforeAll
    static void start() {
        lab = Lab.open("curl", "dig", "iperf3", "perl");
        laptop = lab.host();
        tunneler = laptop.start(Jvm.of(TinyTunneler.class));
        server = lab.host();
        neighbor = lab.host();
        laptop.link("wan", "10.1.0.1/24 fd01::1/64", server, "10.1.0.2/24 fd01::2/64");
        laptop.link("lan", "10.2.0.1/24 fd02::1/64", neighbor, "10.2.0.2/24 fd02::2/64");
        laptop.run("cd /proc/sys/net/ipv4/conf/all; echo 1 >rp_filter; echo 1 >src_valid_mark");
        server.run("ip route add default via 10.1.0.1");
        neighbor.run("ip route add default via 10.2.0.1; ip -6 route add default via fd02::1");
        tunneler.awaitLine("started");
    }

    @AfterAll
    static void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    private static String want(String state) {
        String applied = tunneler.send(state).awaitLine("applied");
        assertThat(applied).startsWith("applied [");
        return applied;
    }

    private static Running iperfServer(Host host, String options) {
        Running running = host.start("exec iperf3 -s --forceflush " + options);
        running.awaitLine("listening");
        return running;
    }

    @Test
    void programsReachThePoolAndListedPortsOverBothFamilies() {
        want("pool 100.64.0.0/10; TCP 10.1.0.0/24 80 81; TCP fd01::/64 80 80; TCP fd09::5 80 80; UDP fd09::/64 53 53");

        assertThat(laptop.run(CURL + "100.64.3.4:8080")).endsWith(" to 100.64.3.4:8080");
        assertThat(laptop.run(CURL + "10.1.0.2:81")).isEqualTo("127.0.0.154 to 10.1.0.2:81");
        assertThat(laptop.run(CURL + "[fd01::2]")).endsWith(" to [fd01::2]:80");
        assertThat(laptop.run(CURL + "[fd09::5]")).endsWith(" to [fd09::5]:80");
        assertThat(laptop.run(DIG + "100.64.0.2")).isEqualTo("100.64.0.9");
        assertThat(laptop.run(DIG + "fd09::7")).isEqualTo("100.64.0.9");
        assertThat(laptop.attempt(CURL + "10.1.0.2:82").exitCode()).isEqualTo(COULD_NOT_CONNECT);
    }

    @Test
    void theAnswerArrivesAfterTheProgramHasClosedItsDirection() {
        want("pool 100.64.0.0/10");

        assertThat(laptop.run(
                        "exec 3<>/dev/tcp/100.64.0.3/9; printf hello >&3; perl -e 'shutdown STDIN, 1' <&3; cat <&3"))
                .isEqualTo("5 bytes");
    }

    @Test
    void exemptAddressesOwnAddressesAndOtherSendersAreLeftAlone() {
        want("TCP 0.0.0.0/0 80 81; exempt 10.1.0.2 81; TCP 10.1.0.2 82 82 10.2.0.1");

        assertThat(laptop.run(CURL + "--interface 10.2.0.1 10.1.0.2:82")).isEqualTo("10.2.0.1 to 10.1.0.2:82");
        for (String url : List.of("10.1.0.2:81", "10.1.0.2:82", "10.1.0.1", "127.0.0.1")) {
            assertThat(laptop.attempt(CURL + url).exitCode()).as(url).isEqualTo(COULD_NOT_CONNECT);
        }
    }

    @Test
    void localServersAnswerClientsInInterceptedNetworksButNotForUnroutedOnes() {
        want("TCP 10.1.0.0/24 1 65535; UDP 10.1.0.0/24 1 65535; TCP 10.9.0.0/24 80 80; TCP fd09::/64 80 80");

        try (Running local = iperfServer(laptop, "-p 5300")) {
            assertThat(laptop.attempt(CURL + "10.9.0.1:5300").exitCode()).isEqualTo(COULD_NOT_CONNECT);
            assertThat(laptop.attempt(CURL + "[fd09::1]:5300").exitCode()).isEqualTo(COULD_NOT_CONNECT);
            server.run("iperf3 -c 10.1.0.1 -p 5300 -u -R -k 20 -l 1000");
            assertThat(local.awaitLine("Accepted")).contains("10.1.0.2");
        }
    }

    @Test
    void onlyListedInterfacesUseTheGateway() {
        want("pool 100.64.0.0/10; TCP fd09::/64 80 80; TCP 10.1.0.1 80 80; lan lan");

        assertThat(neighbor.run(CURL + "100.64.0.5")).isEqualTo("10.2.0.2 to 100.64.0.5:80");
        assertThat(neighbor.run(CURL + "[fd09::5]")).endsWith(" to [fd09::5]:80");
        assertThat(neighbor.run(DIG + "100.64.0.2")).isEqualTo("100.64.0.9");
        assertThat(neighbor.run("exec 3<>/dev/udp/100.64.0.5/7; dd if=/dev/zero bs=9001 count=1 status=none >&3;"
                        + " timeout 20 dd bs=64K count=1 status=none <&3 | wc -c"))
                .as("a datagram in fragments")
                .isEqualTo("9001");
        assertThat(neighbor.run(CURL + "10.1.0.1")).isEqualTo("10.2.0.2 to 10.1.0.1:80");
        assertThat(server.attempt(CURL + "10.1.0.1").exitCode()).isEqualTo(COULD_NOT_CONNECT);
    }

    @Test
    void ownConnectionsReachAnInterceptedServerFromABorrowedAddress() {
        try (Running iperf = iperfServer(server, "")) {
            want("TCP 10.1.0.2 5201 5201; UDP 10.1.0.2 5201 5201; from 10.7.0.7 10.7.0.0/24");
            laptop.run("iperf3 -c 10.1.0.2 -u -b 50M -l 1200 -k 50");
            assertThat(iperf.awaitLine("connected to")).contains("10.7.0.7");
            iperf.awaitLine("listening");

            want("TCP 10.1.0.2 5201 5201; from 10.1.0.77 10.1.0.77");
            laptop.run("iperf3 -c 10.1.0.2 -n 4M");
            assertThat(iperf.awaitLine("connected to")).as("found by ARP").contains("10.1.0.77");
        }
    }

    @Test
    void thousandsOfOverlappingEntriesReplaceTheStateUnderAnOpenConnection() {
        want("TCP 10.1.0.2 7 7");
        List<String> entries = new ArrayList<>(List.of("TCP 10.8.0.0/16 80 1100", "TCP 10.8.0.0/16 1000 1200"));
        for (int i = 0; i < 2000; i++) {
            entries.add("TCP 10." + (8 + i % 2) + "." + i / 200 + "." + i % 200 + " " + (1000 + i) + " " + (1010 + i));
        }

        try (Running client = laptop.start("exec 3<>/dev/tcp/10.1.0.2/7; cat <&3 & cat >&3")) {
            client.send("before").awaitLine("before");
            want(String.join("; ", entries));
            client.send("after").awaitLine("after");
        }

        assertThat(laptop.run(CURL + "10.9.9.199:3009")).endsWith(" to 10.9.9.199:3009");
        assertThat(laptop.run(CURL + "10.8.77.1:1200")).endsWith(" to 10.8.77.1:1200");
        assertThat(laptop.attempt(CURL + "10.1.0.2:7").exitCode()).isEqualTo(COULD_NOT_CONNECT);
    }

    @Test
    void flushedRulesComeBack() {
        want("pool 100.64.0.0/10");

        laptop.run("nft flush ruleset; ip rule del fwmark 0x7a/0x7f");

        tunneler.awaitLine("restoring");
        // Only to wait for the end of the repair.
        want("pool 100.64.0.0/10");
        assertThat(laptop.run(CURL + "100.64.0.5")).endsWith(" to 100.64.0.5:80");
    }

    @Test
    void theRoutingIsReadAgainOnlyAfterAChange(@TempDir Path folder) throws Exception {
        Path calls = folder.resolve("calls");
        Path ip = Files.writeString(
                folder.resolve("ip"),
                "#!/bin/sh\necho >>" + calls + "\nexec " + Program.ip().file() + " \"$@\"\n");
        assertThat(ip.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(List.of("env", "PATH=" + folder));
        command.addAll(Jvm.of(TinyTunneler.class));
        Host host = lab.host();
        Running counted = host.start(command);
        Callable<Long> callsOfACheck = () -> {
            long before = Files.exists(calls) ? Files.size(calls) : 0;
            counted.send("pool 100.64.0.0/10").awaitLine("applied []");
            return Files.size(calls) - before;
        };

        for (String change : List.of(
                "ip rule add table 7",
                "ip -6 rule add table 7",
                "ip route add blackhole 10.8.0.0/24",
                "ip -6 route add blackhole fd08::/64",
                "ip link add spare type veth")) {
            await().atMost(PATIENCE).until(callsOfACheck, count -> count == 0);
            long before = Files.size(calls);
            host.run(change);
            callsOfACheck.call();
            assertThat(Files.size(calls)).as(change).isGreaterThan(before);
        }
    }

    @Test
    void aSecondTunnelerAndOneWithoutTheCapabilityAreRefused() {
        want("pool 100.64.0.0/10");
        Running second = laptop.start(Jvm.of(TinyTunneler.class));
        Running unprivileged = server.start(Host.withCapabilities("", Jvm.of(TinyTunneler.class)));

        assertThat(second.finish().output()).contains("EXCLUSIVE_USE: another tunneler");
        assertThat(unprivileged.finish().output()).contains("CAPABILITY: ", "CAP_NET_ADMIN");
        assertThat(laptop.run(CURL + "100.64.0.5")).endsWith(" to 100.64.0.5:80");
    }

    @Test
    void aProgramThatHoldsTheSocketOfTheLockKeepsNoTunnelerFromStarting() {
        Host host = lab.host();
        try (Running squatter = host.start(
                "exec python3 -uc 'import socket, time; s = socket.socket(socket.AF_UNIX); s.bind(\"\\0ziti-pekko-tproxy\"); print(\"held\"); time.sleep(600)'")) {
            squatter.awaitLine("held");
            try (Running first = host.start(Jvm.of(TinyTunneler.class))) {
                first.awaitLine("started");
                assertThat(host.start(Jvm.of(TinyTunneler.class)).finish().output())
                        .contains("EXCLUSIVE_USE: another tunneler");
            }
        }
    }

    @Test
    void twoCapabilitiesAreEnoughWithoutIpv6AndSigkillLeavesNothing() {
        Host host = lab.host();
        host.run("echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6");
        String before = host.run(STATE);
        Running limited = host.start(Host.withCapabilities("+net_admin,+net_bind_service", Jvm.of(TinyTunneler.class)));
        limited.send("pool 100.64.0.0/10; TCP fd09::/64 80 80; from 10.7.0.7 10.7.0.7")
                .awaitLine("applied []");
        assertThat(host.run(DIG + "100.64.0.2")).isEqualTo("100.64.0.9");
        assertThat(host.run(CURL + "100.64.0.5")).endsWith(" to 100.64.0.5:80");

        limited.handle().destroyForcibly();

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(host.run(STATE)).isEqualTo(before));
    }

    @Test
    void withoutAnOwnerTheTableIsRestoredAndTheNextStartSweeps(@TempDir Path folder) throws Exception {
        Path nft = Files.writeString(
                folder.resolve("nft"),
                "#!/bin/sh\n[ \"$1\" != -i ] && exec " + Program.nft().file() + " \"$@\"\n");
        assertThat(nft.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(List.of("env", "PATH=" + folder));
        command.addAll(Jvm.of(TinyTunneler.class));
        Host host = lab.host();
        String before = host.run(STATE);
        Running first = host.start(command);
        first.send("pool 100.64.0.0/10").awaitLine("applied []");
        host.run("nft flush ruleset");
        first.send("pool 100.64.0.0/10").awaitLine("applied []");
        assertThat(host.run(CURL + "100.64.0.5")).endsWith(" to 100.64.0.5:80");

        // The children die first, so that none cleans up. Right after a change, no check is due that would replace
        // them.
        ProcessHandle jvm = first.handle();
        List<ProcessHandle> children = jvm.descendants().toList();
        first.send("pool 100.64.0.0/10").awaitLine("applied []");
        children.forEach(ProcessHandle::destroyForcibly);
        jvm.destroyForcibly();
        first.finish();
        assertThat(host.run(STATE)).contains("100.64.0.0/10");
        Running second = host.start(Jvm.of(TinyTunneler.class));
        second.awaitLine("started");

        assertThat(host.run(STATE)).doesNotContain("100.64.0.0/10");
        second.finish();
        assertThat(host.run(STATE)).isEqualTo(before);
    }
}
