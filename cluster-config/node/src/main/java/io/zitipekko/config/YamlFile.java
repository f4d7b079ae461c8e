package io.zitipekko.config;

import io.zitipekko.config.section.Section;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Reads a node file (protocol/07 section 1). Reads the first document only. The last of equal keys counts. Replaces
 * {@code $NAME} in values.
 */
final class YamlFile {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{([^}]*)}|([A-Za-z_][A-Za-z0-9_]*))");

    /** As for OpenZiti's nodes, these variables always have a value. */
    private static final Map<String, String> TEMPORARY = Stream.of("TMPDIR", "TMP", "TEMP")
            .collect(Collectors.toUnmodifiableMap(name -> name, name -> System.getProperty("java.io.tmpdir")));

    /** Aliases can make a small file represent a huge or endless one. */
    private static final int MAX_VALUES = 100_000;

    private static final int MAX_DEPTH = 60;
    private static final int MAX_BYTES = 4 << 20;

    private final Path file;
    private final Function<String, String> environment;
    private int values;

    private YamlFile(Path file, Function<String, String> environment) {
        this.file = file;
        this.environment = environment;
    }

    static Section load(Path file, Function<String, String> environment) {
        try {
            PlainYaml yaml = new PlainYaml();
            for (Object document : yaml.documents(SavedText.read(file, MAX_BYTES))) {
                if (document instanceof Map<?, ?> map) {
                    return new Section(
                            "", (Map<?, ?>) new YamlFile(file, environment).replaced(map, 0), yaml.repeated());
                }
                break;
            }
            throw new ConfigException(file + ": not a node file (expected: a YAML map with 'v: 3')");
        } catch (NoSuchFileException e) {
            throw new ConfigException(file + ": no such file", e);
        } catch (IOException e) {
            throw new ConfigException(file + " cannot be read: " + Explanation.of(e), e);
        } catch (MarkedYAMLException e) {
            throw new ConfigException(file + ": not YAML: " + place(e) + e.getProblem(), e);
        } catch (YAMLException e) {
            throw new ConfigException(file + ": not YAML: " + Explanation.of(e), e);
        }
    }

    private static String place(MarkedYAMLException e) {
        return e.getProblemMark() == null ? "" : "line " + (e.getProblemMark().getLine() + 1) + ": ";
    }

    private Object replaced(Object value, int depth) {
        if (++values > MAX_VALUES || depth > MAX_DEPTH) {
            throw new ConfigException(file + ": more than " + MAX_VALUES + " values, or nested more than " + MAX_DEPTH
                    + " deep (expected: less, also where aliases repeat values)");
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> out = new LinkedHashMap<>();
            map.forEach((k, v) -> out.put(k, v == null ? null : replaced(v, depth + 1)));
            return out;
        }
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(v -> v == null ? "" : replaced(v, depth + 1))
                    .collect(Collectors.toList());
        }
        if (value instanceof String s && s.indexOf('$') >= 0) {
            Matcher m = VARIABLE.matcher(s);
            return m.replaceAll(r -> {
                String name = r.group(1) != null ? r.group(1) : r.group(2);
                String found = environment.apply(name);
                return Matcher.quoteReplacement(found != null ? found : TEMPORARY.getOrDefault(name, ""));
            });
        }
        return value;
    }
}
