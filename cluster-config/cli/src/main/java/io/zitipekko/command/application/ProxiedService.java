package io.zitipekko.command.application;

import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A service that {@code proxy} offers at a local port. */
final class ProxiedService {
    private static final Logger LOG = LoggerFactory.getLogger(ProxiedService.class);

    private final Applications app;
    private final String name;
    private final Backoff backoff = new Backoff(Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30))
            .with(Backoff.Jitter.SHORTEN));
    private final LogOnce retrying = new LogOnce();
    /** A program may try again at once, for as long as its service has no host. */
    private final RefusalLimiter failures = RefusalLimiter.everyMinute();

    ProxiedService(Applications app, String name) {
        this.app = app;
        this.name = name;
    }

    /** Logs that the service is available. While the identity cannot dial it, logs the reason and tries again. */
    void announce(InetSocketAddress port) {
        app.ziti()
                .knownService(name)
                .thenAccept(service -> {
                    if (!service.mayDial()) {
                        throw new ZitiException("no service policy lets this identity dial it");
                    }
                })
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        LogLine.info(LOG)
                                .serviceName(name)
                                .log("service {} is offered at {}", name, AddressText.of(port));
                        return;
                    }
                    retrying.log(
                            LogLine.warn(LOG).serviceName(name)::log,
                            "service '" + name + "' is unavailable, retrying: " + Explanation.of(failure));
                    app.system()
                            .scheduler()
                            .scheduleOnce(
                                    backoff.next(),
                                    () -> announce(port),
                                    app.system().executionContext());
                });
    }

    /**
     * A new connection to the service, for one connection to the port.
     *
     * @param port the dialed local address; the service's host may want its protocol and number
     */
    Flow<ByteString, ByteString, ?> connection(InetSocketAddress port) {
        DialOptions options = DialOptions.DEFAULTS.withAppData(
                AppData.of(new Client(Protocol.TCP, port, port)).bytes());
        return app.ziti().outgoingConnection(name, options).mapMaterializedValue(connected -> {
            connected.whenComplete((connection, failure) -> {
                if (failure != null) {
                    String reason =
                            String.valueOf(ZitiException.unwrapped(failure).getMessage());
                    failures.tell(name, reason, more -> LogLine.warn(LOG)
                            .serviceName(name)
                            .log("{}: {}{}", name, reason, more));
                } else {
                    LogLine.debug(LOG)
                            .circuit(connection.circuitId())
                            .serviceName(name)
                            .routerName(connection.router())
                            .log("{}: circuit {} via router {}", name, connection.circuitId(), connection.router());
                }
            });
            return connected;
        });
    }
}
