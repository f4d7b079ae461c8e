package io.zitipekko.actors.tunneler.dns;

import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.xbill.DNS.Name;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.TextParseException;

/** The one spelling of a host name in this package: ASCII, lower case, without the final dot. */
public final class HostNames {
    private static final int MAX_LENGTH = 253;
    /** The last label is no number, so that an IP address is not taken for a name. */
    private static final Pattern NAME = Pattern.compile("(?:[a-z0-9_-]{1,63}+\\.)*+(?![0-9]++$)[a-z0-9_-]{1,63}+");

    private static final Name ARPA = Name.fromConstantString("arpa.");

    private HostNames() {}

    static Optional<String> of(Name name) {
        return normalized(name.toString(true));
    }

    /** A host name in the same domains, also for a name such as a printer's, whose label may have spaces. */
    static Optional<String> standIn(Name name) {
        return of(name).or(() -> normalized(IntStream.range(0, name.labels() - 1)
                .mapToObj(name::getLabelString)
                .map(label -> label.matches("[\\w-]+") ? label : "_")
                .collect(Collectors.joining("."))));
    }

    /** Reads a name as zone files have it. */
    static Optional<Name> parse(String text) {
        try {
            return Optional.of(Name.fromString(text, Name.root));
        } catch (TextParseException | IllegalArgumentException noName) {
            return Optional.empty();
        }
    }

    /** The address whose name under {@code .arpa} this is. The name of a whole reverse zone has none. */
    static Optional<InetAddress> reversed(Name name) {
        try {
            return name.subdomain(ARPA)
                    ? Optional.of(ReverseMap.fromName(name))
                            .filter(address -> ReverseMap.fromAddress(address).equals(name))
                    : Optional.empty();
        } catch (UnknownHostException | IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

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
