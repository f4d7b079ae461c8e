package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.config.section.Section;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node files as texts, numbers and sections. Each error is one line that names the key. */
final class YamlFileTest {
    @TempDir
    Path folder;

    private Section load(String yaml) throws IOException {
        return load(yaml, Map.of());
    }

    private Section load(String yaml, Map<String, String> environment) throws IOException {
        Path file = folder.resolve("node.yml");
        Files.writeString(file, yaml);
        return YamlFile.inspect(file, KnownKeys.NONE, environment::get, root -> root);
    }

    private static Section load(Path file) {
        return YamlFile.peek(file, root -> root);
    }

    private static void refused(ThrowingCallable call, String... parts) {
        assertThatThrownBy(call)
                .isInstanceOf(ConfigException.class)
                .satisfies(e -> assertThat(e.getMessage()).contains(parts).doesNotContain("\n"));
    }

    @Test
    void variablesOfTheEnvironmentAreReplacedInValuesOnly() throws IOException {
        Section root = load("""
                $KEY: $HOME_DIR/pki
                port: ${PORT}
                list: [$A, "x${A}y"]
                missing: "a${NOBODY}b"
                money: "5$"
                """, Map.of("HOME_DIR", "/opt/$1", "PORT", "1280", "A", "v", "KEY", "never"));

        assertThat(root.text("$KEY")).contains("/opt/$1/pki");
        assertThat(root.integer("port", 1, 65535)).contains(1280);
        assertThat(root.texts("list")).containsExactly("v", "xvy");
        assertThat(root.text("missing")).contains("ab");
        assertThat(root.text("money")).contains("5$");
    }

    @Test
    void theTemporaryFolderIsKnownWithoutAnEnvironment() throws IOException {
        Section root = load("db: ${TMPDIR}/ctrl.db\nother: $TEMP/x\nset: $TMP/x", Map.of("TMP", "/set"));

        String folder = System.getProperty("java.io.tmpdir");
        assertThat(root.text("db")).contains(folder + "/ctrl.db");
        assertThat(root.text("other")).contains(folder + "/x");
        assertThat(root.text("set")).contains("/set/x");
    }

    @Test
    void aRefusalThatQuotesALineEndStaysOneLine() {
        refused(() -> load("a: &\n {*a}"), "invalid YAML: line 1", "\\n");
        refused(() -> load("port: \"12\\n80\"").integer("port", 0, 65_535), "port", "12\\n80");
    }

    @Test
    void anInvisibleCharacterIsNamedWithItsLine() throws IOException {
        refused(() -> load("v: 3\nctrl:\u00a0x\nedge: y\n"), "line 2 has the character U+00A0 (no-break space)");
        refused(() -> load("v: 3\n" + "# filler\n".repeat(500) + "# \u001b[0m\n"), "line 502", "U+001B");
        Path file = Files.writeString(folder.resolve("node.yml"), "v: 3\nctrl:\n\u00a0\u00a0a: 1\n");
        refused(() -> RouterConfigReader.readLimits(file), "line 3", "U+00A0");
        refused(() -> RouterConfigReader.readForEnrollment(file), "ctrl is missing", "line 3");
        assertThat(OddSpaces.in("name: a\u00a0b # c:\u00a0d\n# \u00a0\n")).isEmpty();
    }

