package io.zitipekko.actors.tunneler.resolver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.actors.tunneler.resolver.SystemResolver.Check;
import io.zitipekko.actors.tunneler.resolver.SystemResolver.Method;
import io.zitipekko.actors.tunneler.resolver.SystemResolver.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The machine is a temporary folder. */
@EnabledOnOs(OS.LINUX)
@Isolated("starts processes")
class SystemResolverTest {
    private static final InetSocketAddress SERVER = new InetSocketAddress("127.0.0.153", 53);
    private static final PoolRange POOL = PoolRange.parse(PoolRange.DEFAULT);
    private static final String OURS = "nameserver 127.0.0.153 # added by ziti-pekko\n";
    private static final WantedNames NAMES = WantedNames.of(List.of("db.ziti"), List.of("ctrl.example"));
    private static final String FILE = "etc/resolv.conf";

    private final List<List<InetSocketAddress>> intercepted = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Machine machine;

    @BeforeEach
    void createMachine(@TempDir Path root) throws IOException {
        machine = new Machine(root);
        Files.createSymbolicLink(Files.createDirectory(root.resolve("bin")).resolve("sh"), Path.of("/bin/sh"));
        write(FILE, "nameserver 192.0.2.1\n");
    }

    private Path write(String file, String text) throws IOException {
        Path path = machine.root().resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text, ISO_8859_1);
    }

    /** On this machine, only the file makes programs ask us. */
    private SystemResolver started() {
        return started(_ -> machine.text(FILE).startsWith(OURS) ? List.of(POOL.own()) : List.of());
    }

    private SystemResolver started(Function<String, List<InetAddress>> lookUp) {
        Settings settings = new Settings(SERVER, () -> POOL, List.of(Method.values()), false, intercepted::add);
        SystemResolver resolver = new SystemResolver(machine, settings, lookUp, () -> now);
        resolver.maintain(NAMES, false);
        return resolver;
    }

    private boolean isIntercepting() {
        return !intercepted.isEmpty()
                && !intercepted.get(intercepted.size() - 1).isEmpty();
    }

    @Test
    void interceptionComesBeforeTheFileAndFollowsTheMachinesServers() throws IOException {
        try (SystemResolver resolver = started(_ -> isIntercepting() ? List.of(POOL.own()) : List.of())) {
            assertThat(machine.text(FILE)).isEqualTo("nameserver 192.0.2.1\n");
            write(FILE, "search example\n");
            resolver.maintain(NAMES, false);

            assertThat(resolver.status())
                    .isEqualTo(new SystemResolver.Status(Optional.of(Method.INTERCEPTION), Check.PASSED, List.of()));
        }
        assertThat(intercepted).hasToString("[[/192.0.2.1:53], [localhost/127.0.0.1:53], []]");
    }

    @Test
    void anOutageOfTheNetworkIsNoReasonToEditTheFile() throws IOException {
        String routes = "proc/net/route";
        String online = "Iface\tDestination\neth0\t00000000\t010200C0\n";
        write(routes, online);
        try (SystemResolver resolver = started(_ -> machine.text(FILE).startsWith(OURS)
                        || (isIntercepting() && machine.text(routes).equals(online))
                ? List.of(POOL.own())
                : List.of())) {
            write(routes, "Iface\tDestination\ndocker0\t000011AC\t00000000\n");
            write("proc/net/ipv6_route", "0".repeat(32) + " 00 " + "0".repeat(32) + " 00 ffffffff 00200200       lo\n");
            resolver.maintain(NAMES, true);
            write(routes, online);
            resolver.maintain(NAMES, true);

            assertThat(resolver.status())
                    .isEqualTo(new SystemResolver.Status(Optional.of(Method.INTERCEPTION), Check.PASSED, List.of()));
        }
    }

    @Test
    void aMethodThatBreaksTheControllersNameIsUndone() {
        try (SystemResolver resolver =
                started(name -> name.equals("ctrl.example") && isIntercepting() ? List.of() : List.of(POOL.own()))) {
            assertThat(resolver.status().method()).hasValue(Method.FILE);
            assertThat(isIntercepting()).isFalse();
        }
    }

    @Test
    void ifNoMethodPassesAllAreUndoneAndTriedAgainLater() {
        try (SystemResolver resolver = started(_ -> List.of())) {
            assertThat(resolver.status().check()).isEqualTo(Check.FAILED);
            assertThat(machine.text(FILE)).isEqualTo("nameserver 192.0.2.1\n");
            resolver.maintain(NAMES, true);
            assertThat(intercepted).hasSize(2);

            now = now.plusSeconds(60);
            resolver.maintain(NAMES, false);

            assertThat(intercepted).hasSize(4);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nameserver 192.0.2.1\n\n\n",
                "\u00ef\u00bb\u00bfnameserver 192.0.2.1\r\noptions rotate\r\n# caf\u00e9 %s \\n\r\n",
                "search a\nnameserver 192.0.2.1\nnameserver 192.0.2.2\nnameserver ::1\noptions ndots:2 rotate\n"
            })
    @Tag("full")
    void theFileIsRestoredExactlyByUsAndByTheWatchdog(String original) throws IOException {
        write(FILE, original);
        try (EditedFile orderly = new EditedFile(machine, SERVER.getAddress(), false)) {
            orderly.keep(WantedNames.NONE);
            assertThat(machine.text(FILE)).startsWith(OURS).doesNotContainPattern("(?m)^options.*rotate");
        }
        assertThat(machine.text(FILE)).isEqualTo(original);

        EditedFile killed = new EditedFile(machine, SERVER.getAddress(), true);
        killed.keep(WantedNames.NONE);
        assertThat(machine.text(FILE)).startsWith(OURS).doesNotContain("\nnameserver");
        killed.watchdog.release();

        await().pollInterval(Duration.ofMillis(10))
                .until(() -> machine.text(FILE).equals(original));
    }

    @Test
    void aRewrittenFileIsEditedAgainAndItsNewServersAreUsed() throws IOException {
        MachineNameServers servers = new MachineNameServers(machine, () -> now);
        try (SystemResolver resolver = started()) {
            assertThat(resolver.status())
                    .isEqualTo(new SystemResolver.Status(Optional.of(Method.FILE), Check.PASSED, List.of()));
            assertThat(servers.all()).hasToString("[udp://192.0.2.1:53]");
            Files.delete(machine.resolvConf());
            Files.createSymbolicLink(machine.resolvConf(), write("run/nm/resolv.conf", "nameserver 192.0.2.9\n"));
            now = now.plusSeconds(1);

            resolver.maintain(NAMES, false);
            resolver.maintain(NAMES, false);

            assertThat(machine.text(FILE)).isEqualTo(OURS + "nameserver 192.0.2.9\n");
            assertThat(servers.all()).hasToString("[udp://192.0.2.9:53]");
        }
        assertThat(machine.resolvConf()).isSymbolicLink().hasContent("nameserver 192.0.2.9\n");
    }

    @Test
    void editsOfAnEarlierProcessAreSwept() throws IOException {
        write(FILE, "nameserver 127.0.0.9 # added by ziti-pekko\n#ziti-pekko# nameserver 192.0.2.1\n");

        started().close();

        assertThat(machine.text(FILE)).isEqualTo("nameserver 192.0.2.1\n");
    }

    @Test
    void theResolvedOfAnotherNamespaceIsLeftAloneAndItsPortIsIntercepted() throws IOException {
        Files.delete(machine.resolvConf());
        Files.createSymbolicLink(
                machine.resolvConf(), write("run/systemd/resolve/stub-resolv.conf", "nameserver 127.0.0.53\n"));
        write("run/systemd/resolve/io.systemd.Resolve", "");
        // A connection to it is listed in the client's namespace.
        write(
                "proc/self/net/unix",
                "00: 00000003 00000000 00000000 0001 03 77 /run/systemd/resolve/io.systemd.Resolve\n");

        try (SystemResolver resolver = started()) {
            assertThat(resolver.status().check()).isEqualTo(Check.FAILED);
            assertThat(resolver.status().advice())
                    .contains("cannot use systemd-resolved: it does not run in this network namespace")
                    .anyMatch(line -> line.endsWith("belongs to systemd-resolved"));
        }
        assertThat(intercepted).containsExactly(List.of(new InetSocketAddress("127.0.0.53", 53)), List.of());
    }

    @Test
    void aFileSharedWithAnotherNetworkNamespaceIsLeftAlone() throws IOException {
        write("proc/1/net/dev", "");
        write("proc/self/net/dev", "");
        Files.createSymbolicLink(machine.root().resolve("proc/1/root"), machine.root());

        try (SystemResolver resolver = started()) {
            assertThat(machine.text(FILE)).isEqualTo("nameserver 192.0.2.1\n");
            assertThat(resolver.status().advice()).anyMatch(line -> line.contains("/etc/netns/"));
        }
    }

    @Test
    void whatHidesNamesIsReported() throws IOException {
        write("etc/nsswitch.conf", "hosts: files mdns4_minimal [NOTFOUND=return] dns\n");
        write("etc/hosts", "127.0.0.1 localhost DB.ziti # nas.local\n");

        assertThat(NameCheck.obstacleTo(machine, "nas.local").orElseThrow()).contains("mDNS");
        assertThat(NameCheck.obstacleTo(machine, "db.ziti").orElseThrow()).contains("/etc/hosts");
        assertThat(NameCheck.obstacleTo(machine, "web.ziti")).isEmpty();
        write("etc/nsswitch.conf", "hosts: files # dns\n");
        try (SystemResolver resolver = started(_ -> List.of())) {
            assertThat(resolver.status().advice()).singleElement().asString().contains("add 'dns'");
        }
    }

    @Test
    void aNameGoesToTheLinkWithItsLongestDomain() {
        ResolvedServers servers = ResolvedServers.parse("""
                Global
                           Protocols: +LLMNR -DNSOverTLS DNSSEC=no/unsupported
                    resolv.conf mode: stub
                Fallback DNS Servers 192.0.2.53#dns.example

                Link 2 (eth0)
                         Protocols: +DefaultRoute +LLMNR
                Current DNS Server: 192.0.2.1
                       DNS Servers: 192.0.2.1

                Link 3 (vpn0)
                  Protocols: -DefaultRoute +LLMNR
                DNS Servers: 10.8.0.1:5353
                             fd08::1
                 DNS Domain: other.test
                             ~corp.test

                Link 4 (ziti-dns)
                DNS Servers: 100.64.0.1
                 DNS Domain: ~git.corp.test
                """);

        assertThat(servers.of("pages.git.corp.test")).hasToString("[udp://10.8.0.1:5353, udp://[fd08::1]:53]");
        assertThat(servers.of("example.org")).hasToString("[udp://192.0.2.1:53]");
        assertThat(servers.needsFallback()).isFalse();
        assertThat(servers.search()).containsExactly("other.test");
        assertThat(new ResolvedServers(servers.links().subList(1, 2), servers.fallback(), List.of()).of("example.org"))
                .hasToString("[udp://192.0.2.53:53]");
    }

    @Test
    void theReverseZonesOfSubnetsAndTheSearchDomainsOfZonesAreRoutedToo() {
        List<String> addresses = List.of("*.corp", "192.168.50.0/23", "10.1.2.3", "fd00:10::/31", "0.0.0.0/0");

        assertThat(RoutingDomains.of(
                        WantedNames.of(addresses, List.of()),
                        PoolRange.parse("198.18.0.0/16"),
                        List.of("home", "eu.corp")))
                .containsExactlyInAnyOrder(
                        "~ziti-pekko.internal",
                        "~corp",
                        "eu.corp",
                        "~18.198.in-addr.arpa",
                        "~2.1.10.in-addr.arpa",
                        "~50.168.192.in-addr.arpa",
                        "~51.168.192.in-addr.arpa",
                        "~0.1.0.0.0.0.d.f.ip6.arpa",
                        "~1.1.0.0.0.0.d.f.ip6.arpa");
    }

    @Test
    void aHostDeniesANameOnlyIfItKnowsAllItsSources() throws IOException {
        write("proc/self/status", "");
        write("etc/hosts", "10.0.0.1 NAS.corp nas\r\n# 10.0.0.2 old.corp\n");
        write("etc/nsswitch.conf", "hosts: files mdns4_minimal [NOTFOUND=return] dns\n");
        MachineSources sources = new MachineSources(machine, () -> now);

        assertThat(Stream.of("nas.corp", "old.corp").filter(sources::lists)).containsExactly("nas.corp");
        assertThat(Stream.of("a.corp", "a.corp.local", "a.local").filter(sources::mayHave))
                .containsExactly("a.local");
        write("etc/nsswitch.conf", "hosts: files libvirt dns\n");
        now = now.plusSeconds(1);
        assertThat(sources.mayHave("a.corp")).isTrue();
    }

    @Test
    void routingDomainsAreExactUnlessThereAreTooMany() {
        Stream<String> many = IntStream.range(0, 2_000).mapToObj(i -> "s" + i + ".apps.example");
        List<String> names = Stream.concat(many, Stream.of("db.eu.example", "*.corp", "redis"))
                .toList();

        assertThat(RoutingDomains.of(WantedNames.of(names, List.of()), POOL, List.of()))
                .startsWith("ziti-pekko.internal", "~apps.example", "~corp", "~db.eu.example", "~64.100.in-addr.arpa")
                .endsWith("~127.100.in-addr.arpa");
    }

    @Test
    void systemdResolvedAsksUsAboutWithheldNamesToo() {
        assertThat(RoutingDomains.of(WantedNames.NONE.withholding(List.of("db.ziti", "*.corp")), POOL, List.of()))
                .contains("~db.ziti", "~corp");
    }
}
