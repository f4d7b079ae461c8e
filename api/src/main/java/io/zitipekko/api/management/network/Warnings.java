package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.type.people.Suggestions;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.text.SimilarNames;
import io.zitipekko.transport.tls.TlsPorts;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a valid file probably does not mean. */
final class Warnings {
    private static final int FTP = 21;

    private final Sections sections;
    private final Entities entities;
    private final FabricDirectory fabric;
    private final Findings findings;
    private final Map<String, Boolean> idleDevices = new HashMap<>();
    private final Map<String, String> similarGroups = new HashMap<>();

    /** @param entities the state after the plan */
    Warnings(Sections sections, Entities entities, FabricDirectory fabric, Findings findings) {
        this.fabric = fabric;
        this.sections = sections;
        this.entities = entities;
        this.findings = findings;
    }

    void check(NetworkFile file, List<Exposure> exposed) {
        for (Section<?> section : sections.all()) {
            section.shape().properties().forEach((key, member) -> {
                String selected = member.note("x-roles");
                if (selected != null) {
                    file.entries(section.key()).forEach(entry -> checkRoles(entry, key, sections.get(selected)));
                }
            });
        }
        file.entries(Sections.IDENTITIES).forEach(this::checkDisabled);
        file.entries(Sections.SERVICE_POLICIES).stream()
                .filter(entry -> entry.exposed() == null
                        || entities.find(Services.TYPE, Services.BY_NAME, entry.exposed())
                                .flatMap(service -> ServiceTargets.hostConfig(entities, service, Optional.empty()))
                                .isPresent())
                .forEach(this::checkHosts);
        checkPostureOfExport(file);
        checkFtp(exposed);
        new SharedAddresses(exposed).check(entities, findings);
        boolean restricted = entities.all(EdgeRouterPolicies.TYPE).stream()
                .anyMatch(policy ->
                        !policy.meta().system() && !policy.edgeRouterRoles().contains(RoleExpression.ALL));
        for (Exposure exposure : exposed) {
            Place at = Exposure.place(exposure.service());
            boolean askable = !exposure.list("requesters").isEmpty();
            if (askable && exposure.list("approvers").isEmpty()) {
                findings.warning(
                        at.key("approvers"), Reason.predicate("is empty, so only administrators can approve requests"));
            }
            if (!askable && !exposure.list("approvers").isEmpty()) {
                findings.warning(
                        at.key("requesters"),
                        Reason.predicate("is empty, so nobody may ask for '" + exposure.service() + "'"));
            }
            if (exposure.list("allow").isEmpty() && !askable) {
                findings.warning(at.key("allow"), Reason.Code.NOBODY_ALLOWED.with(exposure.service()));
            }
            if (exposure.target().hasManyAddresses()
                    && exposure.target().address().endsWith("/0")
                    && exposure.list("except").isEmpty()) {
                findings.warning(
                        at.key("except"),
                        Reason.predicate(
                                "is not set, so clients also reach the host's private networks: cut them out, such as "
                                        + (exposure.target().address().contains(":")
                                                ? "fc00::/7"
                                                : "10.0.0.0/8 and 192.168.0.0/16")));
            }
            if (exposure.list("on").isEmpty()) {
                findings.warning(
                        at.key("on"),
                        Reason.predicate("is empty, so it allows nobody to host '" + exposure.service() + "'"));
            }
            if (exposure.list("name").isEmpty()
                    && exposure.web().isEmpty()
                    && !exposure.target().hasManyAddresses()
                    && exposure.target().protocols().contains("tcp")
                    && Stream.concat(exposure.ports().stream(), exposure.target().ports().stream())
                            .anyMatch(ports -> ports.low() == ports.high() && TlsPorts.isHttps(ports.low()))) {
                findings.warning(
                        at.key("name"),
                        Reason.predicate("is not set, so HTTPS clients need "
                                + exposure.addresses().getFirst()
                                + " in the server's certificate: set it to a name that the certificate has"));
            }
            if (exposure.web()
                            .filter(data -> data.path("target").asText().startsWith("http:"))
                            .isPresent()
                    && TlsPorts.isHttps(exposure.target().ports().getFirst().low())) {
                findings.warning(
                        at.key("to"),
                        Reason.predicate(
                                "has a port of HTTPS, but gets plain HTTP: if the web app speaks HTTPS, write https://"
                                        + exposure.target()));
            }
            if (restricted && !exposure.fields().has("via")) {
                findings.warning(
                        at.key("via"),
                        Reason.predicate(
                                "is not set, so clients and hosts may use every router, although other policies of this network choose among them"));
            }
        }
    }

