package io.zitipekko.transport.memory;

import java.util.List;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Passes the ownership of pooled bodies from one stage to another, along a stream whose elements are {@link ByteString}s.
 *
 * <pre>
 *   Body --&gt; lend ~~ element ~~&gt; claim --&gt; Body
 * </pre>
 *
 * <p>Only a stage that gets the very element that was lent can claim it, and only once. If a stage between the two has
 * changed the element, or the stream has changed threads, nobody releases the bodies, so their bytes stay valid. But a stage between
 * them must not keep an element that it passes on. That is why sockets and the cipher lend plain text only in a stream that has
 * the attribute {@link #ALLOWED}, which no application's stream has.
 */
public final class Loans {
    /** No stage of this stream keeps an element, or a part of one, after it has passed that element on. */
    public static final Attributes ALLOWED = Attributes.apply(Allowed.INSTANCE);

    /** Elements that one thread has on their way at a time. An older loan can no longer be claimed. */
    private static final int MAX_OPEN = 8;

    private static final ThreadLocal<Loans> OF_THREAD = ThreadLocal.withInitial(Loans::new);

    private enum Allowed implements Attributes.Attribute {
        INSTANCE
    }

    private record Loan(ByteString element, List<Body> parts) {}

    private final @Nullable Loan[] open = new Loan[MAX_OPEN];
    private int latest;

    private Loans() {}

    public static boolean areAllowed(Attributes inherited) {
        return inherited.getAttribute(Allowed.class).isPresent();
    }

    /** Takes the body over. Push the element at once. */
    public static ByteString lend(Body body) {
        return body.isPooled() ? lend(List.of(body)) : body.peek();
    }

    /** Takes the bodies over, and joins them as one element. */
    public static ByteString lend(List<Body> parts) {
        ByteString element = ByteString.emptyByteString();
        boolean pooled = false;
        for (Body part : parts) {
            element = element.concat(part.peek());
            pooled |= part.isPooled();
        }
        if (pooled && element.nonEmpty()) {
            Loans own = OF_THREAD.get();
            own.latest = (own.latest + 1) % MAX_OPEN;
            own.open[own.latest] = new Loan(element, parts);
        }
        return element;
    }

    /** The element as one body, which the caller owns. */
    public static Body claim(ByteString element) {
        List<Body> parts = claimParts(element);
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        parts.forEach(Body::toByteString);
        return Body.of(element);
    }

    @SuppressWarnings("ReferenceEquality") // Equal bytes may be anybody's.
    static List<Body> claimParts(ByteString element) {
        @Nullable Loan[] loans = OF_THREAD.get().open;
        for (int i = 0; i < MAX_OPEN; i++) {
            Loan loan = loans[i];
            if (loan != null && loan.element == element) {
                loans[i] = null;
                return loan.parts;
            }
        }
        return List.of(Body.of(element));
    }
}
