package io.zitipekko.config.section;

import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.RouterSettings.Monitoring;
import io.zitipekko.config.ControllerConfig.WebServer;
import io.zitipekko.transport.address.TransportAddress;
import java.util.List;

/** Reads the section {@code healthChecks} of a router's file (protocol/07 section 14). */
public final class HealthChecksSection {
    private HealthChecksSection() {}

    /** @param web the web servers of the same file */
    public static Monitoring read(Section root, List<WebServer> web) {
        int minLinks = root.section("healthChecks")
                .flatMap(checks -> checks.section("linkCheck"))
                .flatMap(links -> links.integer("minLinks", 0, 1_000_000))
                .orElse(0);
        return new Monitoring(web.stream().map(HealthChecksSection::server).toList(), minLinks);
    }

    private static RouterSettings.WebServer server(WebServer web) {
        return new RouterSettings.WebServer(
                web.name(),
                web.bindPoints().stream()
                        .map(point -> TransportAddress.tls(point.bindHost(), point.bindPort()))
                        .toList(),
                web.identity(),
                web.bindings().contains("health-checks"),
                web.bindings().contains("metrics"),
                web.metrics().scrapeCert(),
                web.tlsVersions());
    }
}