    private void checkRoles(Entry entry, String key, Section<?> selected) {
        for (JsonNode value : entry.fields().path(key)) {
            String role = value.asText();
            if (role.startsWith(ReservedAttributes.GROUP) && selected.key().equals(Sections.IDENTITIES)) {
                checkGroup(role, entry.placeOf(key));
            }
            if (role.startsWith("#")
                    && !role.equals(RoleExpression.ALL)
                    && !selected.hasAttribute(entities, role.substring(1))
                    && !(selected.key().equals(Sections.IDENTITIES)
                            && Subject.withRole(entities, role).findAny().isPresent())) {
                findings.warning(
                        entry.placeOf(key),
                        "'" + role + "' selects nothing: no " + selected.noun() + " has the role attribute '"
                                + role.substring(1) + "' yet"
                                + findings.didYouMean(() -> SimilarNames.of(role, selected.roles(entities))));
            }
        }
    }

    /** A login would work, and no transfer. */
    private void checkFtp(List<Exposure> exposed) {
        Set<String> withRanges = exposed.stream()
                .filter(each -> !each.target().hasOnePort())
                .flatMap(each -> each.addresses().stream())
                .collect(Collectors.toSet());
        exposed.stream()
                .filter(each -> each.target().ports().equals(List.of(new PortRange(FTP, FTP)))
                        && each.target().protocols().contains("tcp")
                        && !withRanges.containsAll(each.addresses()))
                .forEach(each -> findings.warning(
                        Exposure.place(each.service()).key("to"),
                        "FTP sends its data through further ports: add the server's passive ones, as in "
                                + each.target() + ",30000-30099"));
    }

    /** Whether a device hosts is its owner's choice, which shows only once it does. */
    private void checkHosts(Entry entry) {
        entities.find(ServicePolicies.TYPE, ServicePolicies.BY_NAME, entry.name())
                .filter(policy -> policy.type() == PolicyType.BIND)
                .flatMap(policy -> policy.identityRoles().stream()
                        .filter(this::selectsIdleDevices)
                        .findFirst())
                .ifPresent(
                        role -> findings.warning(
                                entry.placeOf("identityRoles"),
                                "'" + sections.get(Sections.IDENTITIES).written(entities, role)
                                        + "' selects a person's device, which hosts nothing until its owner runs 'up --allow-target HOST:PORT'"));
    }

    private boolean selectsIdleDevices(String role) {
        return idleDevices.computeIfAbsent(role, _ -> {
            String name = role.substring(1);
            List<IdentityId> devices = (role.startsWith("@")
                            ? Stream.of(new IdentityId(name))
                            : entities.findAll(Identities.TYPE, Identities.BY_ROLE_ATTRIBUTE, name).stream()
                                    .map(Identity::id))
                    .filter(id -> entities.get(Devices.TYPE, id).isPresent())
                    .toList();
            boolean ofPeople =
                    role.startsWith("#") && ReservedAttributes.isReserved(name) && ReservedAttributes.inUse(entities);
            return (ofPeople || !devices.isEmpty()) && devices.stream().noneMatch(fabric::hostsAnything);
        });
    }

    private void checkGroup(String written, Place at) {
        String key = written.substring(ReservedAttributes.GROUP.length());
        boolean ofIdentities = !ReservedAttributes.inUse(entities)
                && (entities.find(Identities.TYPE, Identities.BY_NAME, written).isPresent()
                        || entities.count(Identities.TYPE, Identities.BY_ROLE_ATTRIBUTE, written) > 0);
        if (!ofIdentities && !GroupNames.hasMembers(entities, key)) {
            findings.warning(
                    at,
                    Reason.Code.EMPTY_GROUP.with(
                            key,
                            similarGroups.computeIfAbsent(
                                    written, _ -> findings.didYouMean(() -> Suggestions.of(entities, written)))));
        }
    }

    private void checkPostureOfExport(NetworkFile file) {
        Collection<Entry> policies = file.entries(Sections.SERVICE_POLICIES);
        if (!policies.isEmpty()
                && !file.entries(Sections.POSTURE_CHECKS).isEmpty()
                && policies.stream()
                        .allMatch(policy -> policy.listed()
                                && policy.fields().path("postureCheckRoles").isEmpty())) {
            findings.warning(
                    Place.FILE.key(Sections.SERVICE_POLICIES),
                    "no policy requires a posture check. 'ziti ops export' drops them from policies: add their postureCheckRoles again");
        }
    }

    private void checkDisabled(Entry entry) {
        boolean enabled = entities.find(Identities.TYPE, Identities.BY_NAME, entry.name())
                .filter(identity -> identity.disabledAt() == null)
                .isPresent();
        if (enabled && entry.fields().path("disabled").asBoolean()) {
            findings.warning(
                    entry.placeOf("disabled"),
                    "identity '" + entry.name() + "' stays enabled: a file cannot disable an identity");
        }
    }
}
