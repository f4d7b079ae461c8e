package io.zitipekko.config.section;

import io.zitipekko.actors.router.RouterSettings.Tunnel;
import io.zitipekko.actors.tunneler.port.ServicePort;
import io.zitipekko.config.ConfigException;
import java.util.List;

/** Reads a router's listener {@code tunnel} (protocol/07 section 13). */
public final class TunnelSection {
    private TunnelSection() {}

    /**
     * The settings of the tunneler.
     *
     * @param options {@code options} of the listener
     * @param warnings get a hint if this mode is not supported
     */
    public static Tunnel read(Section options, List<String> warnings) {
        options.ignore(
                "svcPollRate",
                "resolver",
                "dnsSvcIpRange",
                "dnsUpstream",
                "dnsUpstreamMode",
                "dnsUnanswerable",
                "lanIf",
                "udpCheckInterval");
        String mode = options.text("mode").orElse("tproxy");
        List<ServicePort> ports = List.of();
        if (mode.equals("proxy")) {
            ports = options.texts("services").stream()
                    .map(text -> port(options.at("services"), text))
                    .toList();
        } else if (mode.equals("tproxy") || mode.startsWith("tproxy:")) {
            warnings.add(options.at("mode")
                    + ": this router hosts services, but does not intercept connections with the packet filter as"
                    + " mode tproxy asks: expose services on fixed ports with mode: proxy, or run ziti-edge-tunnel"
                    + " on this machine");
        } else if (!mode.equals("host")) {
            throw options.wrong("mode", mode, "host, proxy or tproxy");
        }
        if (!mode.equals("proxy") && options.has("services")) {
            warnings.add(options.at("services") + " has no effect without mode: proxy");
            options.tolerate("services");
        }
        return new Tunnel(
                mode.equals("proxy"),
                ports,
                XgressSection.read(options),
                options.duration("udpIdleTimeout")
                        .filter(idle -> idle.toSeconds() >= 5)
                        .orElse(Tunnel.HOST.udpIdle()));
    }

    private static ServicePort port(String key, String text) {
        return ServicePort.parse(text.strip(), "0.0.0.0")
                .filter(port -> port.bind().port() > 0)
                .orElseThrow(() -> new ConfigException(key + ": '" + text + "' (expected: " + ServicePort.FORMS + ")"));
    }
}
