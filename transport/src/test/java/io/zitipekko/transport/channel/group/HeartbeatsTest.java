package io.zitipekko.transport.channel.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The times of heartbeats (protocol/01 section 9). */
class HeartbeatsTest {
    @Test
    void aTimeOfZeroNeverEndsAChannel() {
        assertThat(new Heartbeats(Duration.ZERO, Duration.ZERO).isUnresponsive())
                .isFalse();
        assertThat(new Heartbeats(Duration.ofNanos(1), Duration.ZERO).isUnresponsive())
                .isTrue();
    }

    @Test
    void theGraceEndsWithTheFirstAnswer() {
        Heartbeats beats = new Heartbeats(Duration.ofNanos(1), Duration.ofHours(1));
        assertThat(beats.isUnresponsive()).isFalse();

        beats.received(
                Headers.builder().uint64(ChannelHeaders.HEARTBEAT_RESPONSE, 0).build());

        await().until(beats::isUnresponsive);
    }

    @Test
    void aShortTimeMakesHeartbeatsMoreFrequent() {
        Heartbeats beats = new Heartbeats(Duration.ofMillis(300), Duration.ZERO);
        assertThat(beats.takeDue()).isNotNull();

        await().atMost(Duration.ofSeconds(5)).until(beats::isDue);
    }

    @Test
    void aDoubtIsConfirmedOnlyByFiveSilentChecksInARow() {
        Heartbeats beats = new Heartbeats(Duration.ofSeconds(30), Duration.ZERO);
        assertThat(checks(beats, 9)).containsOnly(false);

        beats.doubt();
        assertThat(checks(beats, 4)).containsOnly(false);
        assertThat(beats.received(Headers.EMPTY)).isNull();
        assertThat(checks(beats, 9)).containsOnly(false);

        beats.doubt();
        assertThat(checks(beats, 3)).containsOnly(false);
        beats.doubt();
        assertThat(checks(beats, 2)).containsExactly(false, true);
    }

    private static List<Boolean> checks(Heartbeats beats, int count) {
        return Stream.generate(beats::confirmsDoubt).limit(count).toList();
    }

    @Test
    void aTimeOfZeroAlsoIgnoresDoubts() {
        Heartbeats beats = new Heartbeats(Duration.ZERO, Duration.ZERO);
        beats.doubt();

        assertThat(checks(beats, 9)).containsOnly(false);
    }

    /** NTP may correct the wall clock by minutes while a heartbeat is on its way. */
    @Test
    void theRoundTripDoesNotDependOnTheWallClock() {
        Heartbeats beats = new Heartbeats(Duration.ZERO, Duration.ZERO);
        long before = System.nanoTime();

        Headers beat = beats.takeDue();
        assertThat(beat).isNotNull();
        long sent = beat.uint64(ChannelHeaders.HEARTBEAT).orElseThrow();

        assertThat(sent - before).isBetween(0L, System.nanoTime() - before);
        assertThat(beats.received(Headers.builder()
                        .uint64(ChannelHeaders.HEARTBEAT_RESPONSE, sent)
                        .build()))
                .isBetween(Duration.ZERO, Duration.ofNanos(System.nanoTime() - before));
    }

    @Test
    void aHeartbeatClaimsOnePromptAnswer() {
        Heartbeats beats = new Heartbeats(Duration.ofSeconds(30), Duration.ZERO);
        assertThat(beats.claimsPromptAnswer()).isFalse();
        beats.received(Headers.builder().uint64(ChannelHeaders.HEARTBEAT, 1).build());
        assertThat(beats.claimsPromptAnswer()).isTrue();
        assertThat(beats.takeDue()).isNotNull();
        assertThat(beats.claimsPromptAnswer()).isFalse();
    }
}
