package io.zitipekko.command.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkYamlTest {
    private static final String FILE = """
            identities:
              no:
                roleAttributes: [010, 1.10, true, Zürich]
                isAdmin: no
                defaultHostingCost: 010
                appData: {country: NO, zip: 010, port: 80, quoted: '80', open: true}
            expose:
              db: {on: no, to: 5432, allow: '#010'} # a comment
            """;

    private static final String JSON = """
            {"identities":{"no":{"roleAttributes":["010","1.10","true","Zürich"],"isAdmin":false,"defaultHostingCost":10,\
            "appData":{"country":"NO","zip":"010","port":80,"quoted":"80","open":true}}},\
            "expose":{"db":{"on":"no","to":"5432","allow":"#010"}}}""";

    @TempDir
    Path folder;

    static Stream<byte[]> savedForms() {
        return Stream.of(
                FILE.getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + FILE.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
                FILE.replace("\n", "\r").getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + FILE).getBytes(StandardCharsets.UTF_16LE),
                FILE.replace(": ", ":\t").replace("\n", "\t\n").getBytes(StandardCharsets.UTF_8),
                ("---\n" + FILE + "---\n").getBytes(StandardCharsets.UTF_8),
                JSON.replace("{", "{\n\t").getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"xxxxx", "x yz ", "x\n   "})
    @Timeout(20)
    void aVeryLongValueIsRefusedAtOnce(String part) throws IOException {
        Path file =
                Files.writeString(folder.resolve("long.yml"), "name:\toffice\nidentities: " + part.repeat(2_000_000));

        assertThatThrownBy(() -> NetworkYaml.read(file))
                .hasMessageContaining("line 2 has a value or comment of more than 100000");
    }

    @ParameterizedTest
    @MethodSource("savedForms")
    void aFileMeansTheSameHoweverItIsSaved(byte[] bytes) throws IOException {
        NetworkYaml.Document document = NetworkYaml.read(Files.write(folder.resolve("net.yml"), bytes));

        assertThat(document.content()).hasToString(JSON);
        assertThat(document.mistakes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expose:\n  db:\n    allow: #staff\n",
                "expose:\n  db:\n    allow: alice #staff\n",
                "expose:\n  db:\n    allow: [alice, #staff\n      ]\n",
                "tests:\n  - alice may dial db\n  - #staff may not dial db\n",
                "tests:\n  - alice may dial db\n  #staff may not dial db\n"
            })
    void aRoleThatYamlReadsAsACommentIsAMistake(String text) throws IOException {
        assertThat(read(text).mistakes()).singleElement().satisfies(mistake -> {
            assertThat(mistake.line()).isEqualTo(3);
            assertThat(mistake.message()).contains("#staff", "comment");
        });
    }

    @Test
    void anUnreadableFileGetsItsCause() {
        assertThatThrownBy(() -> read("identities:\n\talice:\n")).hasMessageContainingAll("line 2", "TAB");
        assertThatThrownBy(() -> read("expose:\n  db:\n    allow: [#staff]\n"))
                .hasMessageContaining("line 3, write '#staff' in quotes");
        assertThatThrownBy(() -> read("expose:\n  db:\n    on: @db1\n"))
                .hasMessageContaining("line 3, write '@db1' in quotes");
        assertThatThrownBy(() -> read("# nothing\n")).hasMessageContaining("is empty");
        assertThatThrownBy(() -> read("name: a\n---\nname: b\n")).hasMessageContaining(":3: a second YAML document");
    }

    @Test
    void aRepeatedNameIsAMistake() throws IOException {
        assertThat(read("identities:\n  alice:\n  alice:\n").mistakes())
                .containsExactly(new Mistake(3, "duplicate key 'alice': remove one of them"));
    }

    @Test
    void aliasesWorkButCannotFillTheMemory() throws IOException {
        assertThat(read("x-web: &web {to: '80', on: a}\nexpose:\n  b: {<<: *web, on: b}\n")
                        .content()
                        .at("/expose/b"))
                .hasToString("{\"on\":\"b\",\"to\":\"80\"}");

        StringBuilder doubling = new StringBuilder("x-0: &a0 [a]\n");
        IntStream.range(1, 40).forEach(i -> doubling.append("x-%s: &a%s [*a%s, *a%s]\n".formatted(i, i, i - 1, i - 1)));
        assertThatThrownBy(() -> read(doubling.toString())).hasMessageContaining("aliases repeat");
    }

    @Test
    void anyTextIsReadAsItWasWritten() throws IOException {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        for (String text : List.of(
                "no",
                "on",
                "010",
                "1e3",
                "null",
                "~",
                "<<",
                "#a",
                "@a",
                "a: b",
                "a #b",
                " a ",
                "a\nb\n",
                "a\r\nb",
                "\u001b[2J",
                "\uD83D\uDE00",
                "x".repeat(1024))) {
            ObjectNode identity = file.withObjectProperty("identities").putObject(text);
            identity.putArray("roleAttributes").add(text);
            identity.putObject("appData").put("text", text).put("number", 1.5).putObject("empty");
        }

        String yaml = YamlOutput.of(file);

        assertThat(read(yaml).content()).hasToString(file.toString());
        assertThat(yaml).doesNotContain("\u001b");
    }

    private NetworkYaml.Document read(String text) throws IOException {
        return NetworkYaml.read(Files.writeString(folder.resolve("net.yml"), text));
    }
}
