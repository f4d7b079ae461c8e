package io.zitipekko.transport.xgress.end;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.xgress.XgressOptions;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** The conditions under which payloads count as lost. Times are in milliseconds from the start. */
class SendBufferTest {
    private static final ByteString BODY = ByteString.fromArray(new byte[1000]);

    private final SendBuffer buffer = new SendBuffer(XgressOptions.DEFAULTS, 0);

    @Test
    void learnsTheRoundTripFromANeedlessRetransmission() {
        measure(100);
        SendBuffer.Entry late = send(1000);
        long timeout = nanos(1600);
        buffer.detectTimeouts(timeout);
        SendBuffer.Entry again = buffer.next(timeout);
        assertThat(again).as("sent again").isSameAs(late);

        acknowledge(late, 1700);
        assertThat(millis(buffer.rtt().timeout(0)))
                .as("it may have been the second copy, which came soon")
                .isLessThan(400);
        acknowledge(late, 1710);

        assertThat(millis(buffer.rtt().timeout(0)))
                .as("both have come: the first took 700")
                .isGreaterThan(700);
    }

    @Test
    void doesNotTimeOutAPayloadWhileEarlierOnesAreAcknowledged() {
        measure(100);
        SendBuffer.Entry[] queued = {send(1000), send(1000), send(1000), send(1000), send(1000)};

        for (int i = 0; i < 4; i++) {
            acknowledge(queued[i], 1150 + 150 * i);
        }

        assertThat(buffer.nextTimeout()).isEqualTo(nanos(1600) + buffer.rtt().timeout(0));
    }

    @Test
    void doesNotTakeAnOutageForARoundTrip() {
        measure(100);
        SendBuffer.Entry stranded = send(1000);

        buffer.restart();
        acknowledge(stranded, 30_000);

        assertThat(millis(buffer.rtt().smoothed())).isEqualTo(100);
    }

    @Test
    void remembersALatePayloadForTheWholeRoundTrip() {
        measure(100);
        acknowledge(send(1000), 1400);

        for (int i = 0; i < 50; i++) {
            acknowledge(send(1400), 1500);
        }

        assertThat(millis(buffer.rtt().timeout(0))).isGreaterThan(400);
    }

    @Test
    void shortensTheTimeOutWhenThePathIsEvenAgain() {
        measure(100);
        acknowledge(send(1000), 1400);

        for (int i = 0; i < 50; i++) {
            acknowledge(send(1400 + 100 * i), 1500 + 100 * i);
        }

        assertThat(millis(buffer.rtt().timeout(0))).isLessThan(250);
    }

    @Test
    void measuresFromTheFirstSendIfTheFabricRefusedTheSecond() {
        measure(100);
        SendBuffer.Entry late = send(1000);
        overtake(1060, 1160);
        SendBuffer.Entry again = buffer.next(nanos(1259));
        assertThat(again).as("sent again").isSameAs(late);
        buffer.giveBack(again);

        acknowledge(late, 1260);

        assertThat(buffer.rtt().isQueueing())
                .as("it took 260 where 100 is the shortest")
                .isTrue();
        acknowledge(send(1300), 1401);
        assertThat(buffer.rtt().isQueueing())
                .as("101 is nothing much, unless the shortest is taken for 1")
                .isFalse();
    }

    @Test
    void restoresTheWindowIfPayloadsWereOnlyOvertaken() {
        measure(100);
        long before = buffer.window().bytes();
        SendBuffer.Entry[] overtaken = sendTwice(2);
        assertThat(buffer.window().bytes()).as("when they seem lost").isLessThan(before);

        arriveTwice(overtaken[0], 1170);
        assertThat(buffer.window().bytes()).as("the other may be lost").isLessThan(before);
        arriveTwice(overtaken[1], 1170);

        assertThat(buffer.window().bytes()).isGreaterThanOrEqualTo(before);
    }

    @Test
    void keepsTheWindowSmallAfterARealLoss() {
        measure(100);
        long before = buffer.window().bytes();
        SendBuffer.Entry[] overtaken = sendTwice(2);

        arriveTwice(overtaken[0], 1170);
        acknowledge(overtaken[1], 1260);

        assertThat(buffer.window().bytes()).isLessThan(before);
    }

