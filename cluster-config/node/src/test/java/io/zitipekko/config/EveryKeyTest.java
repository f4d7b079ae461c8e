package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.config.section.Section;
import io.zitipekko.transport.identity.ReloadingIdentity;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Makes each kind of mistake at each key that a node reads. The node must refuse the file, and name the line. */
final class EveryKeyTest {
    /** Paths, names and subjects. The test's wrong values are valid ones of these. */
    private static final Pattern FREE_TEXT = Pattern.compile(
            "db|trustDomain|web\\.name|identity\\.server_cert|link\\.\\w+\\.(bind\\w*|groups)|.*Filter|.*options\\.(lanIf|services|\\w+URIs|location|path)|(edge\\.)?csr\\.(country|province|locality|organization\\w*|sans\\.\\w+)|allow\\.\\w+|ownRouters\\.\\w+"
                    + "|public\\.(cert|key|acme\\.ca)|proxy\\.(username|password)|(ctrl|fleet|cluster\\.pekko)\\.bind"
                    + "|.*\\.(directory|dataDir|\\w+File|\\w+Hostnames|handler\\.path|totp\\.hostname)");

    /** The errors of these keys have the line of their section. */
    private static final Pattern OF_A_BLOCK = Pattern.compile(".*(identity|signingCert)\\..*");

    private static final String MARK = "HERE";

    @TempDir
    static Path folder;

    private static NodePki pki;
    private static final Map<FullConfig, List<Key>> KEYS = new HashMap<>();

    private final List<String> accepted = new ArrayList<>();

    /**
     * @param file one in which the node asks for the key
     * @param section its path in that file, such as {@code web[0].options}
     */
    private record Key(FullConfig node, Map<?, ?> file, String section, String name) {
        String path() {
            return KnownKeys.join(section, name);
        }

        boolean isSection() {
            return !node.keys().keysOf(listed(path())).isEmpty();
        }
    }

    @BeforeAll
    static void findTheKeys() {
        pki = new NodePki(folder);
        for (FullConfig node : FullConfig.values()) {
            Map<String, Key> keys = new TreeMap<>();
            for (Map<?, ?> file : node.variants(pki)) {
                for (String path : requested(node, file)) {
                    int dot = path.lastIndexOf('.');
                    if (node.keys().use(path).filter(KnownKeys.Use::isRead).isPresent() && !path.endsWith("NAME")) {
                        keys.putIfAbsent(
                                listed(path),
                                new Key(node, file, path.substring(0, Math.max(0, dot)), path.substring(dot + 1)));
                    }
                }
            }
            assertThat(keys).hasSizeGreaterThan(100);
            KEYS.put(node, List.copyOf(keys.values()));
        }
    }

    private static Set<String> requested(FullConfig node, Map<?, ?> file) {
        Section root = new Section(file);
        if (node == FullConfig.CONTROLLER) {
            ControllerConfigReader.read(folder, root, Clock.systemUTC()).stopWatching();
        } else {
            RouterConfigReader.readForRun(folder, root, new ArrayList<>(), Clock.systemUTC());
        }
        return new TreeSet<>(root.requested());
    }

    private static String listed(String path) {
        return path.replaceAll("\\[\\d+]", "").replace("NAME", KnownKeys.ANY);
    }

