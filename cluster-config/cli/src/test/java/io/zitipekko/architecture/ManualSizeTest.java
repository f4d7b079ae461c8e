package io.zitipekko.architecture;

import static io.zitipekko.architecture.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A manual grows with every feature, until nobody reads it. */
final class ManualSizeTest {
    private static final long MAX_WORDS = 39_000;

    /** What {@code wc -w} counts. */
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void theManualStaysWithinItsWordLimit() throws IOException {
        Map<Path, Long> words = new TreeMap<>();
        for (Path page : SourceTree.manual()) {
            if (!page.endsWith("reference/cli.md")) {
                words.put(
                        ROOT.relativize(page),
                        WORD.matcher(Files.readString(page)).results().count());
            }
        }

        assertThat(words).containsKeys(Path.of("README.md"), Path.of("docs/guides/server.md"));
        assertThat(words.values().stream().mapToLong(Long::longValue).sum())
                .as("words without the generated CLI reference; cut repeats or rare detail from %s", words)
                .isLessThanOrEqualTo(MAX_WORDS);
    }
}
