package io.zitipekko.node.openziti;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a store like that of an OpenZiti controller: a bbolt file with small buckets inside their parents and large
 * ones on their own pages.
 */
final class BoltWriter {
    private static final int PAGE = 4096;
    private static final int LEAF = 2;
    private static final int BRANCH = 1;
    /** The entries of one page. It is small, so that larger buckets need a page that leads to others. */
    private static final int ENTRIES = 10;

    private final List<byte[]> pages = new ArrayList<>();

    private BoltWriter() {}

    /** @param root names with one character for each byte; values are {@code byte[]} or further maps */
    static void write(Path file, Map<String, Object> root) throws IOException {
        BoltWriter writer = new BoltWriter();
        long first = writer.bucket(root);
        ByteBuffer out = buffer((2 + writer.pages.size()) * PAGE);
        out.put(0, meta(0, first, 7)).put(PAGE, meta(1, 99, 6));
        for (int i = 0; i < writer.pages.size(); i++) {
            out.put((2 + i) * PAGE, writer.pages.get(i));
        }
        Files.write(file, out.array());
    }

    static byte[] text(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return buffer(1 + utf8.length).put((byte) 5).put(utf8).array();
    }

    static byte[] bool(boolean value) {
        return new byte[] {1, (byte) (value ? 1 : 0)};
    }

    static byte[] int32(int value) {
        return buffer(5).put((byte) 2).putInt(value).array();
    }

    static byte[] int64(long value) {
        return buffer(9).put((byte) 3).putLong(value).array();
    }

    static byte[] float64(double value) {
        return buffer(9).put((byte) 4).putDouble(value).array();
    }

    static byte[] time(Instant value) {
        return ByteBuffer.allocate(16)
                .put((byte) 6)
                .put((byte) 1)
                .putLong(value.getEpochSecond() + 62_135_596_800L)
                .putInt(value.getNano())
                .putShort((short) -1)
                .array();
    }

    /** A list of texts. */
    static Map<String, Object> texts(String... texts) {
        Map<String, Object> list = new LinkedHashMap<>();
        for (String text : texts) {
            list.put(name(text(text)), new byte[0]);
        }
        return list;
    }

    /** A list in a config's data. */
    static Map<String, Object> list(Object... values) {
        Map<String, Object> list = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            list.put(name(int32(i)), values[i]);
        }
        list.put("__list__size__36484231-110c-4767-afe2-01b6e3db107a", int32(values.length));
        return list;
    }

    private static String name(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private record Entry(byte[] name, byte[] value, int flags) {}

    private long bucket(Map<String, Object> bucket) {
        List<Entry> entries = entries(bucket);
        if (entries.size() <= ENTRIES) {
            return add(leaf(entries));
        }
        List<Entry> children = new ArrayList<>();
        for (int i = 0; i < entries.size(); i += ENTRIES) {
            List<Entry> some = entries.subList(i, Math.min(entries.size(), i + ENTRIES));
            children.add(new Entry(
                    some.get(0).name(), buffer(8).putLong(add(leaf(some))).array(), 0));
        }
        return add(branch(children));
    }

    private List<Entry> entries(Map<String, Object> bucket) {
        List<Entry> entries = new ArrayList<>();
        new TreeMap<>(bucket).forEach((name, value) -> {
            byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
            entries.add(
                    value instanceof Map<?, ?> nested
                            ? new Entry(bytes, nested(nested), 1)
                            : new Entry(bytes, (byte[]) value, 0));
        });
        return entries;
    }

    @SuppressWarnings("unchecked")
    private byte[] nested(Map<?, ?> bucket) {
        Map<String, Object> named = (Map<String, Object>) bucket;
        if (named.values().stream().noneMatch(Map.class::isInstance)) {
            byte[] inline = leaf(entries(named));
            if (inline.length < PAGE / 4) {
                return buffer(16 + inline.length)
                        .putLong(0)
                        .putLong(0)
                        .put(inline)
                        .array();
            }
        }
        return buffer(16).putLong(bucket(named)).putLong(0).array();
    }

    private static byte[] leaf(List<Entry> entries) {
        int size = 16
                + entries.stream()
                        .mapToInt(e -> 16 + e.name().length + e.value().length)
                        .sum();
        ByteBuffer page = buffer(size).putShort(8, (short) LEAF).putShort(10, (short) entries.size());
        int data = 16 + 16 * entries.size();
        for (int i = 0; i < entries.size(); i++) {
            Entry e = entries.get(i);
            int at = 16 + 16 * i;
            page.putInt(at, e.flags())
                    .putInt(at + 4, data - at)
                    .putInt(at + 8, e.name().length)
                    .putInt(at + 12, e.value().length)
                    .put(data, e.name())
                    .put(data + e.name().length, e.value());
            data += e.name().length + e.value().length;
        }
        return page.array();
    }

    private static byte[] branch(List<Entry> children) {
        int size = 16 + children.stream().mapToInt(e -> 16 + e.name().length).sum();
        ByteBuffer page = buffer(size).putShort(8, (short) BRANCH).putShort(10, (short) children.size());
        int data = 16 + 16 * children.size();
        for (int i = 0; i < children.size(); i++) {
            Entry e = children.get(i);
            int at = 16 + 16 * i;
            page.putInt(at, data - at)
                    .putInt(at + 4, e.name().length)
                    .putLong(at + 8, buffer(e.value()).getLong())
                    .put(data, e.name());
            data += e.name().length;
        }
        return page.array();
    }

    /** Uses as many pages as the content needs. The first one has the number of the others. */
    private long add(byte[] content) {
        int needed = (content.length + PAGE - 1) / PAGE;
        long id = 2 + pages.size();
        ByteBuffer whole = buffer(needed * PAGE).put(0, content).putLong(0, id).putInt(12, needed - 1);
        for (int i = 0; i < needed; i++) {
            byte[] page = new byte[PAGE];
            whole.get(i * PAGE, page);
            pages.add(page);
        }
        return id;
    }

    private static byte[] meta(long id, long root, long transaction) {
        ByteBuffer page = buffer(80).putLong(0, id).putShort(8, (short) 4);
        page.putInt(16, 0xED0CDAED)
                .putInt(20, 2)
                .putInt(24, PAGE)
                .putLong(32, root)
                .putLong(64, transaction);
        long sum = 0xcbf29ce484222325L;
        for (int i = 16; i < 72; i++) {
            sum = (sum ^ Byte.toUnsignedLong(page.get(i))) * 0x100000001b3L;
        }
        return page.putLong(72, sum).array();
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer buffer(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
