package io.zitipekko.actors.router.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.router.RouterSettings.LinkDialer;
import io.zitipekko.transport.address.TransportAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WantedLinkTest {
    private static final TransportAddress HERE = TransportAddress.tls("127.0.0.1", 6000);
    private static final TransportAddress THERE = TransportAddress.tls("127.0.0.1", 6001);
    private static final String VERSION = "v2.0.0";

    /** A random number of 64 bits; the smallest value gives the middle of the range. */
    private long drawn = Long.MIN_VALUE;

    private final WantedLink link = new WantedLink(LinkDialer.DEFAULT, List.of(HERE), VERSION, () -> drawn);

    private Duration fail() {
        link.dial();
        return link.failed();
    }

    @Test
    void failedDialsWaitLongerUpToTheMaximum() {
        assertThat(fail()).isEqualTo(LinkDialer.DEFAULT.healthy().min());
        assertThat(fail()).isEqualTo(Duration.ofMillis(7_500));
        for (int i = 0; i < 20; i++) {
            fail();
        }
        assertThat(fail()).isEqualTo(LinkDialer.DEFAULT.healthy().max());
        assertThat(link.iteration()).isEqualTo(23);
        assertThat(link.isDialing()).isFalse();
    }

    @Test
    void randomPausesNeverBecomeShorter() {
        fail();
        drawn = -1;
        assertThat(fail()).as("twice as long at most").isBetween(Duration.ofMillis(9_999), Duration.ofMillis(10_000));
        drawn = 0;

        assertThat(fail()).as("once at least").isBetween(Duration.ofMillis(9_999), Duration.ofMillis(10_000));
    }

    @Test
    void dialsAnOfflineRouterRarely() {
        link.unhealthy();

        assertThat(fail()).isEqualTo(LinkDialer.DEFAULT.unhealthy().min());
        assertThat(link.lost("reset")).hasValueSatisfying(why -> assertThat(why).contains("reported down"));
    }

    @Test
    void dialsARouterAtOnceWhenItIsBack() {
        link.unhealthy();
        fail();
        fail();

        assertThat(link.healthyAt(List.of(HERE), VERSION))
                .as("it has not moved")
                .isFalse();

        assertThat(fail()).isEqualTo(LinkDialer.DEFAULT.healthy().min());
    }

    @Test
    void dialsANewAddressAtOnce() {
        assertThat(link.healthyAt(List.of(THERE), VERSION)).isTrue();
        assertThat(link.address()).isEqualTo(THERE);
    }

    @Test
    void triesEachAddressOfAPeerInTurn() {
        List<TransportAddress> both = List.of(HERE, THERE);
        assertThat(link.healthyAt(both, VERSION)).isFalse();
        assertThat(link.address()).isEqualTo(HERE);

        fail();
        assertThat(link.address()).isEqualTo(THERE);
        assertThat(link.healthyAt(both, VERSION)).as("it is still there").isFalse();
        assertThat(link.address()).isEqualTo(THERE);

        fail();
        assertThat(link.address()).isEqualTo(HERE);
    }

    @Test
    void waitsBeforeDialingAPeerThatClosesItsLinks() {
        link.up();
        assertThat(link.lost("reset")).as("once may be chance").isEmpty();
        link.up();
        assertThat(link.lost("reset"))
                .hasValueSatisfying(why -> assertThat(why).contains("soon after it came up", "reset"));
        assertThat(link.failed()).isEqualTo(LinkDialer.DEFAULT.healthy().min());
        link.up();
        assertThat(link.lost("reset")).isPresent();
        assertThat(link.failed()).as("the pauses grow").isEqualTo(Duration.ofMillis(7_500));
    }

    @Test
    void dialsAgainAtOnceAfterALastingLink() {
        link.up();
        link.lost("reset");
        link.up();
        link.lost("reset");
        fail();

        link.up();
        link.settled();

        assertThat(link.lost("reset")).isEmpty();
        assertThat(link.failures()).isZero();
        assertThat(fail()).isEqualTo(LinkDialer.DEFAULT.healthy().min());
    }
}
