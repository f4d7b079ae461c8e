package io.zitipekko.actors.tunneler.allow;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.dial.TcpDialer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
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
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            --allow-name=none            | a.test       | -           | -
            --allow-target=a.test:80-81  | a.test       | -           | -
            --allow-target=a.test:81-82  | a.test       | a.test:80   | a.test:80
            --allow-target=a.test:78-79  | a.test       | a.test:80   | a.test:80
            --allow-target=a.test        | b.test       | b.test:80   | b.test:80
            --allow-target=*.test        | unknown.test | -           | -
            --allow-target=*.test        | *.test       | can cover   | can cover
            --allow-target=192.0.2.0/24  | 192.0.2.0/25 | can cover   | can cover
            --allow-target=192.0.2.0/24  | 192.0.2.9    | -           | -
            --allow-target=192.0.2.0/24  | 192.0.3.9    | 192.0.3.9:80 | 192.0.3.9:80
            --allow-target=192.0.2.0/24  | a.test       | -           | a.test:80
            --allow-target=192.0.2.0/24  | unknown.test | unknown.test:80 | unknown.test:80
            --no-host                    | a.test       | --no-host   | --no-host
            """)
    void aServerNeedsARuleAndBehindAProxyOneWithItsName(String options, String host, String direct, String proxied) {
        AllowListTest.assertNeeds(
                targets(options).blocked(host, 80).toCompletableFuture().join(), direct);
        AllowListTest.assertNeeds(targets(options).blockedBehindProxy(host, 80), proxied);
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