    @Test
    void refusesRecursiveAndHugeAliases() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x]\n");
        for (int i = 1; i < 12; i++) {
            bomb.append("a%1$s: &a%1$s [*a%2$s, *a%2$s, *a%2$s, *a%2$s]\n".formatted(i, i - 1));
        }

        refused(() -> load("a: &a [*a]"), "alias");
        refused(() -> load("a: &a {b: *a}"), "alias");
        refused(() -> load("? [x: &a {b: *a}]\n: 1"), "alias");
        refused(() -> load(bomb.toString()), "more than 100000 values");
    }

    @Test
    void valuesStayAsTheyWereTyped() throws IOException {
        Section root = load("country: NO\n"
                + "unit: on\n"
                + "time: 1:30\n"
                + "day: 2026-01-02\n"
                + "zip: 01234\n"
                + "version: 1.10\n"
                + "NO: yes\n"
                + "sans: {dns: [NO, 012, off]}\n"
                + "none: ~\n");

        assertThat(root.text("country")).contains("NO");
        assertThat(root.text("unit")).contains("on");
        assertThat(root.text("time")).contains("1:30");
        assertThat(root.text("day")).contains("2026-01-02");
        assertThat(root.text("zip")).contains("01234");
        assertThat(root.text("version")).contains("1.10");
        assertThat(root.bool("NO")).contains(true);
        assertThat(root.requiredSection("sans").texts("dns")).containsExactly("NO", "012", "off");
        assertThat(root.text("none")).isEmpty();
        refused(() -> root.integer("zip", 0, 9999), "zip", "'01234'", "without leading zeros");
    }

    @Test
    void readsMergedSections() throws IOException {
        Section root = load("base: &b {host: a, port: 1}\nown:\n  <<: *b\n  port: 0x10\n");

        assertThat(root.requiredSection("own").text("host")).contains("a");
        assertThat(root.requiredSection("own").integer("port", 1, 99)).contains(16);
    }

    @Test
    void readsFilesSavedByNotepadAndPowerShell() throws IOException {
        Path file = folder.resolve("windows.yml");
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(file, "\uFEFFv: 3\r\nname: M\u00fcller  \r\n".getBytes(charset));
            assertThat(load(file).text("name")).contains("M\u00fcller");
        }
        Files.write(file, "v: 3\nname: M\u00fcller\n".getBytes(StandardCharsets.ISO_8859_1));
        refused(() -> load(file), "windows.yml", "line 2", "save the file as UTF-8");
    }

    @Test
    void namesUnusedKeysByTheirPath() throws IOException {
        Section root = load(
                "v: 3\nlink:\n  dialers:\n    - binding: transport\n      splitt: true\nunknown: {a: 1}\nold: 1\n");

        root.integer("v", 0, 3);
        root.tolerate("old");
        root.requiredSection("link").sections("dialers").get(0).requiredText("binding");

        assertThat(root.unread()).containsExactlyInAnyOrder("link.dialers[0].splitt", "unknown");
    }

    @Test
    void valuesAreReadByType() throws IOException {
        Section root = load("flag: \"True\"\n"
                + "other: yes please\n"
                + "wait: 1m30s\n"
                + "at: tls:localhost:6262\n"
                + "factor: 1.5\n"
                + "one: alone\n"
                + "empty:\n");

        assertThat(root.bool("flag")).contains(true);
        refused(() -> root.bool("other"), "other", "true or false");
        assertThat(root.duration("wait")).contains(Duration.ofSeconds(90));
        assertThat(root.address("at")).contains(TransportAddress.tls("localhost", 6262));
        assertThat(root.decimal("factor", 1, 100)).contains(1.5);
        assertThat(root.texts("one")).isEqualTo(List.of("alone"));
        assertThat(root.has("empty")).isFalse();
        assertThat(root.section("empty")).isEmpty();
    }

    @Test
    void wrongValuesAreNamedWithWhatWasExpected() throws IOException {
        Section edge = load("edge:\n"
                        + "  port: 70000\n"
                        + "  name: [a]\n"
                        + "  wait: soon\n"
                        + "  at: nowhere\n"
                        + "  list: text\n"
                        + "  items: [text]\n"
                        + "  f: x\n")
                .requiredSection("edge");

        refused(() -> edge.integer("port", 1, 65535), "edge.port", "70000", "1 to 65535");
        refused(() -> edge.text("name"), "edge.name", "a string");
        refused(() -> edge.duration("wait"), "edge.wait", "soon", "30s");
        refused(() -> edge.address("at"), "edge.at", "nowhere", "type:host:port");
        refused(() -> edge.sections("list"), "edge.list", "a list");
        refused(() -> edge.sections("items"), "edge.items[0]", "a section");
        refused(() -> edge.section("wait"), "edge.wait", "a section");
        refused(() -> edge.decimal("f", 0, 1), "edge.f", "a number");
        refused(() -> edge.requiredText("none"), "edge.none is missing");
    }

    @Test
    void refusesOtherFilesInOneLine() {
        refused(() -> load(folder.resolve("none.yml")), "none.yml", "no such file");
        refused(() -> load("- a\n- b\n"), "node.yml", "YAML map");
        refused(() -> load(""), "node.yml", "YAML map");
        refused(() -> load("a: [1, 2\nb: }"), "node.yml", "invalid YAML");
        refused(() -> load("a: !!java.net.URL [\"http://localhost/\"]"), "node.yml", "invalid YAML");
    }

    @Test
    void theSmallestFilesNameAnIpv6Address() throws IOException {
        TransportAddress address = TransportAddress.parse("tls:[::1]:1280");

        Section controller = load(MinimalConfigs.controller(Path.of("pki"), "ctrl1", address));
        assertThat(controller.requiredSection("edge").requiredSection("api").text("address"))
                .hasValue("[::1]:1280");

        Section router = load(MinimalConfigs.router("r1", address, address, false));
        assertThat(router.requiredSection("ctrl").text("endpoint")).hasValue("tls:[::1]:1280");
    }

    @Test
    void acceptsTabsWithinALineAndEscapedSlashesAsOpenZitiDoes() throws IOException {
        Section root = load("# \uD83D\uDE00\na:\t\tb\nc: \"d\te\"\t# note\nf:\t\n  g: \"\\/etc\\/ziti\"\nh: 'x\\/y'\n");

        assertThat(root.text("a")).contains("b");
        assertThat(root.text("c")).contains("d\te");
        assertThat(root.requiredSection("f").text("g")).contains("/etc/ziti");
        assertThat(root.text("h")).contains("x\\/y");
        refused(() -> load("a:\tb\nc:\n\td: e"), "line 3");
    }
}
