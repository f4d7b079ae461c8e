package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.EventOutputSettings.Receiver;
import io.zitipekko.actors.controller.event.output.EventOutputSettings.Unusable;
import io.zitipekko.actors.controller.event.output.WebhookFormat;
import io.zitipekko.config.section.EventsSection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads config files. Connects to nothing. */
final class WebhookSectionTest {
    private static final String SECRET = "whsec_hidden" + "A".repeat(26);
    private static final Map<String, String> ENVIRONMENT =
            Map.of("AUDIT_SECRET", SECRET, "URL", "https://hooks.example/hidden");

    @TempDir
    Path folder;

    private List<EventOutputSettings> read(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("controller.yml"), yaml);
        return YamlFile.read(ConfigText.of(file), KnownKeys.CONTROLLER, ENVIRONMENT::get, root -> {
            List<EventOutputSettings> outputs = new EventsSection(root.requiredSection("events")).outputs();
            assertThat(root.unread()).isEmpty();
            return outputs;
        });
    }

    private EventOutputSettings.Target target(String handler) throws IOException {
        return read("events: {a: {subscriptions: [{type: router}], handler: " + handler + "}}")
                .get(0)
                .target();
    }

    @Test
    void theExampleOfTheManualWorksAndPrintsNoSecret() throws IOException {
        String page = Files.readString(Path.of("../../docs/guides/automation.md"));

        List<EventOutputSettings> outputs = new ArrayList<>();
        for (MatchResult example :
                Pattern.compile("(?s)```yaml(.*?)```").matcher(page).results().toList()) {
            outputs.addAll(read(example.group(1)));
        }

        assertThat(outputs)
                .map(output -> ((Receiver) output.target()).format())
                .containsExactly(WebhookFormat.JSON, WebhookFormat.SLACK, WebhookFormat.TEAMS);
        assertThat(outputs.toString()).doesNotContain("slack.com", "hidden");
    }

    @Test
    void urlAndSecretsComeFromFilesAsEditorsSaveThemAndBackupsFindThose() throws IOException {
        Path url = Files.writeString(folder.resolve("url"), "https://hooks.example/x\r\n", StandardCharsets.UTF_16);
        Path secrets = Files.writeString(folder.resolve("secrets"), SECRET + "\r\n\r\n" + SECRET + "\r\n");

        Receiver receiver = (Receiver)
                target("{type: webhook, format: JSON, urlFile: '" + url + "', secretFile: '" + secrets + "'}");

        assertThat(receiver.url()).hasToString("https://hooks.example/x");
        assertThat(receiver.secrets()).hasSize(2);
        assertThat(ConfigPaths.values(folder.resolve("controller.yml")))
                .containsExactlyInAnyOrder(url.toString(), secrets.toString());
    }

    @Test
    void allowedIpsAllowsAPrivateAddress() throws IOException {
        assertThat(target("{type: webhook, format: slack, url: 'http://10.1.2.3/x', allowedIPs: [10.1.0.0/16]}"))
                .isInstanceOf(Receiver.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            url: $UNSET                        | url is empty: is its variable set?
            url: $URL, secret: $UNSET          | secret is empty
            url: $URL, secretFile: $AUDIT_SECRET | secretFile cannot be read
            """)
    void withoutItsVariableOrFileTheConfigCanStillBeRead(String keys, String reason) throws IOException {
        Unusable unusable = (Unusable) target("{type: webhook, format: slack, " + keys + "}");

        assertThat(unusable.reason()).contains(reason).doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {type: webhook, format: slack}                                    | url is missing or invalid
            {type: webhook, format: slack, url: hooks.example/hidden}         | url is missing or invalid
            {type: webhook, format: slack, url: 'https://a:hidden@b.example'} | without a user name
            {type: webhook, format: slack, url: {a: $URL}}                    | url is a section
            {type: webhook, format: slack, url: $URL, urlFile: x}             | are both set
            {type: webhook, format: slack, url: 'http://10.1.2.3/hidden'}     | add it to events.a.handler.allowedIPs
            {type: webhook, format: slack, url: $URL, timeout: 0s}            | 1s to 1m
            {type: webhook, format: xml, url: $URL}                           | json, slack or teams
            {type: webhook, format: json, url: $URL}                          | secret is missing or invalid
            {type: webhook, format: json, url: $URL, secret: whsec_hidden}    | 24 to 64 bytes
            [{type: webhook, url: $URL}]                                      | expected: a section
            """)
    void aMistakeIsNamedWithoutTheUrlOrSecret(String handler, String message) {
        assertThatThrownBy(() -> target(handler))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hidden");
    }
}
