package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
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
    private static final Name IN_ADDR = Name.fromConstantString("in-addr.arpa.");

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

    /** The addresses whose names are at or below this one under {@code .arpa}. */
    static Optional<AddressRange> reversedRange(Name name) {
        boolean four = name.subdomain(IN_ADDR);
        int labels = name.labels() - IN_ADDR.labels();
        int missing = (four ? 4 : 32) - labels;
        return !name.subdomain(ARPA) || labels < 1 || missing < 0
                ? Optional.empty()
                : parse("0.".repeat(missing) + name)
                        .flatMap(HostNames::reversed)
                        // An IPv4 address in its IPv6 form has no such name.
                        .filter(first -> four == (first.getAddress().length == 4))
                        .map(first -> new AddressRange(first, labels * (four ? 8 : 4)));
    }

    /** The first and the last address. A service that has both is taken to have the reverse zone. */
    static List<InetAddress> ends(AddressRange range) {
        byte[] last = range.address().getAddress();
        for (int bit = range.prefixLength(); bit < range.addressBits(); bit++) {
            last[bit / 8] |= (byte) (0x80 >> (bit % 8));
        }
        return List.of(range.address(), IpLiteral.of(last));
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
