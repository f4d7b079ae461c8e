package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads the value of {@code --address}: the host at which others reach this machine, and perhaps a port. */
public final class AddressOption {
    public static final int CONTROLLER_PORT = 1280;
    public static final int ROUTER_PORT = 3022;

    private static final Pattern NAME = Pattern.compile("[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?");

    private AddressOption() {}

    /** @throws CommandFailure if the text is no such address */
    public static TransportAddress read(String text, int defaultPort) {
        return HostPort.tryParse(text.strip().toLowerCase(Locale.ROOT), defaultPort)
                .map(address -> new HostPort(address.host().replaceFirst("\\.$", ""), address.port()))
                .filter(address -> address.port() > 0 && isReachable(address.host()))
                .map(address -> TransportAddress.tls(address.host(), address.port()))
                .orElseThrow(() -> new CommandFailure("--address '" + TerminalText.line(text)
                        + "' (expected: the DNS name or IP address at which other"
                        + " machines reach this one, such as net.example.com or 192.0.2.1:" + defaultPort + ")"));
    }

    private static boolean isReachable(String host) {
        return IpLiteral.parse(host)
                .map(ip -> !ip.isAnyLocalAddress())
                .orElseGet(() -> NAME.matcher(host).matches() && !host.contains("..") && !host.matches("[0-9.]+"));
    }
}
