package io.zitipekko.transport.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("all share one pool")
class BodyTest {
    private static final int LENGTH = 64 << 10;

    private final Body body = filled(7);
    private final byte[] array = body.writable().array();

    private static Body filled(int value) {
        byte[] bytes = new byte[LENGTH];
        Arrays.fill(bytes, (byte) value);
        Body body = Body.allocate(LENGTH);
        body.writable().put(bytes);
        return body;
    }

    private boolean isUsedAgain() {
        return Body.allocate(LENGTH).writable().array() == array;
    }

    @Test
    void theNextOwnerOfAnArrayFindsNoPlainText() {
        body.release();

        assertThat(isUsedAgain()).isTrue();
        assertThat(plainTextLeft()).isFalse();
    }

    @Test
    void plainTextBesideASealedPartIsWipedToo() {
        Body part = body.narrow(10, LENGTH);
        part.markSealed();
        part.release();

        assertThat(plainTextLeft()).isFalse();
    }

    @Test
    void whatAFailedReadHasWrittenIsWipedToo() {
        body.release();

        assertThatThrownBy(() -> Body.read(LENGTH, room -> {
                    assertThat(room.array()).isSameAs(array);
                    room.put((byte) 7);
                    throw new IOException("reset");
                }))
                .hasMessage("reset");

        assertThat(plainTextLeft()).isFalse();
    }

    private boolean plainTextLeft() {
        return Arrays.mismatch(array, BufferPool.MARGIN, BufferPool.MARGIN + LENGTH, new byte[LENGTH], 0, LENGTH) >= 0;
    }

    @Test
    void aUseAfterTheReleaseAndASecondReleaseFailAtOnce() {
        body.release();

        for (Runnable use : List.<Runnable>of(
                body::release,
                body::peek,
                body::writable,
                body::share,
                body::toByteString,
                body::shrinkArray,
                body::compact,
                body::markNoPlainText,
                body::markSealed)) {
            assertThatThrownBy(use::run).hasMessageContaining("after its release");
        }
    }

    @Test
    void anArrayIsFreeOnlyWhenItsLastHolderHasReleasedIt() {
        Body second = body.share();
        body.release();
        assertThat(isUsedAgain()).isFalse();
        assertThat(second.peek().head()).isEqualTo((byte) 7);

        second.release();
        assertThat(isUsedAgain()).isTrue();
    }

    @Test
    void bytesThatWereHandedOutAreNeverUsedAgain() {
        Body second = body.share();
        ByteString kept = body.toByteString();
        body.release();
        second.release();

        assertThat(isUsedAgain()).isFalse();
        assertThat(kept.last()).isEqualTo((byte) 7);
    }

    @Test
    void aCipherWorksInPlaceOnlyIfNobodyElseSeesTheBytes() {
        Body second = body.share();
        assertThat(body.roomForResult(0, LENGTH + 32).writable().array()).isNotSameAs(array);

        second.release();
        assertThat(body.roomForResult(0, LENGTH + 32).writable().array()).isSameAs(array);
    }

    @Test
    void aCollectionEmptiesThePool() {
        Body other = filled(1);
        WeakReference<byte[]> free = new WeakReference<>(other.writable().array());
        other.release();
        other = null;

        System.gc();

        assertThat(free.get()).isNull();
    }

    @Test
    void aLoanIsClaimedOnceAndOnlyAsTheVeryElementOnItsThread() {
        ByteString element = Loans.lend(body);

        assertThat(Loans.claim(ByteString.fromArray(element.toArray())).isPooled())
                .isFalse();
        assertThat(Loans.claim(element.dropRight(1)).isPooled()).isFalse();
        assertThat(CompletableFuture.supplyAsync(
                                () -> Loans.claim(element).isPooled(), task -> new Thread(task).start())
                        .join())
                .isFalse();
        assertThat(Loans.claim(element)).isSameAs(body);
        assertThat(Loans.claim(element).isPooled()).isFalse();
    }

    @Test
    void aQueueReleasesEachBodyWithItsLastByte() {
        BodyQueue queue = new BodyQueue();
        queue.add(Loans.lend(List.of(Body.of(ByteString.fromString("head")), body)));

        queue.drop(LENGTH + 3);
        assertThat(isUsedAgain()).isFalse();
        assertThat(queue.peek(10)[0].get()).isEqualTo((byte) 7);

        queue.drop(1);
        assertThat(isUsedAgain()).isTrue();
    }
}
