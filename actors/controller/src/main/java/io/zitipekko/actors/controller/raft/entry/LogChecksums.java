package io.zitipekko.actors.controller.raft.entry;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Checksums by which members compare their models. Each one covers all entries up to a model index. So members whose
 * checksums are equal at one index have applied the same changes. A new entry costs one pass over its bytes, however
 * large the model is. Thread-safe.
 */
public final class LogChecksums {
    /** Members report about once a second, so they are rarely further apart. */
    private static final int KEPT = 4096;

    private final Map<Long, Long> byIndex = new LinkedHashMap<>();
    private Mark newest = new Mark(0, 0);

    /**
     * The checksum at one moment.
     *
     * @param index model index
     * @param checksum covers all entries up to there
     */
    public record Mark(long index, long checksum) {}

    /** Checksum of a single entry. */
    public static long of(byte[] entry) {
        CRC32C checksum = new CRC32C();
        checksum.update(entry);
        return checksum.getValue() << 32 | entry.length;
    }

    synchronized void add(long entryChecksum, long index) {
        // Multiplying by an odd number loses nothing, so every earlier entry has an effect.
        set(new Mark(index, newest.checksum() * 0x9E3779B97F4A7C15L + entryChecksum));
        if (byIndex.size() > KEPT) {
            byIndex.remove(byIndex.keySet().iterator().next());
        }
    }

    private void set(Mark mark) {
        newest = mark;
        byIndex.put(mark.index(), mark.checksum());
    }

    /** Continues from a snapshot. */
    synchronized void reset(Mark mark) {
        byIndex.clear();
        set(mark);
    }

    public synchronized Mark newest() {
        return newest;
    }

    /** The checksum at {@code index}; empty when no entry ended there, or long ago. */
    public synchronized OptionalLong at(long index) {
        Long checksum = byIndex.get(index);
        return checksum == null ? OptionalLong.empty() : OptionalLong.of(checksum);
    }
}
