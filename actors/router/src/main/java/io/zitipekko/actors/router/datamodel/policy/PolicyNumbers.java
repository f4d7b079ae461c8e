package io.zitipekko.actors.router.datamodel.policy;

import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.PrimitiveIterator;

/**
 * An immutable set of policy numbers that is fast to intersect. It has one bit for each number, in words of 64 bits,
 * and stores no empty words. Two large sets intersect in well below a microsecond. Sorted lists would cost a
 * mispredicted branch for each number.
 */
public final class PolicyNumbers implements Iterable<Integer> {
    public static final PolicyNumbers NONE = new PolicyNumbers(new int[0], new long[0]);

    /** The positions of the stored words, ascending. */
    private final int[] places;

    private final long[] words;

    private PolicyNumbers(int[] places, long[] words) {
        this.places = places;
        this.words = words;
    }

    public boolean isEmpty() {
        return places.length == 0;
    }

    public boolean contains(int number) {
        int at = Arrays.binarySearch(places, number >> 6);
        return at >= 0 && (words[at] & 1L << number) != 0;
    }

    /** A copy that contains the number, or does not. */
    PolicyNumbers changed(int number, boolean in) {
        if (contains(number) == in) {
            return this;
        }
        int place = number >> 6;
        int at = Arrays.binarySearch(places, place);
        if (at < 0) {
            int before = -at - 1;
            int[] morePlaces = new int[places.length + 1];
            long[] moreWords = new long[places.length + 1];
            System.arraycopy(places, 0, morePlaces, 0, before);
            System.arraycopy(words, 0, moreWords, 0, before);
            System.arraycopy(places, before, morePlaces, before + 1, places.length - before);
            System.arraycopy(words, before, moreWords, before + 1, places.length - before);
            morePlaces[before] = place;
            moreWords[before] = 1L << number;
            return new PolicyNumbers(morePlaces, moreWords);
        }
        long[] changed = words.clone();
        changed[at] ^= 1L << number;
        return changed[at] == 0 ? without(at) : new PolicyNumbers(places, changed);
    }

    private PolicyNumbers without(int at) {
        int left = places.length - 1;
        int[] fewerPlaces = Arrays.copyOf(places, left);
        long[] fewerWords = Arrays.copyOf(words, left);
        System.arraycopy(places, at + 1, fewerPlaces, at, left - at);
        System.arraycopy(words, at + 1, fewerWords, at, left - at);
        return new PolicyNumbers(fewerPlaces, fewerWords);
    }

    /** The numbers that both sets contain. */
    public PolicyNumbers and(PolicyNumbers other) {
        return combined(other, true);
    }

    /** The numbers that only this set contains. */
    public PolicyNumbers andNot(PolicyNumbers other) {
        return combined(other, false);
    }

    private PolicyNumbers combined(PolicyNumbers other, boolean both) {
        int most = both ? Math.min(places.length, other.places.length) : places.length;
        int[] foundPlaces = new int[most];
        long[] foundWords = new long[most];
        int found = 0;
        int theirs = 0;
        for (int own = 0; own < places.length; own++) {
            int place = places[own];
            while (theirs < other.places.length && other.places[theirs] < place) {
                theirs++;
            }
            long word = theirs < other.places.length && other.places[theirs] == place ? other.words[theirs] : 0;
            long left = words[own] & (both ? word : ~word);
            if (left != 0) {
                foundPlaces[found] = place;
                foundWords[found++] = left;
            }
        }
        if (found == 0) {
            return NONE;
        }
        return found == most
                ? new PolicyNumbers(foundPlaces, foundWords)
                : new PolicyNumbers(Arrays.copyOf(foundPlaces, found), Arrays.copyOf(foundWords, found));
    }

    @Override
    public PrimitiveIterator.OfInt iterator() {
        return new PrimitiveIterator.OfInt() {
            private int at;
            private long left = words.length == 0 ? 0 : words[0];

            @Override
            public boolean hasNext() {
                return left != 0;
            }

            @Override
            public int nextInt() {
                if (left == 0) {
                    throw new NoSuchElementException();
                }
                int number = (places[at] << 6) + Long.numberOfTrailingZeros(left);
                left &= left - 1;
                if (left == 0 && ++at < words.length) {
                    left = words[at];
                }
                return number;
            }
        };
    }
}
