package io.zitipekko.sdk.http;

import io.zitipekko.sdk.Internal;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The controllers of one network, in the order in which a request tries them. The preferred one gets all requests until it fails.
 * Then the next one can take over, because all controllers know the API sessions. Thread-safe.
 *
 * @param <A> the type of an address
 */
@Internal
public final class Failover<A> {
    /** A request to one controller. */
    public interface Call<A, T, E extends Exception> {
        T at(A controller) throws E;
    }

    private volatile List<A> all;
    private volatile A preferred;

    /** @param all at least one, and first the preferred one */
    public Failover(List<A> all) {
        this.all = List.copyOf(all);
        this.preferred = all.getFirst();
    }

    public List<A> all() {
        return all;
    }

    public A preferred() {
        return preferred;
    }

    /** All controllers, and first the preferred one. */
    public List<A> inTurn() {
        List<A> now = all;
        int first = Math.max(0, now.indexOf(preferred));
        return Stream.concat(now.subList(first, now.size()).stream(), now.subList(0, first).stream())
                .toList();
    }

    /** Returns whether another one was preferred until now. */
    public synchronized boolean prefer(A controller) {
        boolean moves = !controller.equals(preferred);
        preferred = controller;
        return moves;
    }

    /** Returns whether any of them is new. */
    public synchronized boolean add(List<A> others) {
        int before = all.size();
        replace(Stream.concat(all.stream(), others.stream()));
        return all.size() > before;
    }

    public synchronized void replace(Stream<A> controllers) {
        all = controllers.distinct().toList();
    }

    /**
     * Tries the controllers in turn, and blocks as the call does.
     *
     * @param mayRepeat whether the next controller may get the request after this failure
     * @throws E the first failure that may not be repeated, or else that of the first controller
     */
    public <T, E extends Exception> T atAny(Call<A, T, E> call, Predicate<Exception> mayRepeat) throws E {
        return atAny(inTurn(), call, mayRepeat);
    }

    private <T, E extends Exception> T atAny(List<A> untried, Call<A, T, E> call, Predicate<Exception> mayRepeat)
            throws E {
        try {
            return call.at(untried.getFirst());
        } catch (Exception first) {
            if (untried.size() == 1 || !mayRepeat.test(first)) {
                throw first;
            }
            try {
                return atAny(untried.subList(1, untried.size()), call, mayRepeat);
            } catch (Exception later) {
                if (!mayRepeat.test(later)) {
                    throw later;
                }
                first.addSuppressed(later);
                throw first;
            }
        }
    }
}
