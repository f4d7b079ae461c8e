package io.zitipekko.actors.tunneler.port;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A local port as its user has asked for it. The services of the moment decide what its target means: see {@link PortTargets}.
 *
 * @param target a service or a host, with or without a port
 * @param bind address to listen at, of type tcp or udp
 */
public record Forward(String target, TransportAddress bind) {
    /** The forms that {@link #parse} reads. */
    public static final String FORMS = "SERVICE:PORT or HOST:PORT:LOCAL_PORT, with :udp at the end for UDP";

    private static final Pattern FORM = Pattern.compile("(.+):([0-9]{1,5})(?::(tcp|udp))?");

    /**
     * Empty if the text has none of the {@link #FORMS}.
     *
     * @param binding an IP address, {@code localhost}, or the name of a network interface
     */
    public static Optional<Forward> parse(String text, String binding) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(2)) <= 65_535
                ? Optional.of(new Forward(
                        parts.group(1),
                        new TransportAddress(
                                Objects.requireNonNullElse(parts.group(3), "tcp"),
                                binding,
                                Integer.parseInt(parts.group(2)))))
                : Optional.empty();
    }

    /** The network that its target names, or that owns the target. Empty unless there are several. */
    public Optional<String> network(Owners owners) {
        String first = target.replaceFirst(":[0-9]{1,5}$", "");
        String host = HostPort.unbracketed(first);
        return owners.qualifier(first)
                .or(() -> owners.of(Name.service(target)))
                .or(() -> owners.of(Name.service(first)))
                .or(() -> IpLiteral.parse(host)
                        .map(ip -> Name.range(AddressRange.of(ip)))
                        .or(() -> HostNames.normalized(host).map(Name::host))
                        .flatMap(owners::of));
    }

    public Protocol protocol() {
        return Protocol.of(bind.type());
    }

    /** What follows the target in its text, such as {@code 5353:udp}. */
    public String local() {
        return bind.port() + (protocol() == Protocol.UDP ? ":udp" : "");
    }

    /** As {@link #parse} reads it. */
    @Override
    public String toString() {
        return target + ":" + local();
    }
}
