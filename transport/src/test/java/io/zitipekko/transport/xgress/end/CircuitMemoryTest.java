package io.zitipekko.transport.xgress.end;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.SharedMemory;
import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressOptions;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class CircuitMemoryTest {
    private static final long LIMIT = 1 << 20;
    private static final int CHUNK = 1000;

    private final SharedMemory shared = SharedMemory.of(LIMIT);
    private final CircuitMemory memory = CircuitMemory.of(shared);

    @Test
    void eachCircuitGetsAnEighthOfTheFreeMemory() {
        long one = fill(memory.part());

        assertThat(one).isBetween(LIMIT / 10, LIMIT / 8);
        for (int i = 0; i < 1000; i++) {
            assertThat(fill(memory.part())).isLessThanOrEqualTo(one);
        }
        assertThat(shared.taken()).isBetween(LIMIT * 9 / 10, LIMIT);
    }

    @Test
    void alwaysStoresOnePayloadOfEachCircuit() {
        while (shared.taken() < LIMIT) {
            memory.part().take(CHUNK, true);
        }
        CircuitMemory.Part late = memory.part();

        assertThat(late.take(CHUNK, false)).isFalse();
        assertThat(late.take(CHUNK, true)).isTrue();
    }

    @Test
    void storesALongPayloadOnlyInFreeMemory() {
        int size = 10 << 20;
        CircuitMemory roomy = CircuitMemory.of(SharedMemory.of(size * 3L / 2));

        assertThat(roomy.part().take(size, true)).isTrue();
        assertThat(roomy.part().take(size, true)).isFalse();
        assertThat(roomy.part().take(CHUNK, true)).isTrue();
    }

    @Test
    void longPayloadsCountUntilTheyAreAcknowledgedOrTheirCircuitEnds() {
        int size = 10 << 20;
        SharedMemory free = SharedMemory.of(size * 3L / 2);
        CircuitState first = sender(free, "one");
        CircuitState second = sender(free, "two");
        ByteString write = ByteString.fromArray(new byte[size]);

        first.send(Body.of(write), Headers.EMPTY);
        assertThat(free.taken()).isEqualTo(size);
        second.send(Body.of(write), Headers.EMPTY);
        assertThat(second.isClosed()).as("there is no memory for its payload").isTrue();
        assertThat(first.isClosed()).isFalse();

        first.close(new CircuitClosed(CircuitClosed.Cause.FINISHED, "done"), true);
        assertThat(free.taken()).isZero();
    }

    @Test
    void sendersThatGetNoAcknowledgementShareALimitAndGoOnWhenTheyGetOne() {
        SharedMemory unacknowledged = SharedMemory.of(8 * LIMIT);
        List<CircuitState> senders = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            CircuitState sender = sender(unacknowledged, "stalled");
            do {
                sender.send(Body.of(ByteString.fromArrayUnsafe(new byte[16 << 10])), Headers.EMPTY);
                while (sender.nextOutgoing() != null) {
                    // The fabric takes all that the window allows.
                }
            } while (sender.sendResult() == CircuitEnd.SendResult.OPEN);
            senders.add(sender);
        }
        CircuitState last = senders.get(199);

        assertThat(senders.get(0).undelivered()).isGreaterThan(256 << 10);
        assertThat(last.undelivered()).isBetween(16L << 10, 32L << 10);
        assertThat(unacknowledged.isFull()).isFalse();
        assertThat(last.takeNews(true)).isNull();
        last.onAcknowledgement(
                Acknowledgement.of(new CircuitId("stalled"), PayloadFlags.ORIGINATOR, 0, 0, 0, 1), false);
        assertThat(last.takeNews(true).writable()).isTrue();
        senders.forEach(sender -> sender.close(new CircuitClosed(CircuitClosed.Cause.LOCAL, "done"), false));
        assertThat(unacknowledged.taken()).isZero();
    }

    private static CircuitState sender(SharedMemory shared, String id) {

        CircuitState sender = new CircuitState(
                new CircuitEnd.Spec(
                        new CircuitId(id),
                        CircuitEnd.Side.INITIATOR,
                        XgressOptions.DEFAULTS,
                        "test",
                        CircuitMemory.of(shared)),
                new CircuitPath(
                        new CircuitId(id), new RecordingEnd(CircuitEnd.Side.INITIATOR, new SimulatedTime()), true),
                new SimulatedTime(),
                0);
        sender.start();
        return sender;
    }

    @Test
    void anEndedCircuitReturnsItsMemoryOnce() {
        CircuitMemory.Part part = memory.part();
        fill(part);

        part.end();
        part.give(CHUNK);
        part.end();

        assertThat(shared.taken()).isZero();
    }

    /** The reader is slow and others use the memory. The receiver continues with the payloads that its reader takes. */
    @Test
    void aReceiverContinuesWithSinglePayloadsWhenMemoryIsShort() {
        while (shared.taken() < LIMIT) {
            memory.part().take(CHUNK, true);
        }
        ReceiveBuffer buffer = new ReceiveBuffer(1 << 20, 0, memory.part());

        assertThat(buffer.accept(payload(1))).as("ahead of what is missing").isEqualTo(ReceiveBuffer.Outcome.REFUSED);
        for (int sequence = 0; sequence < 5; sequence++) {
            assertThat(buffer.accept(payload(sequence))).isEqualTo(ReceiveBuffer.Outcome.IN_ORDER);
            assertThat(buffer.nextInOrder()).isNotNull();
            assertThat(buffer.accept(payload(sequence + 1)))
                    .as("nobody has taken the one before")
                    .isEqualTo(ReceiveBuffer.Outcome.REFUSED);
            buffer.taken(CHUNK);
        }
        long others = shared.taken();
        buffer.end();
        assertThat(shared.taken()).isEqualTo(others);
    }

    @Test
    void whenMemoryIsShortOnlyAReaderThatWaitsGetsALongPayload() {
        shared.add(2L * LIMIT);
        ReceiveBuffer buffer = new ReceiveBuffer(1 << 20, 0, memory.part());
        ByteString bulk = ByteString.fromArray(new byte[32 << 10]);

        assertThat(buffer.accept(payload(0, bulk), false)).isEqualTo(ReceiveBuffer.Outcome.REFUSED);
        assertThat(buffer.accept(payload(0, bulk), true)).isEqualTo(ReceiveBuffer.Outcome.IN_ORDER);
    }

    @Test
    void whenMemoryIsExhaustedOnlyKeystrokesMayWait() {
        shared.add(4L * LIMIT);

        assertThat(memory.part().take(32 << 10, true)).isFalse();
        assertThat(memory.part().take(100, true)).isTrue();
    }

    /** Otherwise a new circuit would get the same room again while the old data is still here. */
    @Test
    void dataOfAnEndedCircuitCountsUntilItsReaderHasTakenIt() {
        CircuitState receiver = sender(shared, "ended");
        receiver.onPayload(fromTerminator(0, CHUNK), false);
        receiver.onPayload(fromTerminator(1, CHUNK), false);
        receiver.onPayload(fromTerminator(3, CHUNK), false);

        receiver.close(new CircuitClosed(CircuitClosed.Cause.UNROUTED, "over"), false);

        assertThat(shared.taken()).isBetween(2L * CHUNK, 3L * CHUNK);
        receiver.poll();
        assertThat(shared.taken()).isBetween((long) CHUNK, 2L * CHUNK);
        receiver.localClosed();
        assertThat(shared.taken()).isZero();
    }

    private static Payload fromTerminator(int sequence, int size) {
        return new Payload(
                new CircuitId("ended"),
                sequence,
                PayloadFlags.ORIGINATOR,
                0,
                Headers.EMPTY,
                ByteString.fromArray(new byte[size]));
    }

    /** A body is often a slice of a block of 64 KiB. */
    @Test
    void aWaitingPayloadKeepsOnlyItsOwnBytes() {
        ReceiveBuffer buffer = new ReceiveBuffer(1 << 20, 0, memory.part());
        ByteString read = ByteString.fromArray(new byte[64 * CHUNK]);

        buffer.accept(payload(0, read.slice(0, CHUNK)));
        buffer.accept(payload(2, read.slice(CHUNK, 2 * CHUNK)));
        ByteString first = buffer.nextInOrder().body();
        buffer.accept(payload(1, read.slice(2 * CHUNK, 3 * CHUNK)));

        assertThat(first.isCompact()).as("passed on at once, so not copied").isFalse();
        assertThat(buffer.nextInOrder().body().isCompact()).isTrue();
        assertThat(buffer.nextInOrder().body().isCompact()).isTrue();
    }

    private static Payload payload(int sequence) {
        return payload(sequence, ByteString.fromArray(new byte[CHUNK]));
    }

    private static Payload payload(int sequence, ByteString body) {
        return new Payload(new CircuitId("c"), sequence, 0, 0, Headers.EMPTY, body);
    }

    private static long fill(CircuitMemory.Part part) {
        long filled = 0;
        while (part.take(CHUNK, false)) {
            filled += CHUNK;
        }
        return filled;
    }
}
