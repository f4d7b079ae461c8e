package io.zitipekko.transport.memory;

import java.util.ArrayDeque;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Arrays that carry TLS records between a socket's stage and the TLS stage, and are then used again. New arrays for bulk
 * data would cost more than its encryption, because each of them misses the cache and brings the next collection closer.
 *
 * <pre>
 *   take --&gt; fill --&gt; lend ~~ element ~~&gt; claim --&gt; use up --&gt; giveBack
 * </pre>
 *
 * <p>Only the stage that gets the very element that was lent can claim its array, and only once. If a stage between them
 * has changed the element, or the stream has changed threads, the array is left to the garbage collector. So nobody has
 * to give one back. The arrays belong to threads, and an idle connection has none.
 */
public final class SpareArrays {
    /** Holds the records of the longest payload of our own ends. */
    public static final int SIZE = 160 << 10;

    /** Fewer bytes get an array of their own, so that they do not hold a large one while they wait. */
    public static final int LENT_FROM = 32 << 10;

    private static final int KEPT = 4;
    private static final ThreadLocal<SpareArrays> OF_THREAD = ThreadLocal.withInitial(SpareArrays::new);

    private record Loan(ByteString element, byte[] array) {}

    private final ArrayDeque<byte[]> spare = new ArrayDeque<>(KEPT);
    private final @Nullable Loan[] loans = new Loan[KEPT];
    private int lastLoan;

    private SpareArrays() {}

    /** An array of {@link #SIZE} bytes. It is not cleared. */
    public static byte[] take() {
        byte[] used = OF_THREAD.get().spare.pollLast();
        return used == null ? new byte[SIZE] : used;
    }

    /** The start of a taken array as an element. Pass it on, and keep neither of them. */
    public static ByteString lend(byte[] array, int length) {
        SpareArrays own = OF_THREAD.get();
        ByteString element = ByteString.fromArrayUnsafe(array, 0, length);
        own.lastLoan = (own.lastLoan + 1) % KEPT;
        own.loans[own.lastLoan] = new Loan(element, array);
        return element;
    }

    /** The array that starts with this element, or null if the element is not on loan. */
    @SuppressWarnings("ReferenceEquality") // Equal bytes may be anybody's.
    public static byte @Nullable [] claim(ByteString element) {
        if (element.size() < LENT_FROM) {
            return null;
        }
        @Nullable Loan[] loans = OF_THREAD.get().loans;
        for (int i = 0; i < KEPT; i++) {
            Loan loan = loans[i];
            if (loan != null && loan.element == element) {
                loans[i] = null;
                return loan.array;
            }
        }
        return null;
    }

    /** Call it on any thread, when nothing refers to a claimed array or its element any more. */
    public static void giveBack(byte[] array) {
        ArrayDeque<byte[]> spare = OF_THREAD.get().spare;
        if (spare.size() < KEPT) {
            spare.add(array);
        }
    }
}
