package io.zitipekko.config.section;

import io.zitipekko.config.ConfigException;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.text.ProgramName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A map of a node file. Remembers the requested keys, so that a warning can name keys that no code reads. Every error
 * contains the path of its key. Not thread-safe.
 */
public final class Section {
    private static final Set<String> TRUE = Set.of("true", "yes", "y", "on");
    private static final Set<String> FALSE = Set.of("false", "no", "n", "off", "0");
    /** A comma, or the dash of an entry that lacks the space after it. */
    private static final Pattern SEVERAL = Pattern.compile(",|\\s-");

    /** Those of OpenZiti, and of its former releases. */
    private static final Set<String> ADDRESS_TYPES =
            Set.of("tls", "dtls", "tcp", "udp", "ws", "wss", "quic", "transwarp", "transwarptls");

    private static final Pattern ZEROS_BEFORE = Pattern.compile("[+-]?0+[0-9]");

    private final String path;
    private final Map<String, Object> values;
    private final Set<String> read = new LinkedHashSet<>();
    private final Set<String> ignored = new LinkedHashSet<>();
    private final List<Section> children = new ArrayList<>();

    private final Shared file;

    /** What all sections of a file have in common. */
    private record Shared(Set<String> notes, Set<String> requested, Predicate<String> isIgnored) {}

    /**
     * The top of a file.
     *
     * @param notes the parser's warnings
     * @param isIgnored whether the key at a path is one of OpenZiti's that need no warning
     */
    public Section(Map<?, ?> values, List<String> notes, Predicate<String> isIgnored) {
        this("", values, new Shared(new LinkedHashSet<>(notes), new LinkedHashSet<>(), isIgnored));
    }

    public Section(Map<?, ?> values) {
        this(values, List.of(), _ -> false);
    }

    private Section(String path, Map<?, ?> values, Shared file) {
        this.path = path;
        this.file = file;
        Map<String, Object> byName = new LinkedHashMap<>();
        values.forEach((k, v) -> byName.put(String.valueOf(k), v));
        this.values = byName;
    }

    private Section child(String path, Map<?, ?> values) {
        return new Section(path, values, file);
    }

