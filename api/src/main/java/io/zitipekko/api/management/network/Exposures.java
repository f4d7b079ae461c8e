package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.DirectRule;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.DayDuration;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The services of one state that were made from a short form. Only their entities are stored, so the short form is derived from these. */
final class Exposures {
    private final Sections sections;
    private final EntityForms forms;
    private final Entities entities;
    private final Map<String, List<Stored<?>>> parts = new TreeMap<>();

    Exposures(Sections sections, EntityForms forms, Entities entities) {
        this.sections = sections;
        this.forms = forms;
        this.entities = entities;
        Stored.all(sections, entities).forEach(stored -> {
            String service = ExposedParts.serviceOf(stored.entity());
            if (service != null) {
                parts.computeIfAbsent(service, _ -> new ArrayList<>(Exposure.PARTS))
                        .add(stored);
            }
        });
    }

    Set<String> services() {
        return parts.keySet();
    }

    List<Stored<?>> partsOf(String service) {
        return parts.getOrDefault(service, List.of());
    }

    /** Changes with each of its entities. Empty if there is no such service in short form. */
    String version(String service) {
        String stamps = partsOf(service).stream()
                .map(part ->
                        part.entity().id().value() + " " + part.entity().meta().updatedAt())
                .sorted()
                .collect(Collectors.joining(" "));
        // A cascade changes a policy's roles, but not its time.
        return stamps.isEmpty()
                ? ""
                : UUID.nameUUIDFromBytes((stamps + derived(service)).getBytes(StandardCharsets.UTF_8))
                        .toString();
    }

    /** @throws ApiError 409 if it has another one */
    void requireVersion(String service, String version) {
        if (!version(service).equals(version)) {
            throw ApiError.of("CONFLICT", 409, "The service has changed, so no change was made")
                    .because(
                            "UNHANDLED",
                            "service '" + PlainText.of(service)
                                    + (version.isEmpty()
                                            ? "' exists already"
                                            : "' was changed meanwhile: read it again"));
        }
    }

    /** The short form that gives exactly the stored entities. Empty if there is none, because someone has changed them in another way. */
    Optional<ObjectNode> shortForm(String service) {
        return shortForm(service, exposure -> exposure);
    }

    /** The short form for a file that the API returns. Each list is one, even of a single entry, because generated clients need one type. */
    Optional<ObjectNode> exported(String service) {
        return shortForm(service).map(form -> {
            ObjectNode out = Json.object();
            form.properties()
                    .forEach(field -> out.set(
                            field.getKey(),
                            field.getValue().isTextual()
                                            && Exposure.SHAPE
                                                    .member(field.getKey())
                                                    .allows("array")
                                    ? Json.array().add(field.getValue())
                                    : field.getValue()));
            return out;
        });
    }

    /** The short form that a command may change. An SSH service keeps its machines' addresses when all but one are deleted. */
    Optional<ObjectNode> toMerge(String service) {
        return shortForm(service)
                .or(() -> shortForm(
                        service,
                        exposure -> exposure.ssh()
                                .map(ssh -> Exposure.ofSsh(
                                        service, exposure.fields(), new SshExposure(ssh.user(), ssh.names(), true)))
                                .orElse(exposure)));
    }

    private Optional<ObjectNode> shortForm(String service, UnaryOperator<Exposure> asStored) {
        Findings none = new Findings(false);
        References references = new References(sections, () -> entities, none, (_, _) -> false);
        return derived(service)
                .filter(fields -> Exposure.read(service, fields, none)
                        .map(asStored)
                        .map(Exposure::parts)
                        .filter(wanted -> wanted.size() == partsOf(service).size()
                                && wanted.stream()
                                        .allMatch(part -> isStored(sections.get(part.section()), part, references)))
                        .isPresent());
    }

    private <E extends Entity> boolean isStored(Section<E> section, Entry part, References references) {
        return section.find(entities, part.name())
                .filter(stored -> forms.body(part, stored, null, references)
                        .filter(body -> forms.leavesAsIs(section, body, stored, entities))
                        .isPresent())
                .isPresent();
    }

