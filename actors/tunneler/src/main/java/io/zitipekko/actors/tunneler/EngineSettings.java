package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.circuit.Limits;
import io.zitipekko.actors.tunneler.config.HostConfigs;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.tls.GatewayTunnel;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an engine does. Front ends can always dial services by name.
 *
 * @param hosting empty if it hosts nothing
 * @param ports empty if it opens no ports by itself
 * @param intercepts whether it reads the services' addresses, for front ends that intercept
 * @param allowed the limits that the machine's owner has set
 */
public record EngineSettings(
        Optional<HostSettings> hosting,
        Optional<PortSettings> ports,
        boolean intercepts,
        Limits limits,
        Clock clock,
        AllowList allowed) {
    /** An engine that neither hosts, nor opens ports, nor intercepts. */
    public static final EngineSettings BARE = new EngineSettings(
            Optional.empty(), Optional.empty(), false, Limits.ofHeap(), Clock.systemUTC(), AllowList.OPEN);

    /** The config types that an engine reads. */
    public static final List<String> CONFIG_TYPES = Stream.of(
                    HostConfigs.TYPES,
                    Intercept.TYPES,
                    List.of(
                            PortSettings.CONFIG,
                            SshNames.CONFIG_TYPE,
                            GatewayTunnel.CONFIG_TYPE,
                            ExceptedTargets.CONFIG_TYPE))
            .flatMap(List::stream)
            .toList();

    public EngineSettings withHosting(HostSettings other) {
        return new EngineSettings(Optional.of(other), ports, intercepts, limits, clock, allowed);
    }

    public EngineSettings withPorts(PortSettings other) {
        return new EngineSettings(hosting, Optional.of(other), intercepts, limits, clock, allowed);
    }

    public EngineSettings withIntercepts() {
        return new EngineSettings(hosting, ports, true, limits, clock, allowed);
    }

    public EngineSettings withLimits(Limits other) {
        return new EngineSettings(hosting, ports, intercepts, other, clock, allowed);
    }

    public EngineSettings withClock(Clock other) {
        return new EngineSettings(hosting, ports, intercepts, limits, other, allowed);
    }

    public EngineSettings allowing(AllowList other) {
        return new EngineSettings(hosting, ports, intercepts, limits, clock, other);
    }
}
