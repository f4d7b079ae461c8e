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

/** A guide is read from top to bottom, so it has one topic. Reference pages are searched, and may be long. */
final class ManualSizeTest {
    private static final long MAX_WORDS = 1_500;

    /** What {@code wc -w} counts. */
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void eachGuideStaysWithinItsWordLimit() throws IOException {
        Map<Path, Long> words = new TreeMap<>();
        for (Path page : SourceTree.manual()) {
            if (!page.startsWith(ROOT.resolve("docs/reference"))) {
                words.put(
                        ROOT.relativize(page),
                        WORD.matcher(Files.readString(page)).results().count());
            }
        }

        assertThat(words)
                .containsKeys(Path.of("README.md"), Path.of("docs/guides/server.md"))
                .allSatisfy((page, count) -> assertThat(count)
                        .as("words in %s: split it by topic, and do not compress its sentences", page)
                        .isLessThanOrEqualTo(MAX_WORDS));
    }
}
