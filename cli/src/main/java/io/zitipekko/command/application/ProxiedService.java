package io.zitipekko.command.application;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells whether a service that {@code proxy} offers at a local port can be dialed. */
final class ProxiedService {
    private static final Logger LOG = LoggerFactory.getLogger(ProxiedService.class);

    private final Applications app;
    private final String name;
    private final Backoff backoff = new Backoff(Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30))
            .with(Backoff.Jitter.SHORTEN));
    private final LogOnce retrying = new LogOnce();

    ProxiedService(Applications app, String name) {
        this.app = app;
        this.name = name;
    }

    /** Logs that the service is available. While the identity cannot dial it, logs the reason and tries again. */
    void announce(String port) {
        app.ziti()
                .knownService(name)
                .thenAccept(service -> {
                    if (!service.mayDial()) {
                        throw new ZitiException("no service policy lets this identity dial it");
                    }
                })
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        LogLine.info(LOG).serviceName(name).log("service {} is offered at {}", name, port);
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
}
