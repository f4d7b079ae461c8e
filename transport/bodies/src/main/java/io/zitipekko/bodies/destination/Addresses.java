package io.zitipekko.bodies.destination;

import io.zitipekko.transport.address.AddressRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The hosts that a target's address stands for, in a form that can be compared. Asks no name server, so a name and an IP address are never the same.
 *
 * @param range null for names
 * @param name in lower case, {@code *.DOMAIN} or {@code *}; empty for IP addresses
 */
public record Addresses(@Nullable AddressRange range, String name) {
    private static final AddressRange LOOPBACK = AddressRange.parse("127.0.0.1");
    private static final AddressRange LOOPBACK_6 = AddressRange.parse("::1");

    public static Addresses of(String text) {
        String name = text.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        AddressRange range = name.equals("localhost")
                ? LOOPBACK
                : AddressRange.tryParse(name).orElse(null);
        // A connection to 0.0.0.0 or :: arrives at the loopback address.
        if (range != null && range.isSingle() && range.address().isAnyLocalAddress()) {
            range = range.addressBits() == LOOPBACK.addressBits() ? LOOPBACK : LOOPBACK_6;
        }
        return new Addresses(range, range == null ? name : "");
    }

    /** A wildcard includes its domain, as it does for hosts. */
    public boolean covers(Addresses other) {
        if (range != null || other.range != null) {
            return range != null && other.range != null && range.contains(other.range);
        }
        return name.equals(other.name)
                || name.equals("*")
                || (name.startsWith("*.") && ("." + other.name).endsWith(name.substring(1)));
    }

    /** Everything that {@link #covers} these, from the narrowest on. */
    public List<Addresses> enclosing() {
        List<Addresses> all = new ArrayList<>();
        if (range != null) {
            for (int length = range.prefixLength(); length >= 0; length--) {
                all.add(new Addresses(new AddressRange(range.address(), length), ""));
            }
            return all;
        }
        if (!name.startsWith("*")) {
            all.add(this);
        }
        String dotted = name.startsWith("*") ? name.substring(1) : "." + name;
        for (int dot = dotted.indexOf('.'); dot >= 0; dot = dotted.indexOf('.', dot + 1)) {
            all.add(new Addresses(null, "*" + dotted.substring(dot)));
        }
        all.add(new Addresses(null, "*"));
        return all;
    }

    /** Whether each host means another machine by them. */
    public boolean isLocal() {
        return range != null
                && (range.address().isLoopbackAddress() || range.address().isLinkLocalAddress());
    }

    public boolean isSingle() {
        return range == null ? !name.startsWith("*") : range.isSingle();
    }

    @Override
    public String toString() {
        return range == null ? name : range.toString();
    }
}
