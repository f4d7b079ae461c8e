package io.zitipekko.actors.model.type.trust;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.transport.address.AddressRange;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The names that a router's certificates may have. Letter case and a final dot do not count.
 *
 * @param entries host names, IP addresses and networks. In a host name, {@code *} stands for any part of one label
 */
public record AllowedNames(List<String> entries) {
    public static final String FIELD = "allowedNames";

    private static final int MAX_ENTRIES = 100;
    private static final int MAX_NAME_LENGTH = 253;
    private static final Pattern LABEL = Pattern.compile("[a-z0-9_-]+");
    private static final Pattern LABEL_PATTERN = Pattern.compile("(?=.)[a-z0-9_-]*+\\*?[a-z0-9_-]*+");
    /** Such as {@code 10.0.0.*}, which would match no address. */
    private static final Pattern LIKE_AN_ADDRESS = Pattern.compile("\\d[\\d*]*\\.[\\d.*]+");

    public AllowedNames {
        entries = entries.stream().map(AllowedNames::canonical).toList();
    }

    /** The router's own list, or else that of its fleet. Empty if no administrator has fixed its names. */
    public static Optional<AllowedNames> of(EdgeRouter router, Entities entities) {
        List<String> entries = router.allowedNames().isEmpty() && router.fleet() != null
                ? entities.get(Fleets.TYPE, router.fleet())
                        .map(Fleet::allowedNames)
                        .orElse(List.of())
                : router.allowedNames();
        return entries.isEmpty() ? Optional.empty() : Optional.of(new AllowedNames(entries));
    }

    /** Whether an entry is this very name or address. */
    public boolean has(String name) {
        Optional<AddressRange> address = address(name);
        return address.isPresent()
                ? entries.stream().map(AddressRange::tryParse).anyMatch(address::equals)
                : entries.contains(canonical(name));
    }

    /** Whether an entry is this name, or a pattern or network that includes it. */
    public boolean matches(String name) {
        Optional<AddressRange> address = address(name);
        if (address.isPresent()) {
            return entries.stream()
                    .flatMap(entry -> AddressRange.tryParse(entry).stream())
                    .anyMatch(range -> range.contains(address.get()));
        }
        String[] labels = labels(canonical(name));
        return has(name) || entries.stream().anyMatch(entry -> matches(labels(entry), labels));
    }

    private static boolean matches(String[] pattern, String[] labels) {
        boolean all = pattern.length == labels.length;
        for (int i = 0; all && i < labels.length; i++) {
            int star = pattern[i].indexOf('*');
            all = star < 0
                    ? pattern[i].equals(labels[i])
                    : LABEL.matcher(labels[i]).matches()
                            && labels[i].length() >= pattern[i].length() - 1
                            && labels[i].startsWith(pattern[i].substring(0, star))
                            && labels[i].endsWith(pattern[i].substring(star + 1));
        }
        return all;
    }

    private static Optional<AddressRange> address(String name) {
        return name.contains("/") ? Optional.empty() : AddressRange.tryParse(name);
    }

    private static String[] labels(String name) {
        return name.split("\\.", -1);
    }

    private static String canonical(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /** The rule for the field of routers and fleets. */
    public static void check(List<String> entries, List<String> before, Entities entities) {
        if (entries.isEmpty() || entries.equals(before)) {
            return;
        }
        if (entries.size() > MAX_ENTRIES) {
            throw FieldRules.invalid(FIELD, entries.size(), "expected at most " + MAX_ENTRIES + " names");
        }
        for (String entry : entries) {
            if (AddressRange.tryParse(entry).isEmpty() && !isHostPattern(canonical(entry))) {
                throw FieldRules.invalid(
                        FIELD,
                        entry,
                        "'" + entry + "' is no host name, IP address or pattern (expected: no port, as in"
                                + " eu.example.com, *.routers.example.com or 10.0.0.0/16)");
            }
        }
    }

    private static boolean isHostPattern(String entry) {
        return entry.length() <= MAX_NAME_LENGTH
                && !LIKE_AN_ADDRESS.matcher(entry).matches()
                && Arrays.stream(labels(entry)).allMatch(LABEL_PATTERN.asMatchPredicate());
    }
}
