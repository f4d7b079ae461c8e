package io.zitipekko.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A key in a table of docs/reference/configuration.md. A table starts with the cell "Key" or "Key in `section`, …".
 *
 * @param chapter the second-level heading above the table
 * @param path the full path, with {@code []} after each list
 * @param defaultValue empty unless the page gives the default as a literal value
 */
record DocumentedKey(String chapter, String path, boolean required, String defaultValue) {
    private static final Pattern LITERAL = Pattern.compile("`([^`]+)`");

    static List<DocumentedKey> all() throws IOException {
        List<DocumentedKey> keys = new ArrayList<>();
        String chapter = "";
        List<String> prefixes = List.of();
        for (String line : Files.readAllLines(Path.of("../../docs/reference/configuration.md"))) {
            String[] cells = line.split("\\|", -1);
            if (!line.startsWith("|")) {
                chapter = line.startsWith("## ") ? line.substring(3) : chapter;
                prefixes = List.of();
            } else if (line.startsWith("| Key |")) {
                prefixes = List.of("");
            } else if (line.startsWith("| Key in ")) {
                prefixes = literals(cells[1]).stream()
                        .map(section -> section + ".")
                        .toList();
            } else {
                for (String prefix : prefixes) {
                    keys.addAll(row(chapter, prefix, literals(cells[1]), cells[2].strip()));
                }
            }
        }
        return keys;
    }

    /** A row has one default for all its keys, or one for each. */
    private static List<DocumentedKey> row(String chapter, String prefix, List<String> names, String cell) {
        List<String> defaults = cell.matches("`[^`]+`(, `[^`]+`)*") ? literals(cell) : List.of("");
        List<DocumentedKey> keys = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            keys.add(new DocumentedKey(
                    chapter,
                    prefix + names.get(i),
                    cell.equals("required"),
                    defaults.get(defaults.size() == 1 ? 0 : i)));
        }
        return keys;
    }

    private static List<String> literals(String cell) {
        return LITERAL.matcher(cell).results().map(literal -> literal.group(1)).toList();
    }
}
