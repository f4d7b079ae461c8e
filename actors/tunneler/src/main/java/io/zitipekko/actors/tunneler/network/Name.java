package io.zitipekko.actors.tunneler.network;

import io.zitipekko.transport.address.AddressRange;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Anything by which a program or a user asks for a service.
 *
 * @param text normalized; the domain of a wildcard lacks the star
 */
public record Name(Kind kind, String text) {
    public enum Kind {
        SERVICE,
        HOST,
        WILDCARD,
        RANGE,
        /** A local port that a {@code proxy.v1} config chooses. */
        PORT
    }

    public static Name service(String name) {
        return new Name(Kind.SERVICE, name);
    }

    public static Name host(String name) {
        return new Name(Kind.HOST, name);
    }

    public static Name wildcard(String domain) {
        return new Name(Kind.WILDCARD, domain);
    }

    public static Name range(AddressRange range) {
        return new Name(Kind.RANGE, range.toString());
    }

    public static Name port(int number) {
        return new Name(Kind.PORT, Integer.toString(number));
    }

    /** This name, and then the wildcards or ranges that include it, the narrowest first. A wildcard includes its domain. */
    Stream<Name> andWider() {
        return switch (kind) {
            case SERVICE, PORT -> Stream.of(this);
            case HOST -> Stream.concat(Stream.of(this), wildcard(text).andWider());
            case WILDCARD ->
                Stream.iterate(text, rest -> !rest.isEmpty(), Name::parent).map(Name::wildcard);
            case RANGE -> {
                AddressRange own = AddressRange.parse(text);
                yield IntStream.iterate(own.prefixLength(), length -> length >= 0, length -> length - 1)
                        .mapToObj(length -> range(new AddressRange(own.address(), length)));
            }
        };
    }

    boolean isOfDns() {
        return kind == Kind.HOST || kind == Kind.WILDCARD;
    }

    /** Whether no public DNS server can know it. */
    boolean isBelowZiti() {
        return isOfDns() && toString().endsWith("." + Owners.DOMAIN);
    }

    private static String parent(String domain) {
        int dot = domain.indexOf('.');
        return dot < 0 ? "" : domain.substring(dot + 1);
    }

    /** Greater than that of each name that includes this one. */
    int exactness() {
        return switch (kind) {
            case WILDCARD -> text.length();
            case RANGE -> AddressRange.parse(text).prefixLength();
            default -> Integer.MAX_VALUE;
        };
    }

    /** As a file has it. */
    String stored() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + text;
    }

    /** Empty for a kind that only a later release knows. */
    static Optional<Name> ofStored(String stored) {
        String[] parts = stored.split(" ", 2);
        return Stream.of(Kind.values())
                .filter(kind -> parts.length == 2 && kind.name().equalsIgnoreCase(parts[0]))
                .findAny()
                .flatMap(kind -> kind == Kind.RANGE
                        ? AddressRange.tryParse(parts[1]).map(Name::range)
                        : Optional.of(new Name(kind, parts[1])));
    }

    /** As users type it. */
    @Override
    public String toString() {
        return switch (kind) {
            case WILDCARD -> "*." + text;
            case PORT -> "localhost:" + text;
            default -> text;
        };
    }
}