    /** The path of a key for messages, e.g. {@code edge.api.address}. */
    public String at(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    public boolean has(String key) {
        return lookUp(key) != null;
    }

    public Set<String> keys() {
        return values.keySet();
    }

    /** Marks keys that need no warning: other code reads them, or they belong to an omitted part. */
    public void tolerate(String... keys) {
        read.addAll(List.of(keys));
    }

    /** Marks keys that the file's other settings leave without effect. {@link #withoutEffect} lists those that are present. */
    public void ignore(String... keys) {
        tolerate(keys);
        ignored.addAll(List.of(keys));
    }

    /** @param text the rest of a sentence that begins with the key */
    public void note(String key, String text) {
        file.notes.add(at(key) + " " + text);
    }

    /** The text of a key that names a file or a folder. */
    public Optional<String> path(String key) {
        Optional<String> text = text(key);
        text.flatMap(LocalPath::doubt).ifPresent(doubt -> {
            throw error(key, ": '" + abbreviate(text.get().replaceFirst("//[^/]*@", "//")) + "' " + doubt);
        });
        return text;
    }

    public String requiredPath(String key) {
        return path(key).filter(s -> !s.isBlank()).orElseThrow(() -> missing(key));
    }

    public Optional<String> text(String key) {
        Object v = value(key);
        if (v == null) {
            return Optional.empty();
        }
        if (v instanceof Map || v instanceof List) {
            throw wrong(key, v, "a string");
        }
        return Optional.of(String.valueOf(v));
    }

    public String requiredText(String key) {
        return text(key).filter(s -> !s.isBlank()).orElseThrow(() -> missing(key));
    }

    /** An integer. It may be written as text, so that environment variables can provide it. */
    public Optional<Integer> integer(String key, int min, int max) {
        Object v = value(key);
        if (v == null) {
            return Optional.empty();
        }
        String text = String.valueOf(v).strip().replace("_", "");
        if (ZEROS_BEFORE.matcher(text).lookingAt()) {
            throw wrong(key, v, "an integer without leading zeros, because some programs would read it as octal");
        }
        long n;
        try {
            n = Long.decode(text);
        } catch (NumberFormatException _) {
            throw wrong(key, v, "an integer");
        }
        if (n < min || n > max) {
            throw wrong(key, v, "an integer from " + min + " to " + max);
        }
        return Optional.of((int) n);
    }

    public Optional<Double> decimal(String key, double min, double max) {
        Object v = value(key);
        if (v == null) {
            return Optional.empty();
        }
        try {
            double d = Double.parseDouble(String.valueOf(v).strip());
            if (d >= min && d <= max) {
                return Optional.of(d);
            }
        } catch (NumberFormatException _) {
            throw wrong(key, v, "a number");
        }
        throw wrong(key, v, "a number from " + min + " to " + max);
    }

    /** YAML 1.1's words, in any letter case. A 1 is refused, because OpenZiti reads it as false. */
    public Optional<Boolean> bool(String key) {
        return parsed(key, "true or false", text -> {
            String word = text.toLowerCase(Locale.ROOT);
            if (!TRUE.contains(word) && !FALSE.contains(word)) {
                throw new IllegalArgumentException("neither true nor false");
            }
            return TRUE.contains(word);
        });
    }

    public Optional<Duration> duration(String key) {
        return duration(key, Duration.ZERO, "a duration such as 30s or 500ms");
    }

    public Optional<Duration> duration(String key, Duration min) {
        return duration(key, min, "a duration of at least " + GoDuration.text(min));
    }

    private Optional<Duration> duration(String key, Duration min, String expected) {
        return parsed(
                key,
                expected,
                text -> Optional.of(GoDuration.parse(text))
                        .filter(duration -> duration.compareTo(min) >= 0)
                        .orElseThrow(IllegalArgumentException::new));
    }

    public Optional<TransportAddress> address(String key) {
        return parsed(key, "type:host:port, such as tls:ziti.example.com:1280", Section::transportAddress);
    }

    /** @throws IllegalArgumentException unless the text is an address of a type that OpenZiti has */
    public static TransportAddress transportAddress(String text) {
        return Optional.of(TransportAddress.parse(text.replaceFirst("/+$", "")))
                .filter(address -> ADDRESS_TYPES.contains(address.type()))
                .orElseThrow(IllegalArgumentException::new);
    }

    public TransportAddress requiredAddress(String key) {
        return address(key).orElseThrow(() -> missing(key));
    }

    public <T> Optional<T> parsed(String key, String expected, Function<String, T> parse) {
        return text(key).map(s -> {
            try {
                return parse.apply(s.strip());
            } catch (IllegalArgumentException e) {
                throw error(key, ": '" + s + "' (expected: " + expected + ")", e);
            }
        });
    }

    public Optional<Section> section(String key) {
        Object v = value(key);
        if (v == null) {
            return Optional.empty();
        }
        if (!(v instanceof Map<?, ?> map)) {
            throw wrong(key, v, "a section");
        }
        Section child = child(at(key), map);
        children.add(child);
        return Optional.of(child);
    }

    /** The sections at a path of keys, through all entries of lists. Their keys still count as unread. */
    List<Section> peek(String... keys) {
        if (keys.length == 0) {
            return List.of(this);
        }
        Object value = lookUp(keys[0]);
        List<?> entries = value instanceof List<?> list ? list : Collections.singletonList(value);
        List<Section> found = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof Map<?, ?> map) {
                Section child = child(at(keys[0]) + (value instanceof List ? "[" + i + "]" : ""), map);
                found.addAll(child.peek(Arrays.copyOfRange(keys, 1, keys.length)));
            }
        }
        return found;
    }

    public Section sectionOrEmpty(String key) {
        return section(key).orElseGet(() -> child(at(key), Map.of()));
    }

    public Section requiredSection(String key) {
        return section(key).orElseThrow(() -> missing(key));
    }

    /** The maps of a list; empty when the key is absent. */
    public List<Section> sections(String key) {
        Object v = value(key);
        if (v == null) {
            return List.of();
        }
        if (!(v instanceof List<?> list)) {
            throw wrong(key, v, "a list");
        }
        List<Section> out = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            if (!(list.get(i) instanceof Map<?, ?> map)) {
                throw wrong(key + "[" + i + "]", String.valueOf(list.get(i)), "a section");
            }
            Section child = child(at(key) + "[" + i + "]", map);
            children.add(child);
            out.add(child);
        }
        return out;
    }

    /** A list of texts. A single text counts as a list with one element. */
    public List<String> texts(String key) {
        Object v = value(key);
        if (v == null) {
            return List.of();
        }
        if (v instanceof List<?> list) {
            if (list.stream().anyMatch(entry -> entry instanceof Map || entry instanceof List)) {
                throw error(key, " has an entry that is not plain text: put it in quotes, and check its indentation");
            }
            return list.stream().map(String::valueOf).toList();
        }
        if (v instanceof Map) {
            throw wrong(key, v, "a list of strings");
        }
        if (!key.equals("url") && SEVERAL.matcher(String.valueOf(v)).find()) {
            throw error(key, " is one text, not a list: write [first, second]");
        }
        return List.of(String.valueOf(v));
    }

    /** The file's notes so far, and all keys below here that no code has read. */
    public List<String> warnings() {
        return Stream.concat(file.notes.stream(), unread().stream().map(key -> key + " has no effect"))
                .distinct()
                .toList();
    }

    /** The paths of all keys below here that no code has read. */
    public List<String> unread() {
        List<String> out = new ArrayList<>();
        for (String key : values.keySet()) {
            if (!read.contains(key) && !file.isIgnored.test(at(key))) {
                out.add(at(key));
            }
        }
        children.forEach(c -> out.addAll(c.unread()));
        return out;
    }

    /** The paths of all known keys below here that have no effect. */
    public List<String> withoutEffect() {
        List<String> out = new ArrayList<>();
        for (String key : values.keySet()) {
            if (ignored.contains(key) || (!read.contains(key) && file.isIgnored.test(at(key)))) {
                out.add(at(key));
            }
        }
        children.forEach(c -> out.addAll(c.withoutEffect()));
        return out;
    }

    /** The paths of all keys that readers have asked this file for, present or not. The manual must list exactly these. */
    public Set<String> requested() {
        return Set.copyOf(file.requested);
    }

    public ConfigException missing(String key) {
        return error(
                key, " is missing: add it ('" + ProgramName.typed() + " create config' generates a complete file)");
    }

    public ConfigException wrong(String key, Object value, String expected) {
        return error(key, ": '" + abbreviate(String.valueOf(value)) + "' (expected: " + expected + ")");
    }

    /** @param text what follows the key's path in the message */
    public ConfigException error(String key, String text) {
        return ConfigException.about(at(key), at(key) + text);
    }

    public ConfigException error(String key, String text, Throwable cause) {
        return ConfigException.about(at(key), at(key) + text, cause);
    }

    private static String abbreviate(String s) {
        return s.length() <= 80 ? s : s.substring(0, 77) + "...";
    }

    private @Nullable Object value(String key) {
        read.add(key);
        return lookUp(key);
    }

    private @Nullable Object lookUp(String key) {
        file.requested.add(at(key));
        return values.get(key);
    }
}
