package io.zitipekko.transport.control;

import com.google.protobuf.ByteString;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeHeader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Data that the two ends of a circuit exchange while it is set up (protocol/03 section 3). Its numbers are the header
 * ids of the edge connection. Immutable. Unknown numbers are passed on.
 *
 * @param values keyed by header id
 */
public record PeerData(Map<Integer, ByteString> values) {
    public static final PeerData EMPTY = new PeerData(Map.of());

    public PeerData {
        values = Map.copyOf(values);
    }

    /** Reads a header value of type {@code map<uint32, bytes>}. */
    public static PeerData ofBytes(Map<Integer, byte[]> values) {
        Map<Integer, ByteString> copy = new LinkedHashMap<>();
        values.forEach((id, value) -> copy.put(id, ByteString.copyFrom(value)));
        return new PeerData(copy);
    }

    public boolean has(int id) {
        return values.containsKey(id);
    }

    public Optional<byte[]> bytes(int id) {
        return Optional.ofNullable(values.get(id)).map(ByteString::toByteArray);
    }

    public Optional<String> string(int id) {
        return Optional.ofNullable(values.get(id)).map(ByteString::toStringUtf8);
    }

    /** Whether this data from a controller allows its end a direct path. */
    public boolean allowsDirectPath() {
        return string(EdgeHeader.DIRECT)
                .filter(EdgeHeader.DIRECT_ALLOWED::equals)
                .isPresent();
    }

    public PeerData with(int id, byte[] value) {
        Map<Integer, ByteString> copy = new LinkedHashMap<>(values);
        copy.put(id, ByteString.copyFrom(value));
        return new PeerData(copy);
    }

    public PeerData with(int id, String value) {
        return with(id, value.getBytes(StandardCharsets.UTF_8));
    }

    /** These values and the others, which win. */
    public PeerData with(PeerData others) {
        Map<Integer, ByteString> copy = new LinkedHashMap<>(values);
        copy.putAll(others.values);
        return new PeerData(copy);
    }

    public PeerData without(int... ids) {
        Map<Integer, ByteString> copy = new LinkedHashMap<>(values);
        for (int id : ids) {
            copy.remove(id);
        }
        return new PeerData(copy);
    }

    /** These entries and those of {@code later}, which win. */
    public PeerData merge(PeerData later) {
        Map<Integer, ByteString> copy = new LinkedHashMap<>(values);
        copy.putAll(later.values);
        return new PeerData(copy);
    }

    /** The value of a header of type {@code map<uint32, bytes>}. */
    public Map<Integer, byte[]> toBytes() {
        Map<Integer, byte[]> out = new TreeMap<>();
        values.forEach((id, value) -> out.put(id, value.toByteArray()));
        return out;
    }

    /** Adds each value as its own header, as route results and message 1001 need it. */
    void addTo(Headers.Builder headers) {
        values.forEach((id, value) -> headers.bytes(id, value.toByteArray()));
    }

    @Override
    public String toString() {
        return "PeerData" + new TreeMap<>(values).keySet();
    }
}
