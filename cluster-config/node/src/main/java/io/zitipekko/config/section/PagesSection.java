package io.zitipekko.config.section;

import io.zitipekko.config.ControllerConfig.WebPage;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the web applications of a web server: the APIs {@code spa}, and {@code zac} for OpenZiti's console (protocol/07 section 7). */
final class PagesSection {
    static final String SPA = "spa";
    static final String ZAC = "zac";

    /** First segments of the paths that the controller itself answers. */
    private static final Set<String> TAKEN =
            Set.of("edge", "fabric", "oidc", "health-checks", "metrics", "version", ".well-known");

    /** Old builds of the console ask for this folder without the path. */
    private static final String ASSETS = "assets";

    private final Path file;
    private final List<String> warnings;
    private final List<WebPage> pages = new ArrayList<>();

    /** @param warnings receives the warnings */
    PagesSection(Path file, List<String> warnings) {
        this.file = file;
        this.warnings = warnings;
    }

    /** The pages that were read so far. */
    List<WebPage> pages() {
        return pages;
    }

    /**
     * Reads one page.
     *
     * @param api an element of the web server's list {@code apis}
     * @return whether there is a page. One with a fault is left out with a warning, because earlier releases start with such files
     */
    boolean read(Section api, boolean console) {
        Optional<Section> options = api.section("options");
        Optional<String> location = options.flatMap(o -> o.path("location"));
        Optional<String> path =
                options.flatMap(o -> o.text("path")).or(() -> console ? Optional.of(ZAC) : Optional.empty());
        if (options.isEmpty() || location.isEmpty() || path.isEmpty()) {
            warnings.add(file + ": " + api.at("options") + ": " + (location.isEmpty() ? "location" : "path")
                    + " is missing, so this page is not served");
            return false;
        }
        // '/zac' and 'zac/' can only mean 'zac'.
        String part = path.get().replaceAll("^/|/$", "");
        if (!part.matches("[A-Za-z0-9._~-]+") || part.matches("\\.+") || TAKEN.contains(part)) {
            leftOut(options.get(), path.get(), "a single URL path segment, none of " + TAKEN);
            return false;
        }
        if (!isFree(part)) {
            leftOut(options.get(), path.get(), "a different path for each page of a web server");
            return false;
        }
        pages.add(page(options.get(), part, location.get(), console));
        return true;
    }

    private boolean isFree(String part) {
        return pages.stream()
                .noneMatch(other ->
                        other.path().equals(part) || other.sharedFolders().contains(part));
    }

    private void leftOut(Section options, String path, String expected) {
        warnings.add(file + ": " + options.at("path") + ": '" + path + "', expected: " + expected
                + "; so this page is not served");
    }

    private WebPage page(Section options, String path, String folder, boolean console) {
        String index = options.text("indexFile").orElse("index.html");
        Path location = location(options, folder);
        if (!Files.isReadable(location.resolve(index))) {
            warnings.add(file + ": " + options.at("location") + ": there is no file '" + index + "' in " + location
                    + ", so https://…/" + path + " shows nothing until it exists");
        }
        return new WebPage(
                path, location, index, console && !path.equals(ASSETS) && isFree(ASSETS) ? List.of(ASSETS) : List.of());
    }

    private static Path location(Section options, String folder) {
        try {
            return Path.of(folder);
        } catch (InvalidPathException e) {
            throw options.wrong("location", folder, "a folder");
        }
    }
}
