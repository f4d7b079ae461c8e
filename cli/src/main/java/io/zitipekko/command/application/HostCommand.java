package io.zitipekko.command.application;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.node.tunnel.SdkOverlay;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.address.TransportAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code host SERVICE HOST:PORT}: connects each client of a service to a server. */
@Command(name = "host", description = "Host a service: forward its connections to a TCP or UDP server.")
public final class HostCommand implements Callable<Integer> {
    private static final Pattern WITH_PROTOCOL = Pattern.compile("(tcp|udp):(.+:.+)");

    @Parameters(index = "0", paramLabel = "SERVICE", description = "Service to host.")
    String service = "";

    @Parameters(
            index = "1",
            paramLabel = "[tcp:|udp:]HOST:PORT",
            description = "Server address, e.g. localhost:80. Without a protocol, each client chooses.")
    String address = "";

    @Mixin
    IdentityOptions identity = new IdentityOptions();

    @Mixin
    LogOptions log = new LogOptions();

    @Override
    public Integer call() {
        HostTerminator server = server(address);
        Applications app = identity.connect();
        host(app.system(), app.ziti(), service, server);
        return Foreground.untilStopped(app::stop);
    }

    static Engine host(ActorSystem<?> system, ZitiContext ziti, String service, HostTerminator server) {
        Engine engine = Engine.start(system, EngineSettings.BARE.withHosting(HostSettings.at(server)));
        Foreground.await(engine.add(service, SdkOverlay.named(system, ziti, List.of(service))));
        return engine;
    }

    static HostTerminator server(String address) {
        Matcher parts = WITH_PROTOCOL.matcher(address);
        boolean fixed = parts.matches();
        try {
            TransportAddress to = TransportAddress.parse(fixed ? address : "tcp:" + address);
            return HostTerminator.of(
                    fixed ? List.of(Protocol.of(to.type())) : List.of(Protocol.TCP, Protocol.UDP),
                    to.host(),
                    to.port());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    "'" + address + "' (expected: HOST:PORT, e.g. localhost:80 or udp:localhost:53)", e);
        }
    }
}
