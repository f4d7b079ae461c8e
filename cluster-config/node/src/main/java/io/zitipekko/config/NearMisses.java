package io.zitipekko.config;

import io.zitipekko.transport.text.SimilarNames;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the unknown keys of a config file that were probably meant as known ones. Their settings would be dropped, so they stop
 * the start. Any other unknown key may be of a later release, and only gets a warning.
 */
final class NearMisses {
    /** Shorter names occur in other names by chance. */
    private static final int MIN_PART = 4;
    /** A name of this length is recognized even if it is both misspelled and misplaced. */
    private static final int MIN_LONG = 8;

    private static final int MAX_TYPOS = 3;
    private static final int MAX_NAME = 80;
    private static final int MAX_PLACES = 3;

    private final KnownKeys keys;
    private final Predicate<String> isAnchor;

    /** @param isAnchor whether the value at a path has a YAML anchor. Such a key may have any name, and holds keys for other places */
    NearMisses(KnownKeys keys, Predicate<String> isAnchor) {
        this.keys = keys;
        this.isAnchor = isAnchor;
    }

    /** @throws ConfigException for the first one */
    void check(Map<?, ?> file) {
        check("", "", true, file);
    }

    /**
     * @param section the path as {@link KnownKeys} lists it
     * @param read whether the node reads this section
     */
    private void check(String path, String section, boolean read, @Nullable Object value) {
        if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                check(path + "[" + i + "]", section, read, list.get(i));
            }
            return;
        }
        Map<String, KnownKeys.Use> known = keys.keysOf(section);
        // A reader refuses a section in place of a value.
        if (!(value instanceof Map<?, ?> map) || (read && known.isEmpty())) {
            return;
        }
        map.forEach((key, inner) -> {
            String name = String.valueOf(key);
            String at = KnownKeys.join(path, name);
            String listed = known.containsKey(KnownKeys.ANY) ? KnownKeys.ANY : name;
            KnownKeys.Use use = known.get(listed);
            if (use == null && isAnchor.test(at)) {
                return;
            }
            if (use == null) {
                advice(section, read, name).ifPresent(advice -> {
                    // What follows a colon without a space is a value, and may be a secret.
                    throw ConfigException.about(
                            at, KnownKeys.join(path, name.replaceFirst("(?s)([:=]).*", "$1…")) + advice);
                });
            }
            check(at, KnownKeys.join(section, listed), use != null && use.isRead(), inner);
        });
    }

    /** The rest of a sentence that begins with the key. Empty if it is no near miss. */
    private Optional<String> advice(String section, boolean read, String name) {
        if (name.length() > MAX_NAME) {
            return Optional.empty();
        }
        if (!read) {
            // A section of somebody else may well have keys such as 'enabled' or 'path'.
            return misplaced(section, known -> same(known, name) && (isCompound(known) || isAtTop(known)));
        }
        String last = name.substring(name.lastIndexOf('.') + 1);
        if (!last.equals(name)) {
            return places(section, known -> typos(known, last) <= 1)
                    .map(places -> " is one key with dots in its name: write " + places + " as nested keys");
        }
        return misspelled(section, name, known -> same(known, name))
                .or(() -> ofOtherNode(section, name))
                .or(() -> misplaced(section, known -> same(known, name)))
                .or(() -> misspelled(section, name, known -> resembles(known, name)))
                .or(() -> misplaced(section, known -> known.length() >= MIN_LONG && typos(known, name) <= 1));
    }

    private Optional<String> misspelled(String section, String name, Predicate<String> meant) {
        return keys.keysOf(section).entrySet().stream()
                .filter(key -> key.getValue().isRead() && meant.test(key.getKey()))
                .map(Map.Entry::getKey)
                .min(Comparator.comparingInt(known -> typos(known, name)))
                .map(known -> " is unknown: write " + known + ", or remove it");
    }

    private Optional<String> misplaced(String section, Predicate<String> meant) {
        return places(section, meant)
                .map(places -> " is in the wrong place (expected: " + places + "): check its indentation");
    }

    /** A server has a file of each kind. */
    private Optional<String> ofOtherNode(String section, String name) {
        return Optional.ofNullable(keys.other().keysOf(section).get(name))
                .filter(use -> section.isEmpty() && use.isRead())
                .map(_ -> " has no effect at a " + keys.node() + ": move it to the file of a "
                        + keys.other().node());
    }

    /** The paths of the keys with such a name, the nearest first. */
    private Optional<String> places(String section, Predicate<String> meant) {
        return Optional.of(keys.readPaths().stream()
                        .filter(path -> meant.test(path.substring(path.lastIndexOf('.') + 1)))
                        .sorted(Comparator.comparingInt((String path) -> -commonLength(section, path))
                                .thenComparingInt(String::length))
                        .limit(MAX_PLACES)
                        .map(path -> path.contains(".") ? path.replace(KnownKeys.ANY, "NAME") : path + " at the top")
                        .collect(Collectors.joining(" or ")))
                .filter(places -> !places.isEmpty());
    }

    private static int commonLength(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return length;
    }

    private boolean isAtTop(String name) {
        KnownKeys.Use use = keys.keysOf("").get(name);
        return use != null && use.isRead();
    }

    private static boolean isCompound(String name) {
        return !name.equals(name.toLowerCase(Locale.ROOT));
    }

    private static boolean same(String known, String name) {
        return plain(known).equals(plain(name));
    }

    private static boolean resembles(String known, String name) {
        String a = plain(known);
        String b = plain(name);
        return typos(known, name) <= Math.clamp(a.length() / 4, 1, MAX_TYPOS)
                || (Math.min(a.length(), b.length()) >= MIN_PART && (a.contains(b) || b.contains(a)));
    }

    private static int typos(String known, String name) {
        return SimilarNames.distance(plain(known), plain(name));
    }

    /** Without the differences between naming styles. */
    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(" ", "");
    }
}
