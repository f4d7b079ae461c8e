package io.zitipekko.command.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.OpenPort;
import io.zitipekko.actors.tunneler.port.Resolution;
import io.zitipekko.actors.tunneler.port.ServicePort;
import io.zitipekko.actors.tunneler.port.ServiceReach;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A local port of {@code proxy}. It is open whether or not the service can be dialed now, unless its configs rule that out. */
final class ProxiedService {
    private static final Logger LOG = LoggerFactory.getLogger(ProxiedService.class);
    private static final String WITH_HOST = ". For a host or a second port, use 'tunnel proxy' in place of 'proxy'";
    private static final Pattern ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}|(\\[.*]|[^.]*\\..*):[0-9]+");

    private final Applications app;
    private final Function<ServicePort, CompletionStage<OpenPort>> opener;
    private final Forward forward;
    private final String name;
    private final Backoff backoff = new Backoff(Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30))
            .with(Backoff.Jitter.SHORTEN));
    private final LogOnce retrying = new LogOnce();

    ProxiedService(Applications app, Forward forward, Function<ServicePort, CompletionStage<OpenPort>> opener) {
        this.opener = opener;
        this.app = app;
        this.forward = forward;
        this.name = forward.target();
    }

    /** Blocks. */
    void open() {
        // If no controller answers now, announce() says so, and looks again.
        Resolution found = Foreground.await(resolve().exceptionally(_ -> new Resolution.Missing("")));
        switch (found) {
            case Resolution.Unusable unusable -> throw new CommandFailure(refusal(unusable));
            case Resolution.Missing _
            when ADDRESS.matcher(name).matches() ->
                throw new CommandFailure("there is no service '" + name + "'" + WITH_HOST);
            case Resolution.Missing _ ->
                announce(listen(new ServicePort(name, forward.bind(), Optional.empty())), false);
            case Resolution.Leads leads -> announce(listen(leads.port()), true);
        }
    }

    private OpenPort listen(ServicePort port) {
        try {
            return Foreground.await(opener.apply(port));
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    "service " + NetworkName.of(name) + " cannot have port "
                            + forward.bind().port() + ": " + e.getMessage(),
                    e);
        }
    }

    private String refusal(Resolution.Unusable unusable) {
        return "service " + NetworkName.of(name) + " can have no such port: " + NetworkText.of(unusable.reason())
                + WITH_HOST;
    }

    /** It asks about this service alone. */
    private CompletionStage<Resolution> resolve() {
        String filter = "name=" + TextNode.valueOf(name);
        return app.ziti()
                .get("services?configTypes=" + String.join(",", EngineSettings.CONFIG_TYPES) + "&filter="
                        + URLEncoder.encode(filter, StandardCharsets.UTF_8).replace("+", "%20"))
                .thenApply(found -> found.isEmpty()
                        ? new Resolution.Missing("")
                        : new ServiceReach(service(found.get(0))).byName(forward, OptionalInt.empty()));
    }

    private Service service(JsonNode json) {
        Map<String, String> configs = json.path("config")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, config -> config.getValue().toString()));
        return new Service(name, name, true, true, false, configs, OptionalInt.empty(), Optional.empty());
    }

    /** For a port that was opened before its service was known. */
    private void checkLate(OpenPort port) {
        resolve()
                .thenCompose(found -> switch (found) {
                    case Resolution.Unusable unusable -> {
                        LogLine.warn(LOG).serviceName(name).log("{}. Its port is closed", refusal(unusable));
                        yield port.close().thenApply(_ -> port);
                    }
                    case Resolution.Leads leads
                    when leads.port().destination().isPresent() ->
                        port.close().thenCompose(_ -> opener.apply(leads.port()));
                    case Resolution.Leads _, Resolution.Missing _ -> CompletableFuture.completedStage(port);
                })
                .exceptionally(failure -> {
                    LogLine.warn(LOG)
                            .serviceName(name)
                            .log("the port of service {} may not work: {}", name, Explanation.of(failure));
                    return port;
                });
    }

    /** Logs that the service is available. While the identity cannot dial it, logs the reason and tries again. */
    private void announce(OpenPort port, boolean checked) {
        app.ziti()
                .knownService(name)
                .thenAccept(service -> {
                    if (!service.mayDial()) {
                        throw new ZitiException("no service policy lets this identity dial it");
                    }
                })
                .whenComplete((_, failure) -> {
                    if (failure == null) {
                        LogLine.info(LOG)
                                .serviceName(name)
                                .log(
                                        "service {} is offered at {}",
                                        name,
                                        (forward.protocol() == Protocol.UDP ? "udp:" : "")
                                                + AddressText.of(port.address()));
                        if (!checked) {
                            checkLate(port);
                        }
                        return;
                    }
                    retrying.log(
                            LogLine.warn(LOG).serviceName(name)::log,
                            "service '" + name + "' is unavailable, retrying: " + Explanation.of(failure));
                    app.system()
                            .scheduler()
                            .scheduleOnce(
                                    backoff.next(),
                                    () -> announce(port, false),
                                    app.system().executionContext());
                });
    }
}
