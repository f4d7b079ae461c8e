package io.zitipekko.command.application;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.transport.eventloop.KeepAlive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code proxy SERVICE:PORT}: connects each client of a local port to a service. */
@Command(name = "proxy", description = "Proxy local TCP ports to services.")
public final class ProxyCommand implements Callable<Integer> {
    /** The system lowers it to its own limit. Clients beyond it wait a second or longer. */
    private static final int BACKLOG = 4_096;

    @Parameters(
            arity = "1..*",
            paramLabel = "SERVICE:PORT",
            description = "Service to dial, and the local port to listen on.")
    List<String> services = List.of();

    @Mixin
    IdentityOptions identity = new IdentityOptions();

    @Mixin
    LogOptions log = new LogOptions();

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "Local address to listen on (default: ${DEFAULT-VALUE}).")
    String bind = "127.0.0.1";

    private record Offered(String service, int port) {}

    @Override
    public Integer call() {
        List<Offered> offers = new ArrayList<>();
        services.forEach(s -> offers.add(parse(s)));
        Applications app = identity.connect();
        for (Offered o : offers) {
            ProxiedService service = new ProxiedService(app, o.service());
            Tcp.ServerBinding bound = Foreground.await(Tcp.get(app.system())
                    .bind(bind, o.port(), BACKLOG, List.of(KeepAlive.OPTION), true, Optional.empty())
                    .to(Sink.foreach(connection ->
                            connection.handleWith(service.connection(connection.localAddress()), app.system())))
                    .run(app.system()));
            service.announce(bound.localAddress());
        }
        return Foreground.untilStopped(() -> {
            app.system().terminate();
            return app.system().getWhenTerminated();
        });
    }

    private static Offered parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            if (colon > 0) {
                int port = Integer.parseInt(text.substring(colon + 1));
                if (port >= 0 && port <= 65535) {
                    return new Offered(text.substring(0, colon), port);
                }
            }
        } catch (NumberFormatException e) {
            throw new CommandFailure("'" + text + "' (expected: SERVICE:PORT, e.g. echo:9090)", e);
        }
        throw new CommandFailure("'" + text + "' (expected: SERVICE:PORT, e.g. echo:9090)");
    }
}
