package io.zitipekko.actors.tunneler.port;

import io.zitipekko.transport.address.TransportAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A local port that leads to a service.
 *
 * @param bind address to listen at, of type tcp or udp
 */
public record ServicePort(String service, TransportAddress bind) {
    /** The forms that {@link #parse} reads. */
    public static final String FORMS = "SERVICE:PORT, SERVICE:PORT:tcp or SERVICE:PORT:udp";

    private static final Pattern FORM = Pattern.compile("(.+):([0-9]{1,5})(?::(tcp|udp))?");

    /**
     * Empty if the text has none of the {@link #FORMS}.
     *
     * @param binding an IP address, {@code localhost}, or the name of a network interface
     */
    public static Optional<ServicePort> parse(String text, String binding) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(2)) <= 65_535
                ? Optional.of(new ServicePort(
                        parts.group(1),
                        new TransportAddress(
                                Objects.requireNonNullElse(parts.group(3), "tcp"),
                                binding,
                                Integer.parseInt(parts.group(2)))))
                : Optional.empty();
    }
}
