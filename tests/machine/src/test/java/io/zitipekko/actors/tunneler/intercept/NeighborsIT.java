package io.zitipekko.actors.tunneler.intercept;

import static io.zitipekko.actors.tunneler.intercept.Laptop.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.overlay.Running;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tunneler beside the rules of other programs. {@link NeighborProgramsIT} runs the programs themselves. */
final class NeighborsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String TAILSCALE = """
            ip link add tailscale0 up type veth peer name far; ip link set far up
            ip address add 100.101.1.1/32 dev tailscale0
            ip route add 100.101.1.2 dev tailscale0 table 52; ip rule add pref 5270 lookup 52
            nft 'table ip ts { chain in { type filter hook input priority 0; ip saddr 100.101.1.1 iif lo accept;
              ip saddr 100.64.0.0/10 iifname != tailscale0 drop; }; }'
            """;

    private Lab lab;
    private Laptop laptop;

    @BeforeEach
    void start() {
        lab = Lab.open("dnsmasq", "python3", "dig");
        laptop = new Laptop(lab);
    }

    @AfterEach
    void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    private void other(String chains) {
        laptop.host.run("nft 'add table inet other; delete table inet other; table inet other { " + chains + " }'");
    }

    @Test
    void servicesWorkBesideTheMarksAndRoutingRulesOfOthers() {
        laptop.up();
        for (String marking : List.of(
                "meta mark set meta mark | 0x100; ct mark set ct mark | 0x100;",
                "meta mark set ct mark;",
                "ct state established meta mark set ct mark & 0xff0000;")) {
            other(
                    "chain out { type route hook output priority -150; %1$s }; chain pre { type filter hook prerouting priority -150; %1$s };"
                                    .formatted(marking)
                            + " chain post { type filter hook postrouting priority -150; ct mark set meta mark; };");
            laptop.assertAllWell();
        }

        // Those of a kubelet.
        other("chain in { type filter hook input priority 0; meta mark & 0x8000 != 0 drop;"
                + " ip saddr != 127.0.0.0/8 ip daddr 127.0.0.0/8 ct state new drop; };");
        laptop.assertAllWell();

        // The reverse path filters of NixOS and of the manual of nftables. The names come through port 53 of the
        // gateway.
        for (String lookup : List.of("fib saddr . mark . iif oif", "fib saddr . iif oif")) {
            other("chain pre { type filter hook prerouting priority -140; " + lookup + " missing drop; };");
            laptop.assertAllWell();
            assertThat(laptop.test()).endsWith("by interception of port 53");
        }

        // Those of wg-quick, which come before ours.
        Running open = laptop.client("10.9.0.5", "tcp");
        laptop.host.run("ip route add default via 192.0.2.1 table 51820; ip rule add not fwmark 51820 table 51820;"
                + " ip rule add table main suppress_prefixlength 0");
        assertThat(ask(open, "still here")).isEqualTo("still here");
        laptop.assertAllWell();
        laptop.assertNothingLeft();
    }

    @Test
    void theSelfTestNamesWhatIsInTheWay() {
        laptop.up();

        other("chain out { type filter hook output priority 0; ip daddr 100.64.0.0/10 drop; };");
        assertThat(laptop.test())
                .contains("net=, web=traffic to 100.64.0.0/10 does not reach the tunneler: a firewall (inet other)");
        other("");
        laptop.host.run("echo '192.0.2.9 web.ziti' >>/etc/hosts");
        assertThat(laptop.test()).contains("net=, web=/etc/hosts hides the service at web.ziti");
        laptop.host.run("echo '127.0.0.1 localhost' >/etc/hosts; echo 'hosts: files' >/etc/nsswitch.conf");
        assertThat(laptop.test()).contains("web=programs ask no name server: add 'dns'");
        laptop.host.run("echo 'hosts: files dns' >/etc/nsswitch.conf");
        laptop.assertAllWell();

        other("chain in { type filter hook input priority 0; ip daddr 10.9.0.0/24 reject; };");
        laptop.tunneler.awaitLine("traffic to 10.9.0.0/24 does not reach the tunneler");
    }

    @Test
    void thePoolMakesWayForTailscaleInEitherOrder() {
        laptop.up();
        assertThat(laptop.address("web.ziti")).startsWith("100.");

        laptop.host.run(TAILSCALE);
        await().atMost(PATIENCE).until(() -> laptop.address("web.ziti").startsWith("198.1"));
        laptop.assertAllWell();

        laptop.tunneler.finish();
        assertThat(laptop.up()).startsWith(Laptop.ALL_WELL);
        assertThat(laptop.address("web.ziti")).startsWith("198.1");
    }

    @Test
    void namesResolveBesideOtherNameServers() {
        // Docker's, behind NAT. The cache has port 53 of all addresses, and is there first.
        Running cache = Laptop.dnsmasq(laptop.host, "--server=192.0.2.1");
        Laptop.dnsmasq(laptop.host, "--server=192.0.2.1 -p 40053 -z -a 127.0.0.11");
        other(
                "chain out { type nat hook output priority -100; ip daddr 127.0.0.11 udp dport 53 dnat ip to 127.0.0.11:40053; };");
        laptop.host.run("echo 'nameserver 127.0.0.11' >/etc/resolv.conf");
        assertThat(laptop.up()).endsWith("by interception of port 53");
        laptop.assertAllWell();

        cache.close();
        Laptop.dnsmasq(laptop.host, "--server=192.0.2.1");
        laptop.host.run("printf 'nameserver 127.0.0.1\\nnameserver 192.0.2.1\\n' >/etc/resolv.conf");
        laptop.assertAllWell();
        // musl asks all servers, and takes the first reply.
        for (String server : List.of("127.0.0.1", "192.0.2.1 +tcp", "127.0.0.153")) {
            assertThat(laptop.host.run("dig +short web.ziti @" + server)).isEqualTo(laptop.address("web.ziti"));
        }
        for (String transport : List.of("+notcp", "+tcp")) {
            assertThat(laptop.host.run(
                            "dig +opcode=notify " + transport + " outside.example @192.0.2.1 | grep status:"))
                    .as("what is no lookup gets to the real server")
                    .doesNotContain("NOTIMP");
        }

        // A firewall that wants conntrack for DNS.
        other("chain out { type filter hook output priority 0; ct state untracked ip daddr != 127.0.0.153"
                + " ip saddr != 127.0.0.153 reject; };");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(laptop.test()).endsWith("by /etc/resolv.conf"));
        laptop.assertAllWell();
    }

    @Test
    void aWideServiceTakesNothingThatTheMachineNeeds() {
        laptop.gateway.start("exec python3 -Sum http.server 8000").awaitLine("Serving");
        laptop.host.run("printf 'search corp.example\\noptions ndots:5\\n' >>/etc/resolv.conf");
        laptop.up();
        String web = laptop.address("web.ziti");

        laptop.tunneler.send("corp *.corp.example 80 80").send("lan 192.0.0.0/16 1 65535");

        assertThat(laptop.test())
                .contains(
                        "{corp=, lan=, net=, web=} [] [192.0.2.0/24 on eth0 is also a service's subnet",
                        "192.0.2.1 is this machine's own gateway on eth0");
        assertThat(laptop.address("wiki")).startsWith("100.");
        assertThat(laptop.address("web.ziti")).isEqualTo(web);
        assertThat(laptop.address("outside.example")).isEqualTo("192.0.2.7");
        assertThat(laptop.host.run(
                        "exec 3<>/dev/tcp/192.0.2.1/8000; printf 'GET /none HTTP/1.0\\n\\n' >&3; head -n 1 <&3"))
                .contains("404");
        laptop.client("192.0.3.1", "tcp").finish();
        laptop.client("192.0.2.77", "tcp").finish();
        for (String closed : List.of("web.ziti/80", "wiki/7")) {
            assertThat(laptop.host.attempt("exec 3<>/dev/tcp/" + closed).output())
                    .contains("Connection refused");
        }

        laptop.tunneler.send(IntStream.range(0, 300)
                .mapToObj(i -> "s" + i + ".ziti")
                .collect(Collectors.joining(",", "many ", " 7 7")));
        assertThat(laptop.test()).contains("many=,");
        await().atMost(PATIENCE)
                .until(() -> laptop.host
                        .attempt("exec 3<>/dev/tcp/s299.ziti/8")
                        .output()
                        .contains("Connection refused"));
        laptop.client("s299.ziti", "tcp").finish();
    }

    @Test
    void containersReachServicesOrTheTunnelerSaysWhyNot() {
        Host container = lab.host();
        laptop.host.link("c0", "", container, "172.17.0.2/16");
        laptop.host.run("ip link add docker0 up type bridge; ip address add 172.17.0.1/16 dev docker0;"
                + " ip link set c0 master docker0");
        laptop.host.masquerade("eth0");
        container.run("ip route add default via 172.17.0.1; echo 'nameserver 192.0.2.1' >/etc/resolv.conf");
        String filter = "/proc/sys/net/bridge/bridge-nf-call-iptables";
        boolean hasModule = laptop.host.attempt("echo 0 >" + filter).exitCode() == 0;
        laptop.up("lanIf=docker0");

        assertThat(container.run("exec 3<>/dev/tcp/web.ziti/7; echo hello >&3; head -n 1 <&3"))
                .isEqualTo("hello");
        assertThat(container.attempt("exec 3<>/dev/tcp/web.ziti/8").output()).contains("Connection refused");

        if (hasModule) {
            laptop.host.run("echo 1 >" + filter);
            await().atMost(PATIENCE).until(() -> laptop.test().contains("clients on docker0 cannot reach services"));
            assertThat(container.run("dig +short outside.example")).isEqualTo("192.0.2.7");
        }
        laptop.assertNothingLeft();
    }
}
