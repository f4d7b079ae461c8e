package io.zitipekko.transport.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class BacklogTest {
    private static final ActorTestKit KIT = ActorTestKit.create();

    private final SharedMemory memory = SharedMemory.of(1 << 20);

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    /** It takes one element, and then only those that the test pulls. */
    private SinkQueueWithCancel<ByteString> reader(int elementSize) {
        return Source.repeat(ByteString.fromArrayUnsafe(new byte[elementSize]))
                .via(Backlog.in(memory))
                .runWith(Sink.<ByteString>queue().withAttributes(Attributes.inputBuffer(1, 1)), KIT.system());
    }

    @Test
    void aStalledReaderCountsForTheStagesBeforeItUntilItLeaves() {
        SinkQueueWithCancel<ByteString> reader = reader(100_000);

        await().until(() -> memory.taken() == 500_000);
        reader.cancel();
        await().until(() -> memory.taken() == 0);
    }

    @Test
    void onlyShortElementsPassWhileTheMemoryIsExhausted() {
        memory.add(4 << 20);

        assertThat(reader(100).pull().toCompletableFuture().join())
                .map(ByteString::size)
                .contains(100);
        assertThatThrownBy(reader(100_000).pull().toCompletableFuture()::join)
                .hasMessageContaining("buffers of this process are full");
    }
}
