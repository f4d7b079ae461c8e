package io.zitipekko.command.server;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.section.TlsSection;
import io.zitipekko.local.ServerHome;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.AddressRange;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of {@code server} for the PROXY protocol. It is kept in both config files. */
final class LoadBalancerOption {
    @Option(
            names = "--load-balancer",
            paramLabel = "ADDRESS",
            split = ",",
            description = "IP addresses or networks that may tell a client's address with the PROXY protocol. Later"
                    + " runs keep them; 'none' removes them.")
    @Nullable
    List<String> addresses;

    /** Fails if one is wrong, so call it before a first run writes anything. */
    List<AddressRange> ranges() {
        return addresses == null || addresses.equals(List.of("none"))
                ? List.of()
                : addresses.stream()
                        .map(text -> TlsSection.loadBalancer(text)
                                .orElseThrow(() -> new CommandFailure("--load-balancer '" + TerminalText.line(text)
                                        + "' (expected: " + TlsSection.LOAD_BALANCER + ", or 'none')")))
                        .toList();
    }

    /** Returns the config with this option. */
    ControllerConfig apply(ServerHome home, ControllerConfig config) {
        if (addresses == null) {
            return config;
        }
        home.setLoadBalancers(ranges());
        return ControllerConfigReader.readOnce(home.controllerFile());
    }
}
