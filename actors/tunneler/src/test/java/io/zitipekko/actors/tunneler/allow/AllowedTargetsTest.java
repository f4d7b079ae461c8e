package io.zitipekko.actors.tunneler.allow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.TcpDialer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of each connection. Every name has the addresses 192.0.2.5 and 198.51.100.5, and nothing is dialed. */
final class AllowedTargetsTest {
    private static ActorSystem<Void> system;

    private final List<String> lookups = new ArrayList<>();
    private final TcpDialer unlimited = TcpDialer.get(system).withLookup(host -> {
        lookups.add(host);
        return host.startsWith("unknown")
                ? CompletableFuture.failedStage(new UnknownHostException(host))
                : CompletableFuture.completedStage(
                        (IpLiteral.matches(host) ? Stream.of(host) : Stream.of("192.0.2.5", "198.51.100.5"))
                                .flatMap(address -> IpLiteral.parse(address).stream())
                                .toList());
    });

    @BeforeAll
    static void start() {
        system = ActorSystem.create(
                Behaviors.empty(),
                "targets",
                ConfigFactory.parseResources("ziti-transport.conf")
                        .withFallback(ConfigFactory.load())
                        .resolve());
    }

    @AfterAll
    static void stop() {
        system.terminate();
    }

    private AllowedTargets targets(String options) {
        return new AllowedTargets(AllowListTest.limits(options), unlimited);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1, true",
        "127.0.0.1, ::ffff:127.0.0.1, true",
        "127.0.0.1, 0.0.0.0, true",
        "127.0.0.1, 127.0.0.2, false",
        "0.0.0.0, 127.0.0.2, true",
        "0.0.0.0, 192.0.2.5, false"
    })
    void aTargetThatIsOneOfTheTunnelersOwnPortsIsRefusedWhileThatIsOpen(String bound, String target, boolean refused) {
        OwnPorts own = new OwnPorts();
        AllowedTargets targets = new AllowedTargets(AllowList.OPEN, unlimited, unlimited::addresses, own);
        Runnable close = own.add(Protocol.TCP, new InetSocketAddress(bound, 1080));
        own.add(Protocol.UDP, new InetSocketAddress(bound, 1081));

        assertThat(targets.dialer(1080).addresses(target).toCompletableFuture().isCompletedExceptionally())
                .isEqualTo(refused);
        assertThat(targets.dialer(1081).addresses(target)).isCompleted();
        close.run();
        assertThat(targets.dialer(1080).addresses(target)).isCompleted();
    }

    /** The service's addresses that begin with a minus sign are cut out. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *.test                        | a.test      | 127.0.1.1 ::1 0.0.0.0 :: ::ffff:127.0.0.1 | ''                             | ''
            *.test                        | a.test      | 169.254.1.1 fe80::1 fd00:ec2::254         | ''                             | ''
            *.test                        | test        | 127.0.0.1                                 | ''                             | ''
            *                             | 127.1       | 127.0.0.1                                 | ''                             | ''
            *                             | a.localhost | 127.0.0.1                                 | ''                             | ''
            *.test                        | a.test      | 127.0.0.1 192.0.2.5                       | ''                             | 192.0.2.5
            *.test a.test                 | A.test      | 127.0.0.1                                 | ''                             | 127.0.0.1
            *.test 127.0.0.1              | a.test      | 127.0.0.1 127.0.0.2                       | ''                             | 127.0.0.1
            *.test 0.0.0.0/0 -127.0.0.0/8 | a.test      | 127.0.0.1                                 | ''                             | ''
            *.test 0.0.0.0/0 ::/0         | a.test      | 127.0.0.1 ::1 169.254.169.254             | ''                             | ''
            0.0.0.0/0                     | 127.0.0.1   | 127.0.0.1                                 | --allow-target=0.0.0.0/0       | ''
            0.0.0.0/0                     | 0.0.0.0     | 0.0.0.0                                   | ''                             | ''
            0.0.0.0/0                     | ::ffff:7f00:1 | ::ffff:7f00:1                           | ''                             | ''
            0.0.0.0/0                     | 192.0.2.5   | 192.0.2.5                                 | ''                             | 192.0.2.5
            64.0.0.0/2                    | 127.0.0.1   | 127.0.0.1                                 | ''                             | ''
            100.64.0.0/10                 | 100.100.100.200 | 100.100.100.200                       | ''                             | ''
            ::/0                          | ::1         | ::1                                       | ''                             | ''
            ::/0                          | ::7f00:1    | ::7f00:1                                  | ''                             | ''
            ::/0                          | fe80::1     | fe80::1                                   | ''                             | ''
            ::/0                          | 64:ff9b::a9fe:a9fe | 64:ff9b::a9fe:a9fe                 | ''                             | ''
            fc00::/7                      | fd00:ec2::254 | fd00:ec2::254                           | ''                             | ''
            169.254.0.0/16                | 169.254.169.254 | 169.254.169.254                       | ''                             | ''
            169.254.0.0/16                | 169.254.1.1 | 169.254.1.1                               | ''                             | 169.254.1.1
            0.0.0.0/0 169.254.169.254     | 169.254.169.254 | 169.254.169.254                       | ''                             | 169.254.169.254
            0.0.0.0/0 127.0.0.0/8         | 127.0.0.2   | 127.0.0.2                                 | ''                             | 127.0.0.2
            0.0.0.0/0                     | 127.0.0.1   | 127.0.0.1                                 | --allow-local-target=localhost | 127.0.0.1
            *.localhost                   | a.localhost | 127.0.0.1 169.254.1.1                     | ''                             | 127.0.0.1
            *.test                        | a.test      | 127.0.0.1 169.254.1.1                     | --allow-local-target=localhost | 127.0.0.1
            *.test                        | a.test      | 127.0.0.1                                 | --allow-local-target=b.test    | ''
            *.test                        | a.test      | 127.0.0.1 169.254.1.1                     | --allow-local-target=any       | 127.0.0.1 169.254.1.1
            """)
    void aWildcardOrARangeLeadsToALocalAddressOnlyIfTheServiceOrTheOwnerSaysSo(
            String service, String name, String records, String options, String dialed) {
        List<String> words = List.of(service.split(" "));
        HostTarget target = new HostTarget(
                "tcp",
                List.of(),
                "",
                words.stream()
                        .filter(word -> !word.startsWith("-"))
                        .map(AddressPattern::new)
                        .toList(),
                80,
                List.of(),
                List.of(),
                ExceptedTargets.read(ExceptedTargets.config(words.stream()
                        .filter(word -> word.startsWith("-"))
                        .map(word -> word.substring(1))
                        .toList())));
        AllowedTargets targets = new AllowedTargets(
                AllowListTest.limits(options),
                unlimited.withLookup(_ -> CompletableFuture.completedStage(Stream.of(records.split(" "))
                        .map(text -> IpLiteral.parse(text).orElseThrow())
                        .toList())));
        TransportAddress server = new TransportAddress("tcp", name, 80);

        if (dialed.isEmpty()) {
            assertThat(targets.blocked(target, server).toCompletableFuture().join())
                    .get()
                    .asString()
                    .contains("--allow-local-target");
        } else {
            assertThat(targets.dialer(target, server)
                            .addresses(name)
                            .toCompletableFuture()
                            .join())
                    .map(InetAddress::getHostAddress)
                    .containsExactly(dialed.split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --allow-name=none               | a.test    | 192.0.2.5 198.51.100.5
            --allow-target=*.test:80        | a.test    | 192.0.2.5 198.51.100.5
            --allow-target=192.0.2.0/24     | a.test    | 192.0.2.5
            --allow-target=localhost,192.0.2.5:79-80 | localhost | 192.0.2.5
            """)
    void onlyTheAllowedAddressesOfANameAreDialed(String options, String host, String addresses) {
        List<InetAddress> found = targets(options)
                .dialer(80)
                .addresses(host)
                .toCompletableFuture()
                .join();

        assertThat(found).map(InetAddress::getHostAddress).containsExactly(addresses.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --allow-name=none            | a.test       | -           | -
            --allow-target=a.test:80-81  | a.test       | -           | -
            --allow-target=a.test:81-82  | a.test       | a.test:80   | a.test:80
            --allow-target=a.test:78-79  | a.test       | a.test:80   | a.test:80
            --allow-target=a.test        | b.test       | b.test:80   | b.test:80
            --allow-target=*.test        | unknown.test | -           | -
            --allow-target=*.test        | *.test       | can cover   | can cover
            --allow-target=192.0.2.0/24  | 192.0.2.0/25 | can cover   | no address
            --allow-target=192.0.2.0/24  | 192.0.2.9    | -           | -
            --allow-target=192.0.2.0/24  | 192.0.3.9    | 192.0.3.9:80 | 192.0.3.9:80
            --allow-target=192.0.2.0/24  | a.test       | -           | a.test:80
            --allow-target=192.0.2.0/24  | unknown.test | unknown.test:80 | unknown.test:80
            --no-host                    | a.test       | --no-host   | --no-host
            """)
    void aServerNeedsARuleAndBehindAProxyOneWithItsName(String options, String host, String direct, String proxied) {
        AllowListTest.assertNeeds(
                targets(options).blocked(host, 80).toCompletableFuture().join(), direct);
        if (proxied.equals("no address")) {
            assertThatIllegalArgumentException().isThrownBy(() -> new TransportAddress("tcp", host, 80));
            return;
        }
        AllowListTest.assertNeeds(
                targets(options).blockedBehindProxy(anything(), new TransportAddress("tcp", host, 80)), proxied);
    }

    private static HostTarget anything() {
        List<AddressPattern> all =
                Stream.of("*", "0.0.0.0/0", "::/0").map(AddressPattern::new).toList();
        return new HostTarget("tcp", List.of(), "", all, 80, List.of(), List.of(), ExceptedTargets.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1", "169.254.169.254", "localhost", "2130706433", "0x7f.1"})
    void aProxyIsNotAskedForALocalAddress(String host) {
        assertThat(targets("")
                        .blockedBehindProxy(anything(), new TransportAddress("tcp", host, 80))
                        .orElseThrow())
                .contains("--allow-local-target");
    }

    @Test
    void theHostsOwnNameLeadsToItsAddressInDnsIfTheLimitsHaveThat() {
        HostTarget zone = HostTarget.read(Target.parse("*.test:80").hostConfig(), ExceptedTargets.NONE);
        TransportAddress server = new TransportAddress("tcp", "gateway.test", 80);
        TcpDialer hostsFile = unlimited.withLookup(_ -> unlimited.addresses("127.0.1.1"));
        Function<String, AllowedTargets> with = options -> new AllowedTargets(
                AllowListTest.limits(options), hostsFile, _ -> unlimited.addresses("192.0.2.1"), new OwnPorts());

        assertThat(with.apply("")
                        .dialer(zone, server)
                        .addresses(server.host())
                        .toCompletableFuture()
                        .join())
                .map(InetAddress::getHostAddress)
                .containsExactly("192.0.2.1");
        assertThat(with.apply("--allow-target=127.0.0.0/8")
                        .blocked(zone, server)
                        .toCompletableFuture()
                        .join())
                .isPresent();
    }

    @Test
    void aNameThatNoRuleCanAllowIsNotLookedUp() {
        assertThat(targets("--allow-target=a.test,192.0.2.0/24:443")
                        .blocked("b.test", 80)
                        .toCompletableFuture()
                        .join())
                .get()
                .asString()
                .startsWith("the server has no known address or is outside");
        assertThat(lookups).isEmpty();
    }

    @Test
    void clientsLearnOnlyTheRecordsOfAllowedNames() {
        AllowedTargets limited = targets("--allow-target=*.a.test,0.0.0.0/0");

        assertThat(Stream.of("x.a.test", "a.test", "xa.test").filter(limited::allowsLookup))
                .containsExactly("x.a.test");
        assertThat(targets("").allowsLookup("a.test")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "--allow-name=none, true",
        "--allow-target=a.test:22, true",
        "--allow-target=a.test:80, false",
        "--allow-target=192.0.2.0/24, false",
        "--no-host, false"
    })
    void withoutALookupOnlyOpenLimitsOrItsNameAllowAServer(String options, boolean allowed) {
        assertThat(AllowedTargets.names(AllowListTest.limits(options), "a.test", 22))
                .isEqualTo(allowed);
    }
}
