package io.zitipekko.command.edge.list;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.edge.EntityKind;
import io.zitipekko.command.local.OwnServices;
import io.zitipekko.transport.ssh.SshNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Columns that tell where a service is, and who may use it. They come from its configs and policies. */
final class ServiceFields {
    private static final int SHOWN = 3;
    private static final String PERSON = "#person:";

    static final Field ADDRESS = ofConfigs(
            "ADDRESS",
            ServiceFields::addresses,
            (row, ssh) -> OwnServices.logins(row.path("name").asText(), ssh));
    static final Field TARGET = ofConfigs(
            "TARGET",
            ServiceFields::targets,
            (_, ssh) -> Stream.of("sshd, as " + ssh.path("user").asText()));
    static final Field ALLOWED = new Field("ALLOWED", ServiceFields::allowed);

    private ServiceFields() {}

    /** For the identities of a service, and the services of an identity. */
    static Optional<Field> permissions(EntityKind kind) {
        if (!kind.collection().matches("services/.+/identities|identities/.+/services")) {
            return Optional.empty();
        }
        return Optional.of(new Field("PERMISSIONS", (_, lookups) -> {
            Map<String, List<String>> byId = new HashMap<>();
            for (String type : List.of("Dial", "Bind")) {
                lookups.allPages(kind, "&policyType=" + type.toLowerCase(Locale.ROOT))
                        .path("data")
                        .forEach(row -> byId.computeIfAbsent(row.path("id").asText(), _ -> new ArrayList<>())
                                .add(type));
            }
            return row -> String.join(",", byId.getOrDefault(row.path("id").asText(), List.of()));
        }));
    }

    private static Field ofConfigs(
            String head,
            Function<JsonNode, Stream<String>> ofData,
            BiFunction<JsonNode, JsonNode, Stream<String>> ofSsh) {
        return new Field(head, (services, lookups) -> {
            Function<String, JsonNode> configs =
                    lookups.byId("configs", services.stream().flatMap(service -> texts(service.path("configs"))));
            return service -> some(texts(service.path("configs"))
                    .map(configs)
                    .filter(config -> config.path("configTypeId").asText().equals(SshNames.CONFIG_TYPE))
                    .findFirst()
                    .map(ssh -> ofSsh.apply(service, ssh.path("data")))
                    .orElseGet(() -> texts(service.path("configs"))
                            .flatMap(id -> ofData.apply(configs.apply(id).path("data")))));
        });
    }

    private static Stream<String> addresses(JsonNode intercept) {
        return texts(intercept.path("addresses")).map(host -> at(host, ports(intercept.path("portRanges"))));
    }

    private static Stream<String> targets(JsonNode config) {
        return (config.has("terminators") ? Field.items(config.path("terminators")) : Stream.of(config))
                .flatMap(server -> (server.has("address")
                                ? Stream.of(server.path("address").asText())
                                : texts(server.path("allowedAddresses")))
                        .map(host -> at(host, server.path("port").asText(ports(server.path("allowedPortRanges"))))));
    }

    private static String ports(JsonNode ranges) {
        return Field.items(ranges).map(OwnServices::ports).collect(Collectors.joining(","));
    }

    private static String at(String host, String ports) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + ports;
    }

    private static Function<JsonNode, String> allowed(List<JsonNode> services, Lookups lookups) {
        Optional<List<JsonNode>> found = lookups.having(
                EntityKind.of("service-policies"),
                "anyOf(serviceRoles)",
                services.stream().flatMap(ServiceFields::roles));
        if (found.isEmpty()) {
            return _ -> "unknown";
        }
        List<JsonNode> policies = found.get().stream()
                .filter(policy -> policy.path("type").asText().equals("Dial"))
                .toList();
        Map<String, List<JsonNode>> byRole = new HashMap<>();
        policies.forEach(policy -> texts(policy.path("serviceRoles"))
                .forEach(role ->
                        byRole.computeIfAbsent(role, _ -> new ArrayList<>()).add(policy)));
        Function<String, JsonNode> people = lookups.byId(
                "people",
                policies.stream()
                        .flatMap(policy -> texts(policy.path("identityRoles")))
                        .filter(role -> role.startsWith(PERSON))
                        .map(role -> role.substring(PERSON.length())));
        return service -> {
            String who = some(roles(service)
                    .flatMap(role -> byRole.getOrDefault(role, List.of()).stream())
                    .filter(policy -> selects(policy, service))
                    .flatMap(policy -> who(policy, people)));
            return who.isEmpty() ? "nobody" : who;
        };
    }

    /** Those that select the service. */
    private static Stream<String> roles(JsonNode service) {
        return Stream.concat(
                Stream.of("@" + service.path("id").asText(), "#all"),
                texts(service.path("roleAttributes")).map(attribute -> "#" + attribute));
    }

    private static boolean needsAll(JsonNode policy) {
        return policy.path("semantic").asText().equals("AllOf");
    }

    /** @param policy has one of the service's roles */
    private static boolean selects(JsonNode policy, JsonNode service) {
        Set<String> own = roles(service).collect(Collectors.toSet());
        List<String> wanted = texts(policy.path("serviceRoles")).toList();
        return !needsAll(policy)
                || wanted.contains("@" + service.path("id").asText())
                || wanted.stream().filter(role -> role.startsWith("#")).allMatch(own::contains);
    }

    /** As {@code --allow} takes them. Attributes that are needed together are joined by a plus. */
    private static Stream<String> who(JsonNode policy, Function<String, JsonNode> people) {
        List<String> named = new ArrayList<>();
        List<String> attributes = new ArrayList<>();
        for (JsonNode role : policy.path("identityRolesDisplay")) {
            String name = role.path("name").asText();
            if (name.startsWith("@")) {
                named.add(name.substring(1));
            } else if (name.startsWith(PERSON)) {
                String id = name.substring(PERSON.length());
                attributes.add("person:" + people.apply(id).path("name").asText(id));
            } else {
                attributes.add(name.replaceFirst("^#(?=group:)", ""));
            }
        }
        return Stream.concat(
                named.stream(),
                needsAll(policy) && attributes.size() > 1
                        ? Stream.of(String.join("+", attributes))
                        : attributes.stream());
    }

    private static String some(Stream<String> values) {
        List<String> all = values.distinct().toList();
        return all.stream().limit(SHOWN).collect(Collectors.joining(", "))
                + (all.size() > SHOWN ? " and " + (all.size() - SHOWN) + " more" : "");
    }

    private static Stream<String> texts(JsonNode list) {
        return Field.items(list).map(JsonNode::asText);
    }
}
