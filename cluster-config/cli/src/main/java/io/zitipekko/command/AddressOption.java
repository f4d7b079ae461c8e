package io.zitipekko.command;

import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.TransportAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the value of {@code --address}: the host at which others reach this machine, and perhaps a port. */
public final class AddressOption {
    public static final int CONTROLLER_PORT = 1280;
    public static final int ROUTER_PORT = 3022;

    private static final Pattern FORM =
            Pattern.compile("(?:\\[([0-9a-f:.]+)]|([a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?)\\.?)(?::(\\d{1,5}))?");

    private AddressOption() {}

    /** @throws CommandFailure if the text is no such address */
    public static TransportAddress read(String text, int defaultPort) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        Matcher form = FORM.matcher(
                plain.contains(":") && AddressPattern.isLiteral(plain) && !plain.startsWith("[")
                        ? "[" + plain + "]"
                        : plain);
        if (form.matches()) {
            String host = form.group(1) == null ? form.group(2) : form.group(1);
            int port = form.group(3) == null ? defaultPort : Integer.parseInt(form.group(3));
            boolean numeric = host.matches("[0-9.]+|.*:.*");
            boolean valid = numeric ? AddressPattern.isLiteral(host) && !host.matches("[0.:]+") : !host.contains("..");
            if (valid && port >= 1 && port <= 65535) {
                return TransportAddress.tls(host, port);
            }
        }
        throw new CommandFailure(
                "--address '" + TerminalText.line(text) + "' (expected: the DNS name or IP address at which other"
                        + " machines reach this one, such as net.example.com or 192.0.2.1:" + defaultPort + ")");
    }
}
