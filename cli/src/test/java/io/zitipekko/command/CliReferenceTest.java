package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class CliReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/cli.md");
    private static final String REGENERATE = "ziti.docs.regenerate";

    @Test
    void thePageMatchesTheCommands() throws IOException {
        String generated = CliReference.of(Main.commandLine().getCommandSpec());
        if (Boolean.getBoolean(REGENERATE)) {
            Files.writeString(PAGE, generated);
        }

        assertThat(PAGE)
                .as(
                        "docs/reference/cli.md is out of date: run 'mvn -q -pl cli -am test -Dtest=CliReferenceTest -D%s=true'",
                        REGENERATE)
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(generated);
        assertThat(generated).doesNotContain("%n");
    }
}
