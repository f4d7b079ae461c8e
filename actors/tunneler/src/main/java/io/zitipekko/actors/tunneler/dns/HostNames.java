package io.zitipekko.actors.tunneler.dns;

import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The one spelling of a host name in this package: ASCII, lower case, without the final dot. */
public final class HostNames {
    private static final int MAX_LENGTH = 253;
    /** The last label is no number, so that an IP address is not taken for a name. */
    private static final Pattern NAME = Pattern.compile("(?:[a-z0-9_-]{1,63}+\\.)*+(?![0-9]++$)[a-z0-9_-]{1,63}+");

    private HostNames() {}

    /** Empty if the text is no host name, such as an IP address, a network or a wildcard. */
    public static Optional<String> normalized(String text) {
        String name = text.strip();
        if (!name.chars().allMatch(c -> c < 128)) {
            try {
                name = IDN.toASCII(name, IDN.ALLOW_UNASSIGNED);
            } catch (IllegalArgumentException noName) {
                return Optional.empty();
            }
        }
        name = (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
        return name.length() <= MAX_LENGTH && NAME.matcher(name).matches() ? Optional.of(name) : Optional.empty();
    }
}
