package io.zitipekko.architecture;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The project's own files, for tests that read them as text. */
final class SourceTree {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.*)$");

    private SourceTree() {}

    static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                // The tests of other modules create and delete files there meanwhile.
                boolean isOutput = folder.endsWith("target") && Files.exists(folder.resolveSibling("pom.xml"));
                return isOutput || folder.endsWith(".git") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().contains("/src/") && file.toString().matches(".*\\.(java|proto|g4|conf)")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }

    static List<Path> pages() throws IOException {
        try (Stream<Path> own = Files.list(ROOT);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
                Stream<Path> design = Files.walk(ROOT.resolve("design"))) {
            return Stream.concat(own, Stream.concat(docs, design))
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }
    }

    /** The pages for users: the README, and the docs. */
    static List<Path> manual() throws IOException {
        return pages().stream()
                .filter(page -> page.equals(ROOT.resolve("README.md")) || page.startsWith(ROOT.resolve("docs")))
                .toList();
    }

    /** A page with its code blocks blanked. Line numbers stay. */
    static String prose(String markdown) {
        return CODE_BLOCK.matcher(markdown).replaceAll(block -> block.group().replaceAll("[^\\n]", ""));
    }

    /** The headings of a page in order, so the first is its title. */
    static List<String> headings(String markdown) {
        return HEADING.matcher(prose(markdown))
                .results()
                .map(heading -> heading.group(1))
                .toList();
    }
}
