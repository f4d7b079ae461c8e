package io.zitipekko.architecture;

import static io.zitipekko.architecture.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer understands a rule after seeing it at work, so these guides show a command and its output first. */
final class WorkedExamplesTest {
    /** In a console block: a prompt with our command, and then a line that is no prompt. */
    private static final Pattern COMMAND_WITH_OUTPUT =
            Pattern.compile("```console\\n(?:(?!```).*\\n)*?\\w*\\$ +ziti-pekko .*\\n(?!\\w*\\$ |```)\\S");

    @ParameterizedTest
    @ValueSource(strings = {"people", "sso", "scim", "ci", "grants", "history"})
    void theGuideShowsACommandAndItsOutputBeforeItsFirstSection(String guide) throws IOException {
        String page = Files.readString(ROOT.resolve("docs/guides/" + guide + ".md"));

        assertThat(page.split("\\n## ", 2)[0]).containsPattern(COMMAND_WITH_OUTPUT);
    }
}
