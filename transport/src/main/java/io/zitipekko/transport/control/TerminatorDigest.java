package io.zitipekko.transport.control;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.proto.Terminator;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Request;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * Message 50180, by which a router finds the terminators that a controller sees differently (protocol/03 section 10).
 * The router sends a checksum for each bucket of terminators, and the controller lists the buckets that differ. Both
 * describe their terminators as a map from the id to the {@link #rank}.
 */
public final class TerminatorDigest {
    /** Limit on the terminators in one answer. */
    static final int MAX_LISTED = 5_000;

    private static final int PER_BUCKET = 32;
    private static final int MAX_BUCKETS = 1024;

    /**
     * What an answer shows.
     *
     * @param ids the terminators that only one side has, or whose ranks differ
     * @param whole false if the answer had no room for further ones
     */
    public record Difference(Set<String> ids, boolean whole) {}

    private TerminatorDigest() {}

    /** @param precedence its number on the wire */
    public static int rank(int cost, int precedence) {
        return cost << 2 | precedence;
    }

    public static Message request(String binding, Map<String, Integer> hosted) {
        long[] sums = sums(hosted, Math.min(MAX_BUCKETS, hosted.size() / PER_BUCKET + 1));
        ByteBuffer body = ByteBuffer.allocate(sums.length * Long.BYTES);
        body.asLongBuffer().put(sums);
        Headers headers = Headers.builder()
                .string(ControlHeader.TERMINATOR_BINDING, binding)
                .build();
        return Message.of(ControlContentType.COMPARE_TERMINATORS, headers, body.array());
    }

    /**
     * @param ofBinding gives the controller's terminators of the asking router
     * @throws IllegalArgumentException if the request is malformed
     */
    public static Message answer(Message request, Function<String, Map<String, Integer>> ofBinding) {
        int buckets = buckets(request);
        Map<String, Integer> known = ofBinding.apply(
                request.headers().string(ControlHeader.TERMINATOR_BINDING).orElse(""));
        long[] sums = sums(known, buckets);
        int[] sizes = new int[buckets];
        known.keySet().forEach(id -> sizes[bucket(id, buckets)]++);
        ByteBuffer theirs = ByteBuffer.wrap(request.bodyBytes());
        BitSet listed = new BitSet();
        int room = MAX_LISTED;
        // A random start keeps lasting differences in some buckets from hiding those in the others.
        int first = ThreadLocalRandom.current().nextInt(buckets);
        int cut = -1;
        for (int i = 0; i < buckets && cut < 0; i++) {
            int bucket = (first + i) % buckets;
            if (sums[bucket] == theirs.getLong(bucket * Long.BYTES)) {
                continue;
            }
            if (sizes[bucket] > room) {
                cut = bucket;
            } else {
                listed.set(bucket);
                room -= sizes[bucket];
            }
        }
        ValidateTerminatorsV2Request.Builder list = ValidateTerminatorsV2Request.newBuilder();
        for (Map.Entry<String, Integer> one : known.entrySet()) {
            int bucket = bucket(one.getKey(), buckets);
            if (listed.get(bucket) || (bucket == cut && room-- > 0)) {
                list.addTerminators(Terminator.newBuilder().setId(one.getKey()).setMarker(one.getValue()));
            }
        }
        Headers headers = Headers.builder()
                .bytes(ControlHeader.LISTED_BUCKETS, listed.toByteArray())
                .bool(ControlHeader.MORE_BUCKETS, cut >= 0)
                .build();
        return Message.of(
                ControlContentType.COMPARE_TERMINATORS_RESPONSE,
                headers,
                list.build().toByteArray());
    }

    /** @param hosted what the router hosts now, which may have changed since the request */
    public static Difference difference(Message request, Message answer, Map<String, Integer> hosted)
            throws InvalidProtocolBufferException {
        if (answer.contentType() != ControlContentType.COMPARE_TERMINATORS_RESPONSE) {
            throw new InvalidProtocolBufferException("response of type " + answer.contentType());
        }
        Map<String, Long> known = new HashMap<>();
        ValidateTerminatorsV2Request.parseFrom(answer.bodyBytes())
                .getTerminatorsList()
                .forEach(terminator -> known.put(terminator.getId(), terminator.getMarker()));
        BitSet listed = BitSet.valueOf(
                answer.headers().bytes(ControlHeader.LISTED_BUCKETS).orElse(new byte[0]));
        int buckets = buckets(request);
        Set<String> ids = new HashSet<>(known.keySet());
        hosted.forEach((id, rank) -> {
            if (known.getOrDefault(id, -1L) == rank.longValue()) {
                ids.remove(id);
            } else if (listed.get(bucket(id, buckets))) {
                ids.add(id);
            }
        });
        return new Difference(ids, !answer.headers().bool(ControlHeader.MORE_BUCKETS));
    }

    private static int buckets(Message request) {
        int size = request.body().size();
        if (size == 0 || size % Long.BYTES != 0 || size > MAX_BUCKETS * Long.BYTES) {
            throw new IllegalArgumentException(
                    "digest of " + size + " bytes (expected: 1 to " + MAX_BUCKETS + " checksums of 8 bytes)");
        }
        return size / Long.BYTES;
    }

    private static int bucket(String id, int buckets) {
        return Math.floorMod(id.hashCode(), buckets);
    }

    private static long[] sums(Map<String, Integer> terminators, int buckets) {
        long[] sums = new long[buckets];
        terminators.forEach((id, rank) -> sums[bucket(id, buckets)] += mix((long) id.hashCode() << 32 | (rank + 1)));
        return sums;
    }

    /** The finalizer of SplitMix64. Without it, two terminators that swap their ranks would have the same sum. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }
}
