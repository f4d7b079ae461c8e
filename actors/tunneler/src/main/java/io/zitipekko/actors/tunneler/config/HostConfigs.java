package io.zitipekko.actors.tunneler.config;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Reads the configs of a hosted service. {@code host.v2} comes before {@code host.v1}, and this before
 * {@code ziti-tunneler-server.v1}. The controllers have checked their form.
 */
public final class HostConfigs {
    private static final String HOST_2 = "host.v2";
    private static final String HOST_1 = "host.v1";
    private static final String SERVER = "ziti-tunneler-server.v1";

    /** The config types that it reads, the preferred one first. */
    public static final List<String> TYPES = List.of(HOST_2, HOST_1, SERVER);

    /** Shorter intervals would only cost work. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    private HostConfigs() {}

    /**
     * The terminators of a service; none if it has no config for hosts.
     *
     * @param configs JSON texts by the name of their type
     * @throws IllegalArgumentException when a config cannot be used
     */
    public static List<HostTerminator> read(Map<String, String> configs) {
        for (String type : TYPES) {
            String text = configs.get(type);
            if (text != null) {
                try {
                    JsonNode json = JSON.readTree(text);
                    ExceptedTargets excepted = ExceptedTargets.read(
                            JSON.readTree(configs.getOrDefault(ExceptedTargets.CONFIG_TYPE, "{}")));
                    return type.equals(HOST_2)
                            ? each(json.path("terminators"))
                                    .map(each -> terminator(each, excepted))
                                    .toList()
                            : List.of(terminator(json, excepted));
                } catch (JsonProcessingException | IllegalArgumentException e) {
                    throw new IllegalArgumentException(type + ": " + Cause.text(e), e);
                }
            }
        }
        return List.of();
    }

    static Stream<JsonNode> each(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    private static HostTerminator terminator(JsonNode json, ExceptedTargets excepted) {
        JsonNode options = json.path("listenOptions");
        List<HealthCheck> checks = new ArrayList<>();
        each(json.path("portChecks"))
                .forEach(check -> checks.add(check(
                        check,
                        new HealthCheck.Port(TransportAddress.parse(
                                "tcp:" + check.path("address").asText())))));
        each(json.path("httpChecks"))
                .forEach(check -> checks.add(check(
                        check,
                        new HealthCheck.Http(
                                check.path("url").asText(),
                                check.path("method").asText("GET"),
                                check.path("body").asText(""),
                                check.path("expectStatus").asInt(200),
                                check.path("expectInBody").asText("")))));
        HostTarget target = HostTarget.read(json, excepted);
        Duration connectTimeout = connectTimeout(options);
        if (checks.isEmpty() && isCheckedAutomatically(json, target)) {
            checks.add(HealthCheck.automatic(
                    new TransportAddress("tcp", target.address(), target.port()),
                    Collections.max(List.of(connectTimeout, HostTerminator.CONNECT_TIMEOUT))));
        }
        return new HostTerminator(
                target,
                json.has("proxy") ? Optional.of(proxy(json.path("proxy"))) : Optional.empty(),
                connectTimeout,
                options.has("cost") ? OptionalInt.of(cost(options.path("cost"))) : OptionalInt.empty(),
                options.has("precedence")
                        ? Optional.of(Precedence.valueOf(
                                options.path("precedence").asText().toUpperCase(Locale.ROOT)))
                        : Optional.empty(),
                options.path("identity").asText(""),
                options.path("bindUsingEdgeIdentity").asBoolean(),
                checks,
                patterns(json.path("allowedSourceAddresses")),
                Math.max(1, options.path("maxConnections").asInt(HostTerminator.MAX_ROUTERS)),
                false);
    }

    /**
     * The default is not stored, because OpenZiti's hosts would run it with whole connections. An empty
     * {@code portChecks} turns it off. With a proxy or a client's source address, a check would not go the way of a dial.
     */
    private static boolean isCheckedAutomatically(JsonNode json, HostTarget target) {
        return !json.has("portChecks")
                && !json.has("proxy")
                && json.path("allowedSourceAddresses").isEmpty()
                && !target.isChosenByClients()
                && target.port() > 0
                && HostPort.isHost(target.address())
                && (target.protocol().equals("tcp")
                        || target.protocol().isEmpty()
                                && target.allowedProtocols().contains("tcp"));
    }

    private static Duration connectTimeout(JsonNode options) {
        if (options.has("connectTimeout")) {
            return GoDuration.parse(options.path("connectTimeout").asText());
        }
        return options.has("connectTimeoutSeconds")
                ? Duration.ofSeconds(options.path("connectTimeoutSeconds").asInt())
                : HostTerminator.CONNECT_TIMEOUT;
    }

    private static int cost(JsonNode json) {
        if (json.asLong() < 0 || json.asLong() > Rank.MAX_COST) {
            throw new IllegalArgumentException("cost " + json + " (expected: 0 to " + Rank.MAX_COST + ")");
        }
        return json.asInt();
    }

    private static List<AddressPattern> patterns(JsonNode list) {
        return each(list).map(allowed -> new AddressPattern(allowed.asText())).toList();
    }

    private static HttpProxy proxy(JsonNode json) {
        if (!json.path("type").asText().equals("http")) {
            throw new IllegalArgumentException(
                    "proxy of type '" + json.path("type").asText() + "' (expected: http)");
        }
        HostPort address = HostPort.parse(json.path("address").asText());
        return new HttpProxy(address.host(), address.port(), Optional.empty());
    }

    private static HealthCheck check(JsonNode json, HealthCheck.Probe probe) {
        Duration interval = GoDuration.parse(json.path("interval").asText());
        return new HealthCheck(
                probe,
                interval.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : interval,
                GoDuration.parse(json.path("timeout").asText()),
                each(json.path("actions")).map(HostConfigs::action).toList());
    }

    private static HealthCheck.Action action(JsonNode json) {
        return new HealthCheck.Action(
                HealthCheck.Trigger.valueOf(json.path("trigger").asText().toUpperCase(Locale.ROOT)),
                json.path("consecutiveEvents").asInt(),
                json.has("duration") ? GoDuration.parse(json.path("duration").asText()) : Duration.ZERO,
                effect(json.path("action").asText()));
    }

    private static HealthCheck.Effect effect(String text) {
        return switch (text) {
            case "mark healthy" -> new HealthCheck.MarkHealthy();
            case "mark unhealthy" -> new HealthCheck.MarkUnhealthy();
            case "send event" -> new HealthCheck.SendEvent();
            default -> {
                String[] words = text.split(" ");
                if (words.length == 3 && words[1].equals("cost")) {
                    int by = Integer.parseInt(words[2]);
                    if (words[0].equals("increase")) {
                        yield new HealthCheck.ChangeCost(by);
                    }
                    if (words[0].equals("decrease")) {
                        yield new HealthCheck.ChangeCost(-by);
                    }
                }
                throw new IllegalArgumentException("unknown health check action '" + text + "'");
            }
        };
    }
}