    private Optional<ObjectNode> derived(String name) {
        Service service = entities.find(Services.TYPE, Services.BY_NAME, name).orElse(null);
        Optional<SshService> ssh = ownConfig(name, Exposure.SSH).flatMap(_ -> SshService.named(entities, name));
        Optional<ConfigId> hosting = ownConfig(name, ssh.isPresent() ? Exposure.SSH : Exposure.HOST);
        Optional<JsonNode> host = hosting.filter(_ -> ssh.isEmpty())
                .flatMap(id -> entities.get(Configs.TYPE, id))
                .map(Config::data);
        Config intercept = entities.find(Configs.TYPE, Configs.BY_NAME, name + Exposure.INTERCEPT)
                .orElse(null);
        ServicePolicy bind = entities.find(ServicePolicies.TYPE, ServicePolicies.BY_NAME, name + Exposure.BIND)
                .orElse(null);
        ServicePolicy dial = entities.find(ServicePolicies.TYPE, ServicePolicies.BY_NAME, name + Exposure.DIAL)
                .orElse(null);
        if (service == null || intercept == null || bind == null || dial == null) {
            return Optional.empty();
        }
        Target target;
        try {
            target = host.map(Target::of).orElseGet(() -> Exposure.standIn(ssh.isPresent()));
        } catch (IllegalArgumentException changedByHand) {
            return Optional.empty();
        }
        ObjectNode out = Json.object();
        out.set("on", brief(names(Sections.IDENTITIES, bind.identityRoles())));
        ssh.ifPresent(login -> out.put("ssh", login.user()));
        host.ifPresent(_ -> out.put("to", target.toString()));
        Optional<ConfigId> except = ownConfig(name, Exposure.EXCEPT);
        except.ifPresent(_ -> set(out, "except", ServiceTargets.excepted(entities, service)));
        set(out, "allow", names(Sections.IDENTITIES, dial.identityRoles()));
        entities.find(RequestPolicies.TYPE, RequestPolicies.BY_NAME, name + Exposure.REQUESTS)
                .filter(policy -> name.equals(ExposedParts.serviceOf(policy)))
                .ifPresent(policy -> addRequests(out, policy));
        List<String> addresses = intercept
                .data()
                .path("addresses")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        set(
                out,
                "name",
                ssh.map(SshService::names)
                        .orElse(
                                addresses.equals(List.of(Exposure.usualAddress(name, target)))
                                        ? List.of()
                                        : addresses));
        int port = intercept.data().path("portRanges").path(0).path("low").asInt();
        if (target.hasOnePort() && port != target.ports().getFirst().low()) {
            out.put("port", port);
        }
        set(
                out,
                "via",
                entities.find(EdgeRouterPolicies.TYPE, EdgeRouterPolicies.BY_NAME, name + Exposure.ROUTERS)
                        .map(policy -> names(Sections.ROUTERS, policy.edgeRouterRoles()))
                        .orElse(List.of()));
        set(out, "posture", names(Sections.POSTURE_CHECKS, dial.postureCheckRoles()));
        set(out, "roleAttributes", List.copyOf(service.roleAttributes()));
        Optional<ConfigId> web = ownConfig(name, Exposure.WEB);
        web.flatMap(_ -> WebApps.of(entities, service)).ifPresent(app -> WebExposure.describe(app, out));
        Optional<ConfigId> verified = ownConfig(name, Exposure.VERIFIED);
        if (verified.isPresent() || AutoVerification.isOff(service)) {
            out.put("verified", verified.isPresent());
        }
        if (host.filter(data -> data.has("portChecks")).isPresent()) {
            out.put("healthCheck", false);
        }
        if (DirectRule.isOff(service)) {
            out.put("direct", false);
        }
        set(
                out,
                "configs",
                service.configs().stream()
                        .filter(id -> !hosting.equals(Optional.of(id))
                                && !id.equals(intercept.id())
                                && !verified.equals(Optional.of(id))
                                && !web.equals(Optional.of(id))
                                && !except.equals(Optional.of(id)))
                        .map(id -> References.written(
                                sections.get(Sections.CONFIGS).nameOf(entities, id.value())))
                        .toList());
        return Optional.of(out);
    }

    private Optional<ConfigId> ownConfig(String service, String suffix) {
        return entities.find(Configs.TYPE, Configs.BY_NAME, service + suffix)
                .filter(config -> service.equals(ExposedParts.serviceOf(config)))
                .map(Config::id);
    }

    private void addRequests(ObjectNode out, RequestPolicy policy) {
        set(out, "requesters", names(Sections.IDENTITIES, policy.requesterRoles()));
        set(out, "approvers", names(Sections.IDENTITIES, policy.approverRoles()));
        TextNode longest = TextNode.valueOf(DayDuration.text(Duration.ofSeconds(policy.maxDurationSeconds())));
        // Without any of the three keys, the short form would have no such policy.
        if (!longest.equals(Exposure.SHAPE.member("maxDuration").fallback())
                || (policy.requesterRoles().isEmpty() && policy.approverRoles().isEmpty())) {
            out.set("maxDuration", longest);
        }
    }

    private List<String> names(String section, List<String> roles) {
        return roles.stream()
                .map(role -> sections.get(section).written(entities, role))
                .sorted()
                .toList();
    }

    private static void set(ObjectNode out, String key, List<String> values) {
        if (!Shapes.texts(values).equals(Exposure.SHAPE.member(key).fallback())) {
            out.set(key, brief(values));
        }
    }

    private static JsonNode brief(List<String> values) {
        return values.size() == 1 ? TextNode.valueOf(values.getFirst()) : Shapes.texts(values);
    }
}
