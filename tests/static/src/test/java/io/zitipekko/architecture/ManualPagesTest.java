package io.zitipekko.architecture;

import static io.zitipekko.architecture.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual is a fixed list of pages: the nav of mkdocs.yml. The site has nothing but docs/, so no link may leave that folder. */
final class ManualPagesTest {
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Pattern NAV_ENTRY = Pattern.compile("(?m)^ +- (?:.*: )?(\\S+\\.md)$");

    /** The target of an inline link or image, or of a reference's definition. */
    private static final Pattern LINK = Pattern.compile("(?m)(?:]\\(|^\\[[^]]+]: +)([^)\\s]+)");

    private static final Pattern URL = Pattern.compile("[a-z]+:.*");

    @Test
    void theNavNamesEachPageOnce() throws IOException {
        assertThat(nav()).as("the nav of mkdocs.yml").containsExactlyInAnyOrderElementsOf(pages());
    }

    @Test
    void theManualHasAtMostFiftyPages() throws IOException {
        assertThat(pages()).as("add a new topic to an existing page").hasSizeBetween(1, 50);
    }

    @Test
    void noPageLinksToAFileOutsideTheManual() throws IOException {
        List<String> outside = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : links(page)) {
                if (!URL.matcher(link).matches()
                        && !page.resolveSibling(link).normalize().startsWith(DOCS)) {
                    outside.add(link + " in " + ROOT.relativize(page));
                }
            }
        }
        assertThat(outside).as("links that leave docs/").isEmpty();
    }

    @Test
    void theReadmeHasAtMostThirtyLinks() throws IOException {
        assertThat(links(ROOT.resolve("README.md")))
                .as("link to further pages from docs/index.md")
                .hasSizeBetween(1, 30);
    }

    private static List<Path> nav() throws IOException {
        return NAV_ENTRY
                .matcher(Files.readString(ROOT.resolve("mkdocs.yml")))
                .results()
                .map(entry -> DOCS.resolve(entry.group(1)))
                .toList();
    }

    private static List<Path> pages() throws IOException {
        return SourceTree.pages().stream().filter(page -> page.startsWith(DOCS)).toList();
    }

    private static List<String> links(Path page) throws IOException {
        return LINK.matcher(SourceTree.prose(Files.readString(page)))
                .results()
                .map(link -> link.group(1))
                .toList();
    }
}
