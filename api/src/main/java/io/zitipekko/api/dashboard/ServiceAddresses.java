package io.zitipekko.api.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.ssh.SshNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses of a service, from its tunneler configs and in the syntax of {@code expose}.
 *
 * @param dialed what people type
 * @param targets where the hosts connect to
 */
public record ServiceAddresses(List<String> dialed, List<String> targets) {
    private static final String ALL_PORTS = "1-65535";

    public static ServiceAddresses of(Entities entities, Service service) {
        SshService ssh = SshService.of(entities, service).orElse(null);
        if (ssh != null) {
            return new ServiceAddresses(
                    SshNames.commands(service.name(), ssh.user(), ssh.names().stream(), ssh.perMachine())
                            .toList(),
                    List.of(ssh.target()));
        }
        List<Config> configs = configs(entities, service);
        return new ServiceAddresses(
                first(entities, configs, "intercept.v1", "ziti-tunneler-client.v1")
                        .map(config -> dialed(config).toList())
                        .orElse(List.of()),
                first(entities, configs, "host.v2", "host.v1", "ziti-tunneler-server.v1").stream()
                        .flatMap(config -> config.has("terminators")
                                ? config.path("terminators").valueStream()
                                : Stream.of(config))
                        .flatMap(ServiceAddresses::targets)
                        .toList());
    }

    /** The names, wildcards and ranges that tunnelers intercept for the service. */
    public static List<String> hosts(Entities entities, Service service) {
        return first(entities, configs(entities, service), "intercept.v1", "ziti-tunneler-client.v1")
                .map(config -> config.has("hostname")
                        ? List.of(config.path("hostname").asText())
                        : texts(config.path("addresses")))
                .orElse(List.of());
    }

    private static List<Config> configs(Entities entities, Service service) {
        return service.configs().stream()
                .flatMap(id -> entities.get(Configs.TYPE, id).stream())
                .toList();
    }

    /** With a web app's URL first. */
    ServiceAddresses with(Optional<String> url) {
        return new ServiceAddresses(Stream.concat(url.stream(), dialed.stream()).toList(), targets);
    }

    /** Tunnelers prefer the types in this order. */
    private static Optional<JsonNode> first(Entities entities, List<Config> configs, String... types) {
        for (String type : types) {
            for (Config config : configs) {
                if (entities.get(ConfigTypes.TYPE, config.configTypeId())
                        .filter(known -> known.name().equals(type))
                        .isPresent()) {
                    return Optional.of(config.data());
                }
            }
        }
        return Optional.empty();
    }

    private static Stream<String> dialed(JsonNode config) {
        return config.has("hostname")
                ? written(
                        List.of("tcp"),
                        List.of(config.path("hostname").asText()),
                        config.path("port").asText())
                : written(
                        texts(config.path("protocols")),
                        texts(config.path("addresses")),
                        ports(config.path("portRanges")));
    }

    private static Stream<String> targets(JsonNode host) {
        return written(
                host.path("forwardProtocol").asBoolean()
                        ? texts(host.path("allowedProtocols"))
                        : List.of(host.path("protocol").asText("tcp")),
                host.path("forwardAddress").asBoolean()
                        ? texts(host.path("allowedAddresses"))
                        : List.of(host.path(host.has("hostname") ? "hostname" : "address")
                                .asText()),
                host.path("forwardPort").asBoolean()
                        ? ports(host.path("allowedPortRanges"))
                        : host.path("port").asText());
    }

    private static Stream<String> written(List<String> protocols, List<String> addresses, String ports) {
        String names = protocols.stream().distinct().sorted().collect(Collectors.joining("+"));
        return addresses.stream().map(address -> {
            boolean many = address.contains("/") || address.startsWith("*");
            return PlainText.of(
                    many && ports.equals(ALL_PORTS) && names.equals("tcp+udp")
                            ? address
                            : (names.equals("tcp") ? "" : names + ":") + (many ? address : HostPort.bracketed(address))
                                    + ":" + ports);
        });
    }

    /** Shortened, because each address repeats them. */
    private static String ports(JsonNode ranges) {
        return PlainText.of(ranges.valueStream()
                .map(range -> range.path("low").asInt() == range.path("high").asInt()
                        ? range.path("low").asText()
                        : range.path("low").asText() + "-" + range.path("high").asText())
                .collect(Collectors.joining(",")));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