    @Test
    void toleratesTheSameOvertakingAfterAFalseLoss() {
        measure(100);
        SendBuffer.Entry[] overtaken = sendTwice(1);
        arriveTwice(overtaken[0], 1170);

        SendBuffer.Entry next = send(1200);
        overtake(1260, 1360);

        assertThat(buffer.next(nanos(1360))).as("what is sent again").isNull();
        acknowledge(next, 1370);
    }

    @Test
    void forgetsOldOvertaking() {
        measure(100);
        SendBuffer.Entry[] overtaken = sendTwice(1);
        arriveTwice(overtaken[0], 1170);
        for (int at = 2000; at < 8000; at += 100) {
            acknowledge(send(at), at + 100);
        }

        SendBuffer.Entry lost = send(8000);
        overtake(8060, 8160);

        assertThat(buffer.next(nanos(8160))).as("what is sent again").isSameAs(lost);
    }

    /** Sends and acknowledges a payload. Payloads that were sent well before it may count as lost. */
    private void overtake(long sentAt, long acknowledgedAt) {
        acknowledge(send(sentAt), acknowledgedAt);
        buffer.detectOvertaken();
    }

    /** Sends payloads at 1000. One sent at 1060 overtakes them, and they are sent again at 1160. */
    private SendBuffer.Entry[] sendTwice(int count) {
        SendBuffer.Entry[] entries = new SendBuffer.Entry[count];
        for (int i = 0; i < count; i++) {
            entries[i] = send(1000);
        }
        overtake(1060, 1160);
        for (SendBuffer.Entry entry : entries) {
            assertThat(buffer.next(nanos(1160))).as("sent again").isSameAs(entry);
        }
        return entries;
    }

    private void arriveTwice(SendBuffer.Entry entry, long atMillis) {
        acknowledge(entry, atMillis);
        acknowledge(entry, atMillis + 100);
    }

    /** Ten successive payloads, each acknowledged after {@code millis}. */
    private void measure(long millis) {
        for (int i = 0; i < 10; i++) {
            acknowledge(send(i * millis), (i + 1) * millis);
        }
    }

    private SendBuffer.Entry send(long atMillis) {
        buffer.add(0, Headers.EMPTY, Body.of(BODY));
        SendBuffer.Entry sent = buffer.next(nanos(atMillis));
        assertThat(sent).isNotNull();
        return sent;
    }

    private void acknowledge(SendBuffer.Entry entry, long atMillis) {
        buffer.acknowledge(entry.sequence(), nanos(atMillis));
    }

    private static long nanos(long millis) {
        return millis * 1_000_000;
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }

    @Test
    void inALanOnlyASenderBesideOthersGivesUpItsWindowForAQueue() {
        assertThat(windowBehindAQueue(1, 0)).as("alone").isGreaterThan(1_000_000);
        assertThat(windowBehindAQueue(1, 4 << 20)).as("beside others").isEqualTo(256 << 10);
        assertThat(windowBehindAQueue(20, 4 << 20)).as("on a long path").isGreaterThan(1_000_000);
    }

    /** Sends whole windows. The first has this round trip, and the later ones wait 30 ms longer. */
    private static long windowBehindAQueue(long millis, long ofOthers) {
        SendBuffer sender = new SendBuffer(XgressOptions.DEFAULTS, 0);
        sender.othersHold(ofOthers);
        long now = 0;
        for (int round = 0; round < 40; round++) {
            List<SendBuffer.Entry> window = new ArrayList<>();
            for (SendBuffer.Entry next; ; window.add(next)) {
                sender.add(0, Headers.EMPTY, Body.of(ByteString.fromArrayUnsafe(new byte[32 << 10])));
                if ((next = sender.next(now)) == null) {
                    break;
                }
            }
            now += nanos(round == 0 ? millis : millis + 30);
            for (SendBuffer.Entry entry : window) {
                sender.acknowledge(entry.sequence(), now);
            }
        }
        return sender.window().bytes();
    }
}
