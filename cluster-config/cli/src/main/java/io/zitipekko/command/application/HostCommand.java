package io.zitipekko.command.application;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.logging.LogLine;
import java.util.concurrent.Callable;
import org.apache.pekko.stream.javadsl.Sink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code host SERVICE HOST:PORT}: connects each client of a service to a TCP server. */
@Command(name = "host", description = "Host a service: forward its connections to a TCP server.")
public final class HostCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(HostCommand.class);

    @Parameters(index = "0", paramLabel = "SERVICE", description = "Service to host.")
    String service = "";

    @Parameters(index = "1", paramLabel = "HOST:PORT", description = "Server address, e.g. localhost:80.")
    String address = "";

    @Mixin
    IdentityOptions identity = new IdentityOptions();

    @Mixin
    LogOptions log = new LogOptions();

    @Override
    public Integer call() {
        TransportAddress to;
        try {
            to = TransportAddress.parse("tcp:" + address);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("'" + address + "' (expected: HOST:PORT, e.g. localhost:80)", e);
        }
        Applications app = identity.connect();
        HostTarget target = new HostTarget(app.system(), to);
        ServiceBinding binding = Foreground.await(app.ziti()
                .bind(service, BindOptions.DEFAULTS.withKeepsTrying(true).withDecidesItself(true))
                .to(Sink.foreach(target::serve))
                .run(app.system()));
        LogLine.info(LOG).serviceName(service).log("service {} is hosted on routers {}", service, binding.routers());
        return Foreground.untilStopped(
                () -> binding.unbind().thenCompose(d -> {
                    app.system().terminate();
                    return app.system().getWhenTerminated();
                }),
                binding.whenUnbound());
    }
}
