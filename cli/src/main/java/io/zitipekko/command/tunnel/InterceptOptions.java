package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.terminal.CommandFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that intercept. */
public final class InterceptOptions {
    @Option(
            names = {"-r", "--resolver"},
            paramLabel = "URL",
            description = "Address for the name server to listen on. May be repeated (default: udp://127.0.0.153:53).")
    List<String> resolvers = List.of();

    @Option(
            names = {"-d", "--dns-svc-ip-range", "--dnsSvcIpRange"},
            paramLabel = "CIDR",
            description = "Network from which names get their addresses. Repeat it to add one for IPv6 (default: "
                    + PoolRange.DEFAULT + ", or 198.18.0.0/15 if a route leads into that).")
    List<String> pools = List.of();

    @Option(
            names = {"--dns-upstream", "--dnsUpstream"},
            paramLabel = "URL",
            description = "Name server for all other names, such as udp://10.0.0.2:53. May be repeated (default:"
                    + " those of this machine).")
    List<String> upstreams = List.of();

    @Option(
            names = {"--dns-upstream-mode", "--dnsUpstreamMode"},
            paramLabel = "MODE",
            description = "parallel, serial, failover or random (default: parallel with --dns-upstream, else serial).")
    String upstreamMode = "";

    @Option(
            names = {"--dns-unanswerable", "--dnsUnanswerable"},
            paramLabel = "REPLY",
            description = "Reply when no upstream answers: refused, servfail or timeout (default: refused).")
    String unanswerable = "";

    @Option(
            names = {"--system-resolver", "--systemResolver"},
            paramLabel = "MODE",
            description = "How the system is made to ask the name server: auto, intercept (port 53 of its name"
                    + " servers), file (first in resolv.conf), exclusive (the only one there) or none (default: auto).")
    String systemResolver = "";

    @Option(
            names = {"--own-lan", "--ownLan"},
            paramLabel = "MODE",
            description =
                    "For a network on a link of this machine that a service has too: direct, intercept, or auto, which lets a service's subnet"
                            + " take the LAN that has the gateway (default: auto).")
    String ownLan = "";

    @Option(
            names = {"--client-address", "--clientAddress"},
            paramLabel = "MODE",
            description = "Source address of intercepted connections: loopback, with which they survive a new network,"
                    + " or machine (default: loopback).")
    String clientAddress = "";

    @Option(
            names = {"--lan-if", "--lanIf"},
            paramLabel = "INTERFACE",
            description = "Also intercept what arrives on this interface, as the gateway of a LAN. May be repeated.")
    List<String> lanInterfaces = List.of();

    @Option(
            names = {"--udp-idle-timeout", "--udpIdleTimeout"},
            paramLabel = "SECONDS",
            description = "Idle timeout of UDP flows (default: ${DEFAULT-VALUE}).")
    int udpIdleSeconds = (int) PortSettings.UDP_IDLE.toSeconds();

    @Option(
            names = "--state-dir",
            paramLabel = "DIR",
            description = "Directory that keeps the names' addresses (default: $STATE_DIRECTORY, or"
                    + " ~/.local/state/ziti-pekko).")
    @Nullable
    Path stateDirectory;

    /** @throws CommandFailure for an invalid value */
    public InterceptionSettings settings() {
        if (udpIdleSeconds < 1 || udpIdleSeconds > Duration.ofDays(1).toSeconds()) {
            throw new CommandFailure("--udp-idle-timeout: " + udpIdleSeconds + " (expected: 1 to 86400)");
        }
        Map<String, List<String>> values = Map.of(
                "resolver",
                resolvers,
                "dnsSvcIpRange",
                pools,
                "dnsUpstream",
                upstreams,
                "dnsUpstreamMode",
                List.of(upstreamMode),
                "dnsUnanswerable",
                List.of(unanswerable),
                "systemResolver",
                List.of(systemResolver),
                "ownLan",
                List.of(ownLan),
                "clientAddress",
                List.of(clientAddress),
                "lanIf",
                lanInterfaces);
        try {
            return InterceptionSettings.parse(
                    name -> values.getOrDefault(name, List.of()),
                    Optional.of(stateDirectory(System.getenv()).resolve(InterceptionSettings.ADDRESS_FILE)),
                    Duration.ofSeconds(udpIdleSeconds));
        } catch (IllegalArgumentException e) {
            // The message starts with the key of a router's config file, which is in camel case.
            String[] parts = String.valueOf(e.getMessage()).split("(?=\\W)", 2);
            parts[0] = parts[0].replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            throw new CommandFailure("--" + String.join("", parts), e);
        }
    }

    Path stateDirectory(Map<String, String> environment) {
        if (stateDirectory != null) {
            return stateDirectory;
        }
        // systemd lists a unit's directories with colons between them.
        String ofUnit = environment.getOrDefault("STATE_DIRECTORY", "").split(":", 2)[0];
        String ofUser = environment.getOrDefault("XDG_STATE_HOME", "");
        if (!ofUnit.isEmpty()) {
            return Path.of(ofUnit);
        }
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        return (ofUser.isEmpty() ? Path.of(home, ".local", "state") : Path.of(ofUser)).resolve("ziti-pekko");
    }
}
