package io.zitipekko.node.openziti;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a file of the key-value store bbolt, in which an OpenZiti controller stores its model. Its pages form a tree of
 * buckets. Two meta pages take turns in naming the root, so one of them is always complete. Numbers are little-endian,
 * as on every processor that OpenZiti supports. No process may write the file meanwhile.
 */
final class BoltFile implements Closeable {
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int PAGE_HEADER = 16;
    private static final int ELEMENT = 16;
    /** Length from the magic number to the checksum, which covers all bytes before it. */
    private static final int META = 56;

    private static final int BRANCH = 0x01;
    private static final int LEAF = 0x02;
    private static final int BUCKET = 0x01;
    private static final int MIN_PAGE_SIZE = 512;
    private static final int MAX_PAGE_SIZE = 1 << 20;
    /** A deeper tree would not fit on any disk, so it must be damaged. */
    private static final int DEEPEST = 40;

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final Path path;
    private final FileChannel channel;
    private final long size;
    private int pageSize;
    private long root;

    private BoltFile(Path path, FileChannel channel) throws IOException {
        this.path = path;
        this.channel = channel;
        this.size = channel.size();
    }

    /**
     * A value or a bucket with its name.
     *
     * @param value for a bucket, the position of its entries
     */
    record Entry(byte[] value, boolean bucket) {}

    /** @throws IOException when the file is unreadable or has another format */
    static BoltFile open(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        try {
            BoltFile file = new BoltFile(path, channel);
            file.findRoot();
            return file;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    BoltBucket root() throws IOException {
        return new BoltBucket(this, entries(root));
    }

    /** The entries of a bucket by name. Each byte of a name becomes one character. */
    Map<String, Entry> entries(byte[] bucket) throws IOException {
        ByteBuffer value = buffer(bucket);
        if (value.remaining() < PAGE_HEADER) {
            throw damaged("a bucket of " + value.remaining() + " bytes");
        }
        long first = value.getLong(0);
        if (first != 0) {
            return entries(first);
        }
        // A small bucket stores its only page in the value itself.
        Map<String, Entry> entries = new LinkedHashMap<>();
        collect(buffer(value.position(PAGE_HEADER).slice()), 0, entries);
        return entries;
    }

    private Map<String, Entry> entries(long page) throws IOException {
        Map<String, Entry> entries = new LinkedHashMap<>();
        collect(page(page), 0, entries);
        return entries;
    }

    private void collect(ByteBuffer page, int depth, Map<String, Entry> into) throws IOException {
        if (depth > DEEPEST || page.limit() < PAGE_HEADER) {
            throw damaged("truncated or too deeply nested pages");
        }
        int flags = Short.toUnsignedInt(page.getShort(8));
        int count = Short.toUnsignedInt(page.getShort(10));
        if ((flags & (BRANCH | LEAF)) == 0 || PAGE_HEADER + (long) count * ELEMENT > page.limit()) {
            throw damaged("a page of kind " + flags + " with " + count + " entries");
        }
        for (int i = 0; i < count; i++) {
            int at = PAGE_HEADER + i * ELEMENT;
            if ((flags & BRANCH) != 0) {
                collect(page(page.getLong(at + 8)), depth + 1, into);
                continue;
            }
            long start = at + Integer.toUnsignedLong(page.getInt(at + 4));
            long nameLength = Integer.toUnsignedLong(page.getInt(at + 8));
            long valueLength = Integer.toUnsignedLong(page.getInt(at + 12));
            byte[] name = bytes(page, start, nameLength);
            byte[] value = bytes(page, start + nameLength, valueLength);
            into.put(new String(name, StandardCharsets.ISO_8859_1), new Entry(value, (page.getInt(at) & BUCKET) != 0));
        }
    }

    private byte[] bytes(ByteBuffer page, long start, long length) throws IOException {
        if (start + length > page.limit()) {
            throw damaged("an entry that extends beyond its page");
        }
        byte[] bytes = new byte[(int) length];
        page.get((int) start, bytes);
        return bytes;
    }

    /** A page with its overflow pages. */
    private ByteBuffer page(long id) throws IOException {
        if (id < 2 || id >= size / pageSize) {
            throw damaged("page " + id + " is out of range");
        }
        long start = id * pageSize;
        long pages = 1 + Integer.toUnsignedLong(read(start, PAGE_HEADER).getInt(12));
        if (pages > size / pageSize - id || pages * pageSize > Integer.MAX_VALUE) {
            throw damaged("page " + id + " has " + pages + " pages");
        }
        return read(start, (int) (pages * pageSize));
    }

    private ByteBuffer read(long position, int length) throws IOException {
        ByteBuffer into = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (into.hasRemaining()) {
            if (channel.read(into, position + into.position()) < 0) {
                throw damaged("it is truncated");
            }
        }
        return into.flip();
    }

    /**
     * The newer one of the two complete meta pages. The second one follows the first, whose length is known only from a
     * meta page.
     */
    private void findRoot() throws IOException {
        Optional<ByteBuffer> newest = meta(0);
        for (int second = MIN_PAGE_SIZE; second <= MAX_PAGE_SIZE; second *= 2) {
            Optional<ByteBuffer> other = meta(second);
            if (other.isPresent() && other.get().getInt(8) == second) {
                if (newest.isEmpty() || other.get().getLong(48) > newest.get().getLong(48)) {
                    newest = other;
                }
                break;
            }
        }
        ByteBuffer meta = newest.orElseThrow(
                () -> new IOException(path + " is not an OpenZiti controller database, or it is corrupt"));
        pageSize = meta.getInt(8);
        root = meta.getLong(16);
    }

    private Optional<ByteBuffer> meta(long page) throws IOException {
        if (page + PAGE_HEADER + META + Long.BYTES > size) {
            return Optional.empty();
        }
        ByteBuffer meta = buffer(read(page, PAGE_HEADER + META + Long.BYTES)
                .position(PAGE_HEADER)
                .slice());
        int length = meta.getInt(8);
        boolean whole = meta.getInt(0) == MAGIC
                && meta.getInt(4) == VERSION
                && length >= MIN_PAGE_SIZE
                && length <= MAX_PAGE_SIZE
                && meta.getLong(META) == checksum(meta);
        return whole ? Optional.of(meta) : Optional.empty();
    }

    /** The checksum FNV-1a. */
    private static long checksum(ByteBuffer meta) {
        long sum = FNV_OFFSET;
        for (int i = 0; i < META; i++) {
            sum = (sum ^ Byte.toUnsignedLong(meta.get(i))) * FNV_PRIME;
        }
        return sum;
    }

    private static ByteBuffer buffer(byte[] bytes) {
        return buffer(ByteBuffer.wrap(bytes));
    }

    private static ByteBuffer buffer(ByteBuffer bytes) {
        return bytes.order(ByteOrder.LITTLE_ENDIAN);
    }

    private IOException damaged(String how) {
        return new IOException(path + " is corrupt: " + how);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
