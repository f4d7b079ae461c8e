package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.config.section.Section;
import io.zitipekko.local.ServerHome;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server's config file with lines that a node would drop or misread. {@link EveryKeyTest} has the mistakes at single keys. A | is a line break. */
final class ConfigMistakesTest {
    private static final String KEY = "age1" + "q".repeat(58);

    @TempDir
    static Path folder;

    private static ServerHome home;

    @BeforeAll
    static void createServer() {
        home = new ServerHome(folder.resolve("net"));
        home.create(TransportAddress.tls("localhost", 1280), 3022, "password");
    }

    private static Path fileWith(String lines) throws IOException {
        return Files.writeString(
                Files.createTempFile(folder, "controller", ".yml"),
                Files.readString(home.controllerFile())
                        + lines.replace('|', '\n').replace("KEY", KEY) + "\n");
    }

    private static ControllerConfig with(String lines) throws IOException {
        return start(ConfigText.of(fileWith(lines)));
    }

    private static ControllerConfig start(ConfigText text) {
        ControllerConfig config = ControllerConfigReader.read(text);
        config.stopWatching();
        return config;
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            ---|history: {maxAge: 90d}                 ; 2; remove the line '---'
            ...|history: {maxAge: 90d}                 ; 2; remove the line '---' or '...'
            --- {history: {maxAge: 90d}}               ; 1; have no effect
            ---|---|# a note|[not YAML                 ; 4; have no effect
            History: {maxAge: 90d}                     ; 1; History is unknown: write history, or remove it
            maxStalenessSeconds: 90                    ; 1; write maxStaleness,
            staleness: 90s                             ; 1; write maxStaleness,
            history: {}|maxAge: 90d                    ; 2; (expected: history.maxAge): check its indentation
            tls:|postQuantm: required                  ; 2; (expected: tls.postQuantum)
            profile:|  maxStaleness: 5m                ; 2; (expected: maxStaleness at the top)
            security: {tls: {postQuantum: required}}   ; 1; (expected: tls at the top)
            tls.postQuantum: required                  ; 1; write tls.postQuantum as nested keys
            tls: {postQuantum:hunter}                  ; 1; write postQuantum,
            allow: {targets: []}                       ; 1; move it to the file of a router
            backup: {recipient: KEY}                   ; 1; backup.recipient is unknown
            history: {enabled: 1}                      ; 1; (expected: true or false)
            downloads: {directory: “/srv/files”}       ; 1; U+201C
            downloads: {directory: /srv/my–files}      ; 1; U+2013
            downloads: {directory: '/srv/files\u00a0'} ; 1; U+00A0
            downloads: {directory: '/srv/a, /srv/b'}   ; 1; several paths
            backup:|  directory: /b|    encryptTo:KEY  ; 2; continues on the next line
            backup: {directory: ~/files}               ; 1; write the full path
            backup: {directory: 's3://u:hunter@b/x'}   ; 1; mount that place
            backup: {directory: 'me@nas.lan:backup'}   ; 1; mount that place
            backup: {directory: '//nas/backup'}        ; 1; mount that place
            loadBalancers: 10.0.0.1, 10.0.0.2          ; 1; write [first, second]
            events: {audit: true}                      ; 1; (expected: a section)
            """)
    void whatWouldBeDroppedOrMisreadStopsTheStart(String lines, int line, String told) throws IOException {
        int before = Files.readAllLines(home.controllerFile()).size();

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> with(lines))
                .withMessageContainingAll(".yml: line " + (before + line), told)
                .withMessageNotContaining("hunter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            futureFeature: {enabled: true, path: x}    ; futureFeature has no effect
            x: &shared {maxAge: 90d}|history: *shared  ; x has no effect
            profile: {}|profile: {}                    ; duplicate key 'profile'
            downloads:|  directory: /srv/files #2      ; ends at the #
            """)
    void whatWeakensNothingIsAWarning(String lines, String told) throws IOException {
        ControllerConfig config = with(lines);

        assertThat(config.mistakes()).singleElement().asString().contains(told);
        assertThat(config.warnings()).containsAll(config.mistakes());
    }

