package io.zitipekko.config;

import io.zitipekko.config.section.Section;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.Lookalikes;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Reads a node file (protocol/07 section 1). Replaces {@code $NAME} in values. Refuses whatever
 * would drop a setting: a second document, a duplicate key, a key without a value, and {@link NearMisses}.
 */
final class YamlFile {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{([^}]*)}|([A-Za-z_][A-Za-z0-9_]*))");

    private static final Pattern SECRET = Pattern.compile("(?i)(?:password|secret|url|key)(?:\\[\\d+])?$");

    /** As for OpenZiti's nodes, these variables always have a value. */
    private static final Map<String, String> TEMPORARY = Stream.of("TMPDIR", "TMP", "TEMP")
            .collect(Collectors.toUnmodifiableMap(name -> name, _ -> System.getProperty("java.io.tmpdir")));

    /** Aliases can make a small file represent a huge or endless one. */
    private static final int MAX_VALUES = 100_000;

    private static final int MAX_DEPTH = 60;
    private static final int MAX_BYTES = 4 << 20;

    private final Path file;
    private final KnownKeys keys;
    private final Function<String, String> environment;
    private final boolean starts;
    private final PlainYaml yaml = new PlainYaml();
    private final List<String> warnings = new ArrayList<>();
    /** They wait for the near misses, because a key is also empty if its own keys lack their indentation. */
    private final List<ConfigException> empty = new ArrayList<>();

    private int values;

    private YamlFile(Path file, KnownKeys keys, Function<String, String> environment, boolean starts) {
        this.file = file;
        this.keys = keys;
        this.environment = environment;
        this.starts = starts;
    }

    /** Reads a file with which a node starts. Each error names the file, the line, and an invisible character that may be its cause. */
    static <T> T read(
            ConfigText text, KnownKeys keys, Function<String, String> environment, Function<Section, T> reader) {
        YamlFile file = new YamlFile(text.file(), keys, environment, true);
        text.refusal().ifPresent(file.warnings::add);
        return file.read(text.text(), reader);
    }

    /** As {@link #read}, for a command beside the node. It may lack the node's variables, so those only get a warning. */
    static <T> T inspect(Path file, KnownKeys keys, Function<String, String> environment, Function<Section, T> reader) {
        return new YamlFile(file, keys, environment, false).read(text(file), reader);
    }

    /** Takes single keys from a file of either kind, whatever mistakes the others have. */
    static <T> T peek(Path file, Function<Section, T> reader) {
        return inspect(file, KnownKeys.NONE, System.getenv()::get, reader);
    }

    private <T> T read(String text, Function<Section, T> reader) {
        Optional<String> oddSpace = OddSpaces.in(text);
        T result;
        try {
            result = reader.apply(parse(text));
        } catch (ConfigException e) {
            String reason = yaml.located(e);
            throw new ConfigException(
                    (reason.startsWith(file.toString()) ? reason : file + ": " + reason)
                            + oddSpace.map(hint -> "; " + hint).orElse(""),
                    e);
        }
        if (oddSpace.isPresent() && keys != KnownKeys.NONE) {
            throw new ConfigException(file + ": " + oddSpace.get());
        }
        return result;
    }

    static String text(Path file) {
        return text(file, MAX_BYTES);
    }

    static String text(Path file, int maxBytes) {
        try {
            return SavedText.read(file, maxBytes);
        } catch (NoSuchFileException e) {
            throw new ConfigException(file + ": no such file", e);
        } catch (IOException e) {
            throw new ConfigException(file + " cannot be read: " + Explanation.of(e), e);
        }
    }

    private Section parse(String text) {
        try {
            for (Object document : yaml.documents(text)) {
                if (document instanceof Map<?, ?> map) {
                    Map<?, ?> root = (Map<?, ?>) replaced("", map, 0);
                    if (keys != KnownKeys.NONE) {
                        check(root);
                    }
                    return new Section(
                            root, warnings, path -> keys.use(path).equals(Optional.of(KnownKeys.Use.IGNORED)));
                }
                break;
            }
            throw new ConfigException(file + ": not a config file (expected: a YAML map with 'v: 3')"
                    + (text.isBlank() ? ". It is empty: restore it from a backup" : ""));
        } catch (YAMLException e) {
            throw invalid(file, text, e);
        }
    }

    private void check(Map<?, ?> root) {
        warnings.addAll(
                yaml.check(path -> keys.use(path).filter(KnownKeys.Use::isRead).isPresent()));
        new NearMisses(keys, yaml::isAnchor).check(root);
        if (!empty.isEmpty()) {
            throw empty.getFirst();
        }
    }

    static ConfigException invalid(Path file, String text, YAMLException e) {
        if (e instanceof MarkedYAMLException marked) {
            // No cause, because it quotes the line, which may have a key or a PIN.
            return new ConfigException(file + ": invalid YAML: " + place(marked) + marked.getProblem());
        }
        if (e instanceof ReaderException unreadable) {
            // The exception's own position counts from the start of a buffer.
            long line = 1
                    + text.codePoints()
                            .takeWhile(c -> c != unreadable.getCodePoint())
                            .filter(c -> c == '\n')
                            .count();
            return new ConfigException(
                    file + ": invalid YAML: line " + line + " has " + Lookalikes.name(unreadable.getCodePoint())
                            + ", which is not allowed even in a comment: remove it",
                    e);
        }
        return new ConfigException(file + ": invalid YAML: " + Explanation.of(e), e);
    }

    private static String place(MarkedYAMLException e) {
        return e.getProblemMark() == null ? "" : "line " + (e.getProblemMark().getLine() + 1) + ": ";
    }

    private Object replaced(String path, Object value, int depth) {
        if (++values > MAX_VALUES || depth > MAX_DEPTH) {
            throw new ConfigException(file + ": more than " + MAX_VALUES + " values, or nested more than " + MAX_DEPTH
                    + " deep (expected: fewer, counting the values that aliases repeat)");
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> out = new LinkedHashMap<>();
            map.forEach((k, v) -> {
                String at = KnownKeys.join(path, String.valueOf(k));
                if (v == null) {
                    requireValue(at);
                }
                out.put(k, v == null ? null : replaced(at, v, depth + 1));
            });
            return out;
        }
        if (value instanceof List<?> list) {
            List<Object> out = new ArrayList<>();
            for (Object entry : list) {
                out.add(replaced(path + "[" + out.size() + "]", entry == null ? "" : entry, depth + 1));
            }
            return out;
        }
        if (!(value instanceof String text)) {
            return value;
        }
        String expanded = expanded(text, name -> variable(path, name));
        if ((starts ? expanded : text).isBlank()) {
            requireValue(path);
        }
        return expanded;
    }

    private void requireValue(String path) {
        if (keys.needsValue(path)) {
            empty.add(ConfigException.about(path, path + " is empty: give it a value, or remove it"));
        }
    }

    private @Nullable String variable(String path, String name) {
        String value = environment.apply(name);
        if (value == null && !TEMPORARY.containsKey(name)) {
            // In a secret, what looks like a variable may be a part of it.
            String shown =
                    SECRET.matcher(path).find() ? "a $ with the name of a variable that" : "$" + name + ", which";
            String unset = path + " has " + shown + " is not set";
            if (starts && keys.needsValue(path)) {
                throw ConfigException.about(path, unset + ": set the variable");
            }
            warnings.add(unset + ", so that part is left out: set the variable");
        }
        return value;
    }

    /** Replaces the variables in a value. */
    static String expanded(String value, Function<String, String> environment) {
        return VARIABLE.matcher(value).replaceAll(r -> {
            String name = r.group(1) != null ? r.group(1) : r.group(2);
            String found = environment.apply(name);
            return Matcher.quoteReplacement(found != null ? found : TEMPORARY.getOrDefault(name, ""));
        });
    }
}
