package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.DirectRule;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.verified.Verification;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A service in short form, and the ordinary entities that it stands for. CONTRIBUTING.md shows how to add a key.
 *
 * @param fields checked by their {@link Shape}
 * @param target only a stand-in for one TCP port, unless the service {@linkplain #hasTarget has one}
 * @param addresses under which clients reach the service
 * @param ports that clients use
 * @param web the config of a web app
 * @param ssh of an SSH service, whose hosts ignore the target
 */
record Exposure(
        String service,
        ObjectNode fields,
        Target target,
        List<String> addresses,
        List<PortRange> ports,
        Optional<ObjectNode> web,
        Optional<SshExposure> ssh) {
    static final Shape SHAPE = Shape.FILE.member(NetworkFile.EXPOSE).member("");
    static final String INTERCEPT = ExposedParts.INTERCEPT;
    static final String HOST = ExposedParts.HOST;
    static final String EXCEPT = ExposedParts.EXCEPT;
    static final String VERIFIED = ExposedParts.VERIFIED;
    static final String WEB = ExposedParts.WEB;
    static final String SSH = ExposedParts.SSH;
    static final String BIND = ExposedParts.BIND;
    static final String DIAL = ExposedParts.DIAL;
    static final String ROUTERS = ExposedParts.ROUTERS;
    static final String REQUESTS = ExposedParts.REQUESTS;

    private static final String APPLICATION_PORT = "80";

    /** The most entities that one service has. */
    static final int PARTS = 11;

    static Place place(String service) {
        return Place.FILE.key(NetworkFile.EXPOSE).key(service);
    }

    /** Empty if the short form has a mistake. */
    static Optional<Exposure> read(String service, JsonNode given, Findings findings) {
        Place at = place(service);
        int before = findings.count();
        // Tools for YAML 1.1 read the key 'on' as a boolean, and write it back so.
        if (given instanceof ObjectNode keys && keys.has("true") && !keys.has("on")) {
            keys.set("on", keys.remove("true"));
        }
        if (!(SHAPE.checked(given.isNull() ? Json.object() : given, at, findings) instanceof ObjectNode fields)) {
            return Optional.empty();
        }
        if (fields.has("ssh")) {
            Exposure exposure = ofSsh(service, fields, SshExposure.read(service, fields, findings));
            if (!fields.path("except").isEmpty()) {
                findings.problem(at.key("except"), Reason.predicate("needs a target: an SSH service has none"));
            }
            if (findings.count() == before) {
                WebExposure.config(service, fields, exposure.target(), findings);
            }
            return Optional.of(exposure).filter(_ -> findings.count() == before);
        }
        if (findings.hasProblem(at.key("to")) || findings.hasProblem(at.key("ssh"))) {
            return Optional.empty();
        }
        if (!fields.has("to") && !fields.path("except").isEmpty()) {
            findings.problem(at.key("except"), Reason.predicate("needs a target: give one, or clear the exceptions"));
            return Optional.empty();
        }
        String key = "to";
        try {
            Target target = Target.parse(WebExposure.target(fields.path(key).asText(APPLICATION_PORT)));
            key = "except";
            texts(fields.path(key)).forEach(text -> checkException(text, target));
            key = "port";
            List<PortRange> ports = ports(fields.path(key), target);
            key = "name";
            List<String> addresses = addresses(service, texts(fields.path(key)), target);
            Optional<ObjectNode> web = WebExposure.config(service, fields, target, findings);
            return findings.count() == before
                    ? Optional.of(new Exposure(service, fields, target, addresses, ports, web, Optional.empty()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            findings.problem(at.key(key), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    static Exposure ofSsh(String service, ObjectNode fields, SshExposure ssh) {
        Target sshd = standIn(true);
        List<String> addresses = List.of((ssh.perMachine() ? "*." : "") + SshNames.address(service));
        return new Exposure(service, fields, sshd, addresses, sshd.ports(), Optional.empty(), Optional.of(ssh));
    }

    /** One that cuts nothing out would only look safe. So would a name in a subnet, whose clients dial addresses. */
    private static void checkException(String text, Target target) {
        Target excepted = Target.parsePattern(text);
        if (!target.hasManyAddresses() && target.hasOnePort()) {
            throw new IllegalArgumentException(
                    "an exception needs a subnet, a wildcard or a port range as the target, but that is " + target
                            + ": clear it");
        }
        if (!target.addresses().covers(excepted.addresses())
                || excepted.atPortsOf(target).isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no part of " + target + ": give an address and ports within that");
        }
    }

    private static List<PortRange> ports(JsonNode port, Target target) {
        if (port.isMissingNode()) {
            return target.ports();
        }
        if (!target.hasOnePort() || !port.canConvertToInt()) {
            throw new IllegalArgumentException(port + " (expected: 1 to 65535, and a target with a single port)");
        }
        return List.of(Target.ports(port.asInt(), port.asInt()));
    }

    private static List<String> addresses(String service, List<String> names, Target target) {
        if (target.hasManyAddresses() && !names.isEmpty()) {
            throw new IllegalArgumentException("clients reach " + target.address()
                    + " under its own addresses, and expose cannot map those to others: remove the name."
                    + " If two sites have the same addresses, " + SharedAddresses.FOR_TWO_SITES);
        }
        List<String> addresses = names.isEmpty() ? List.of(usualAddress(service, target)) : names;
        addresses.forEach(Target::checkAddress);
        return addresses.stream().distinct().toList();
    }

    static Target standIn(boolean ssh) {
        return Target.parse(ssh ? Integer.toString(SshNames.PORT) : APPLICATION_PORT);
    }

    static String usualAddress(String service, Target target) {
        return target.hasManyAddresses() ? target.address() : service.toLowerCase(Locale.ROOT) + ".ziti";
    }

    /** The given keys, of which each list begins with the entries that it has in the stored short form. */
    static ObjectNode withEntriesOf(ObjectNode stored, ObjectNode given) {
        ObjectNode all = given.deepCopy();
        given.properties().stream()
                .filter(field -> field.getValue().isArray() && stored.has(field.getKey()))
                .forEach(field -> {
                    JsonNode before = stored.path(field.getKey());
                    ArrayNode list = all.putArray(field.getKey());
                    Stream.concat(
                                    before.isArray() ? before.valueStream() : Stream.of(before),
                                    field.getValue().valueStream())
                            .distinct()
                            .forEach(list::add);
                });
        return all;
    }

    /** Whether tunnelers connect to {@link #target}. */
    boolean hasTarget() {
        return fields.has("to");
    }

    /** Whether an application hosts it with an SDK. Without a host config, no tunneler does, whatever its roles. */
    boolean isOfApplication() {
        return !hasTarget() && ssh.isEmpty();
    }

    List<String> list(String key) {
        return texts(
                fields.has(key)
                        ? fields.path(key)
                        : Objects.requireNonNull(SHAPE.member(key).fallback(), key));
    }

    static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>(list.size());
        list.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    List<Entry> parts() {
        List<String> self = List.of("@" + service);
        List<String> configs = new ArrayList<>(List.of("@" + service + INTERCEPT));
        if (!isOfApplication()) {
            configs.add("@" + service + (ssh.isPresent() ? SSH : HOST));
        }
        List<String> except = list("except");
        if (!except.isEmpty()) {
            configs.add("@" + service + EXCEPT);
        }
        boolean verified = fields.path("verified").booleanValue();
        if (verified) {
            configs.add("@" + service + VERIFIED);
        }
        web.ifPresent(_ -> configs.add("@" + service + WEB));
        configs.addAll(list("configs"));
        ObjectNode intercept = Json.object();
        intercept.set("protocols", Shapes.texts(target.protocols()));
        intercept.set("addresses", Shapes.texts(addresses));
        intercept.set("portRanges", Target.json(ports));
        if (ssh.filter(SshExposure::perMachine).isPresent()) {
            intercept.putObject("dialOptions").put("identity", "$dst_hostname");
        }

        List<Entry> parts = new ArrayList<>(PARTS);
        parts.add(config(INTERCEPT, "intercept.v1", intercept));
        // Without a host.v1, no tunneler that is unaware of SSH hosts the service.
        ssh.ifPresent(login -> parts.add(config(SSH, SshNames.CONFIG_TYPE, login.config())));
        if (hasTarget()) {
            parts.add(config(HOST, "host.v1", hostConfig()));
        }
        if (!except.isEmpty()) {
            parts.add(config(EXCEPT, ExceptedTargets.CONFIG_TYPE, ExceptedTargets.config(except)));
        }
        if (verified) {
            parts.add(config(VERIFIED, Verification.CONFIG_TYPE, Json.object()));
        }
        web.ifPresent(data -> parts.add(config(WEB, WebApps.CONFIG_TYPE, data)));
        ObjectNode values = lists(Map.of("configs", configs, "roleAttributes", list("roleAttributes")));
        if (fields.path("verified").isBoolean() && !verified) {
            values.withObjectProperty("tags").put(AutoVerification.TAG, AutoVerification.OFF);
        }
        if (!fields.path("direct").asBoolean(true)) {
            values.withObjectProperty("tags").put(DirectRule.TAG, "false");
        }
        parts.add(
                part(Sections.SERVICES, "", values, Map.of("configs", "configs", "roleAttributes", "roleAttributes")));
        parts.add(part(
                Sections.SERVICE_POLICIES,
                BIND,
                lists(Map.of("identityRoles", list("on"), "serviceRoles", self)).put("type", "Bind"),
                Map.of("identityRoles", "on")));
        parts.add(part(
                Sections.SERVICE_POLICIES,
                DIAL,
                lists(Map.of(
                                "identityRoles",
                                list("allow"),
                                "serviceRoles",
                                self,
                                "postureCheckRoles",
                                list("posture")))
                        .put("type", "Dial"),
                Map.of("identityRoles", "allow", "postureCheckRoles", "posture")));
        List<String> via = list("via");
        if (!via.isEmpty()) {
            List<String> users = new ArrayList<>(list("on"));
            users.addAll(list("allow"));
            Map<String, String> sources = Map.of("edgeRouterRoles", "via");
            parts.add(part(
                    Sections.ROUTER_POLICIES,
                    ROUTERS,
                    lists(Map.of(
                            "identityRoles",
                            users.contains(RoleExpression.ALL) ? List.of(RoleExpression.ALL) : users,
                            "edgeRouterRoles",
                            via)),
                    sources));
            parts.add(part(
                    Sections.SERVICE_ROUTER_POLICIES,
                    ROUTERS,
                    lists(Map.of("serviceRoles", self, "edgeRouterRoles", via)),
                    sources));
        }
        if (!list("requesters").isEmpty() || !list("approvers").isEmpty() || fields.has("maxDuration")) {
            ObjectNode requests = lists(Map.of(
                    "serviceRoles", self, "requesterRoles", list("requesters"), "approverRoles", list("approvers")));
            if (fields.has("maxDuration")) {
                requests.set("maxDuration", fields.get("maxDuration"));
            }
            parts.add(part(
                    Sections.REQUEST_POLICIES,
                    REQUESTS,
                    requests,
                    Map.of(
                            "requesterRoles",
                            "requesters",
                            "approverRoles",
                            "approvers",
                            "maxDuration",
                            "maxDuration")));
        }
        return parts;
    }

    /** Hosts add their own check unless the config has a list of them. */
    private ObjectNode hostConfig() {
        ObjectNode config = target.hostConfig();
        if (!fields.path("healthCheck").asBoolean(true)) {
            config.putArray("portChecks");
        }
        return config;
    }

    private Entry config(String suffix, String type, ObjectNode data) {
        return part(
                Sections.CONFIGS, suffix, Json.object().put("configType", type).set("data", data), Map.of());
    }

    private Entry part(String section, String suffix, ObjectNode values, Map<String, String> sources) {
        return new Entry(section, service + suffix, values, place(service), false, service, sources);
    }

    private static ObjectNode lists(Map<String, List<String>> lists) {
        ObjectNode out = Json.object();
        lists.forEach((key, texts) -> out.set(key, Shapes.texts(texts)));
        return out;
    }
}