    @Test
    void aKeyOfAFormerReleaseIsOnlyUnknown() throws IOException {
        Path file = fileWith("");
        Files.writeString(file, Files.readString(file).replace("\nedge:\n", "\nedge:\n  slowDownGuessing: false\n"));

        assertThat(start(ConfigText.of(file)).mistakes())
                .singleElement()
                .asString()
                .endsWith("edge.slowDownGuessing has no effect");
    }

    @Test
    void aCommandBesideTheNodeDoesNotNeedItsVariables() throws IOException {
        Path file = fileWith("downloads:|  directory: ${NOBODY_SET_IT}/x");

        assertThat(ControllerConfigReader.readOnce(file).mistakes())
                .singleElement()
                .asString()
                .contains("$NOBODY_SET_IT, which is not set");
    }

    @Test
    void aRestartKeepsTheFormerSettingsWhileTheFileHasAMistake() throws IOException {
        Path file = fileWith("maxStaleness: 5m");
        String right = Files.readString(file);
        ConfigText text = ConfigText.of(file);

        Files.writeString(file, right.replace("maxStaleness: 5m", "maxStalenes: 1m"));
        text = text.reread(ConfigMistakesTest::start);
        assertThat(start(text).settings().maxStaleness()).contains(Duration.ofMinutes(5));
        assertThat(start(text).mistakes())
                .singleElement()
                .asString()
                .contains("former settings", "maxStalenes is unknown");
        assertThat(ControllerConfigReader.readDataDir(file))
                .isEqualTo(start(text).dataDir());

        Files.writeString(file, right.replace("maxStaleness: 5m", "maxStaleness: 1m"));
        text = text.reread(ConfigMistakesTest::start);
        assertThat(start(text).settings().maxStaleness()).contains(Duration.ofMinutes(1));
        assertThat(start(text).mistakes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "...",
                "---|# nothing follows",
                "history:",
                "profile: {}",
                "history: {enabled: n}",
                "backup: {directory: '/mnt/2026–27'}",
                "backup: {directory: /mnt/Ann’s NAS – new}",
                "events: {a: {subscriptions: [{type: outage, include: [down, up]}], handler: {type: stdout, format: json}}}",
                "backup:|  directory: /mnt/a:b # the NAS|  encryptTo: []",
                "backup: {directory: './nas:backup', encryptTo: KEY}"
            })
    void aFileThatMeansWhatItSaysHasNone(String lines) throws IOException {
        assertThat(with(lines).mistakes()).isEmpty();
    }

    @Test
    void anEmptySectionOfLimitsStopsTheStart() throws IOException {
        Path file = Files.writeString(folder.resolve("allow.yml"), "v: 3\nallow:\n");

        assertThatThrownBy(() -> RouterConfigReader.readLimits(file)).hasMessageContaining("line 2: allow is empty");
    }

    @Test
    void textAfterAJsonObjectIsNamedWithItsLine() throws IOException {
        Path file = Files.writeString(folder.resolve("json.yml"), "{\"v\": 3}\r\n\r\n{\"allow\": {}}\r\n");

        assertThatThrownBy(() -> RouterConfigReader.readLimits(file)).hasMessageContainingAll("line 3 ", "braces");
    }

    @Test
    void aDollarSignInAPasswordIsToldWithoutThePassword() throws IOException {
        Path file = Files.writeString(folder.resolve("proxy.yml"), "proxy: {password: pa$hunter}");

        assertThat(YamlFile.read(ConfigText.of(file), KnownKeys.ROUTER, _ -> null, Section::warnings)
                        .getFirst())
                .contains("proxy.password has a $")
                .doesNotContain("hunter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"...\n", "---\n# parked: true\n"})
    void anOptionOfServerTakesEffectInAFileThatEndsEarly(String end, @TempDir Path other) throws IOException {
        ServerHome server = new ServerHome(other);
        server.create(TransportAddress.tls("localhost", 1280), 3022, "password");
        Files.writeString(server.controllerFile(), end, StandardOpenOption.APPEND);

        server.setLoadBalancers(List.of(AddressRange.parse("10.0.0.5")));

        assertThat(YamlFile.peek(server.controllerFile(), root -> root).texts("loadBalancers"))
                .hasSize(1);
        assertThat(server.controllerFile()).content().endsWith(end);
    }
}