    @AfterEach
    void noMistakeWasAccepted() {
        assertThat(accepted).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aWrongValueStopsTheStart(FullConfig node) {
        for (Key key : KEYS.get(node)) {
            if (!FREE_TEXT.matcher(listed(key.path())).matches()) {
                refuses(key, key.section, key.name, "(wrong!", "expected|cannot|no such|needs");
                refuses(key, key.section, key.name, "-1s", "expected|cannot|no such|needs");
            }
            // Beside acme, a certificate is refused for that. Services count only in the mode proxy.
            if (!key.isSection() && !key.path().matches("public\\.(cert|key)|.*options\\.services")) {
                refuses(key, key.section, key.name, Map.of("a", "b"), "expected");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aKeyWithoutAValueStopsTheStart(FullConfig node) {
        for (Key key : KEYS.get(node)) {
            if (node.keys().needsValue(key.path())) {
                refuses(key, key.section, key.name, null, "give it a value");
                refuses(key, key.section, key.name, "$EMPTY", "give it a value");
                refuses(key, key.section, key.name, "1${NOT_SET}", "set the variable");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMisspelledKeyStopsTheStart(FullConfig node) {
        for (Key key : KEYS.get(node)) {
            for (String typo : typos(key.name)) {
                if (!typo.isEmpty()
                        && node.keys().use(KnownKeys.join(key.section, typo)).isEmpty()) {
                    refuses(key, key.section, typo, "x", "is unknown: write \\w+|expected");
                }
            }
            if (!key.section.isEmpty()) {
                refuses(key, "", key.path().replaceAll("\\[\\d+]", ""), "x", "as nested keys");
            }
        }
    }

    private static List<String> typos(String name) {
        int middle = (name.length() - 1) / 2;
        String start = name.substring(0, middle);
        return List.of(
                name.toUpperCase(Locale.ROOT),
                name.toLowerCase(Locale.ROOT),
                name.replaceAll("[A-Z]+", "_$0").toLowerCase(Locale.ROOT),
                name.replaceAll("[A-Z]+", "-$0").toLowerCase(Locale.ROOT),
                name + "s",
                name.substring(1),
                start + name.substring(middle + 1),
                start + "q" + name.substring(middle + 1),
                name.length() < 2
                        ? name
                        : start + name.charAt(middle + 1) + name.charAt(middle) + name.substring(middle + 2));
    }

    @ParameterizedTest
    @EnumSource
    void aKeyAtTheWrongDepthStopsTheStart(FullConfig node) {
        for (Key key : KEYS.get(node)) {
            List<String> places = new ArrayList<>(List.of("", key.section.replaceFirst("(^|\\.)[^.]*$", "")));
            at(key.file, key.section).entrySet().stream()
                    .filter(sibling -> sibling.getValue() instanceof Map)
                    .limit(2)
                    .forEach(sibling -> places.add(KnownKeys.join(key.section, sibling.getKey())));
            for (String place : places) {
                if (!place.equals("events")
                        && node.keys().use(KnownKeys.join(place, key.name)).isEmpty()) {
                    refuses(key, place, key.name, "x", "wrong place \\(expected: .+\\)|has no effect at a");
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDuplicateKeyStopsTheStart(FullConfig node) {
        for (Key key : KEYS.get(node)) {
            refuses(
                    key,
                    file -> {
                        at(file, key.section).putIfAbsent(key.name, "x");
                        at(file, key.section).put(MARK, "x");
                    },
                    key.name,
                    "duplicate key '" + key.name + "', which line \\d+ has too");
        }
    }

    private void refuses(Key key, String section, String name, @Nullable Object value, String advice) {
        refuses(
                key,
                file -> {
                    at(file, section).remove(name);
                    at(file, section).put(MARK, value);
                },
                name,
                advice);
    }

    /** @param change adds the key {@link #MARK}, which then gets the name */
    private void refuses(Key key, Consumer<Object> change, String name, String advice) {
        Object file = copy(key.file);
        change.accept(file);
        DumperOptions layout = new DumperOptions();
        layout.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        layout.setSplitLines(false);
        String text = new Yaml(layout).dump(file);
        List<String> lines = text.substring(0, text.indexOf(MARK) + 1).lines().toList();
        String line = OF_A_BLOCK.matcher(key.path()).matches() ? "\\d+" : String.valueOf(lines.size());
        String said = refusal(key.node, text.replace(MARK, name));
        if (!said.matches(".*node\\.yml: line " + line + ": .*(?:" + advice + ").*")) {
            accepted.add(key.path() + " as"
                    + text.lines()
                            .toList()
                            .get(lines.size() - 1)
                            .replace(MARK, name)
                            .replaceFirst("^ *", " ") + " in line " + lines.size() + " -> " + said + "\n");
        }
    }

    private static String refusal(FullConfig node, String text) {
        ConfigText file = new ConfigText(folder.resolve("node.yml"), text, Optional.empty());
        Map<String, String> environment = Map.of("EMPTY", "");
        try {
            if (node == FullConfig.CONTROLLER) {
                ControllerConfigReader.read(file, environment::get, Clock.systemUTC())
                        .stopWatching();
            } else {
                ReloadingIdentity.close(List.of(
                        RouterConfigReader.readForRun(file, environment::get, new ArrayList<>(), Clock.systemUTC())
                                .identity()));
            }
            return "it starts";
        } catch (ConfigException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> at(Object file, String section) {
        Object found = file;
        for (String step : section.split("[.\\[\\]]+", -1)) {
            if (!step.isEmpty()) {
                found = found instanceof List<?> list
                        ? list.get(Integer.parseInt(step))
                        : ((Map<?, ?>) found).get(step);
            }
        }
        return (Map<String, @Nullable Object>) found;
    }

    private static Object copy(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, inner) -> copy.put(key, copy(inner)));
            return copy;
        }
        return value instanceof List<?> list
                ? list.stream().map(EveryKeyTest::copy).toList()
                : value;
    }
}
