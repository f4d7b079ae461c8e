package io.zitipekko.actors.controller.event.output;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.event.AlertEvent;
import io.zitipekko.actors.controller.event.ClusterEvent;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.event.EntityCountEvent;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.FollowerCopy;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.AccessRequestEvent;
import io.zitipekko.actors.controller.event.access.ApiSessionEvent;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.access.ConnectEvent;
import io.zitipekko.actors.controller.event.access.DeviceEvent;
import io.zitipekko.actors.controller.event.access.GrantEvent;
import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.access.SessionEvent;
import io.zitipekko.actors.controller.event.access.TokenSessionEvent;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.LinkEvent;
import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.actors.controller.event.fabric.OutageEvent;
import io.zitipekko.actors.controller.event.fabric.RouterEvent;
import io.zitipekko.actors.controller.event.fabric.ServiceEvent;
import io.zitipekko.actors.controller.event.fabric.TerminatorEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Outage;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.type.people.ReportedHost;
import io.zitipekko.actors.token.ServiceSessionTokens;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts events to JSON in OpenZiti's format (protocol/06 section 8.2). Our own events follow the same style.
 * Thread-safe.
 *
 * @param nodeId id of this controller, the source of the events
 */
record EventJson(String nodeId) {
    /** The lines of an event, without line ends. Most events have one line; a router's report has many. */
    List<byte[]> lines(Event event, EventSubscription wanted) {
        String namespace = wanted.writtenAs();
        if (event instanceof MetricsEvent metrics) {
            return MetricsJson.metrics(metrics, wanted, () -> begin(namespace, event.at())).stream()
                    .map(EventJson::bytes)
                    .toList();
        }
        if (event instanceof UsageEvent usage) {
            return MetricsJson.usage(usage, wanted, () -> begin(namespace, event.at())).stream()
                    .map(EventJson::bytes)
                    .toList();
        }
        return List.of(line(FollowerCopy.unwrap(event), namespace));
    }

    /** The event as one line, without line end. */
    byte[] line(Event event, String namespace) {
        ObjectNode json = begin(namespace, event.at());
        if (event instanceof EntityChangeEvent change) {
            entityChange(json, change);
        } else if (event instanceof ClusterEvent change) {
            cluster(json, change);
        } else if (event instanceof EntityCountEvent count) {
            new TreeMap<>(count.counts()).forEach(json.putObject("counts")::put);
        } else {
            json.put("event_type", event.eventType());
            details(json, event);
        }
        return bytes(json);
    }

    /** A line that reports the number of missing lines. */
    byte[] dropped(long count, Instant now) {
        return bytes(begin("events.dropped", now).put("count", count));
    }

    private ObjectNode begin(String namespace, Instant at) {
        return JSON.createObjectNode()
                .put("namespace", namespace)
                .put("event_src_id", nodeId)
                .put("timestamp", at.toString());
    }

    private static byte[] bytes(ObjectNode json) {
        try {
            return JSON.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a JSON tree can always be serialized", e);
        }
    }

    private static void webRequest(ObjectNode json, WebRequest request) {
        Optional<Service> service = Optional.ofNullable(request.service());
        Optional<WebRequest.Caller> caller = Optional.ofNullable(request.caller());
        Optional<Person> person = caller.map(WebRequest.Caller::person);
        WebRequest.Cause cause = request.cause();
        json.put("app", request.app())
                .put("service_id", service.map(one -> one.id().value()).orElse(""))
                .put("service_name", service.map(Service::name).orElse(""))
                .put("person_id", person.map(one -> one.id().value()).orElse(""))
                .put("person_name", person.map(Person::name).orElse(""))
                .put("identity_id", caller.map(one -> one.device().value()).orElse(""))
                .put("identity_name", caller.map(WebRequest.Caller::deviceName).orElse(""))
                .put("remote_address", request.remoteAddress())
                .put("method", request.method())
                .put("path", request.path())
                .put("status", request.status())
                .put("request_bytes", request.requestBytes())
                .put("response_bytes", request.responseBytes())
                .put("duration_ms", request.duration().toNanos() / 1_000 / 1e3)
                .put("cause", cause == null ? "" : cause.label())
                .put("reason", request.reason());
    }

    private static void grant(ObjectNode json, GrantEvent event) {
        Grant grant = event.grant();
        String holder = grant.personId() == null ? "identity" : "person";
        json.put("grant_id", grant.id().value())
                .put(holder + "_id", grant.holder().value())
                .put(holder + "_name", event.holderName())
                .put("service_id", grant.serviceId().value())
                .put("service_name", event.serviceName())
                .put("expires_at", grant.expiresAt().toString())
                .put("reason", grant.reason())
                .put("granted_by", grant.grantedBy())
                .put("request_id", Objects.toString(grant.requestId(), ""))
                .put("author", event.author().name());
    }

    private static void outage(ObjectNode json, Outage outage) {
        json.put("kind", outage.kind().name().toLowerCase(Locale.ROOT))
                .put("id", outage.subject())
                .put("name", outage.name())
                .put("reason", outage.reason())
                .put("since", outage.meta().createdAt().toString())
                .put("service_count", outage.serviceCount());
        outage.services().forEach(json.putArray("services")::add);
    }

    private static void request(ObjectNode json, AccessRequestEvent event) {
        AccessRequest request = event.request();
        json.put("request_id", request.id().value())
                .put("person_id", Objects.toString(request.personId(), ""))
                .put("person_name", event.personName())
                .put("identity_id", Objects.toString(request.identityId(), ""))
                .put("identity_name", event.identityName())
                .put("service_id", request.serviceId().value())
                .put("service_name", event.serviceName())
                .put("duration_seconds", request.durationSeconds())
                .put("reason", request.reason());
        AccessRequest.Decision decision = request.decision();
        if (decision != null) {
            json.put("decider_person_id", Objects.toString(decision.personId(), ""))
                    .put("decider_person_name", decision.personName())
                    .put("decider_identity_id", Objects.toString(decision.identityId(), ""))
                    .put("decider_identity_name", decision.identityName())
                    .put("comment", decision.comment());
        }
    }

    private static void details(ObjectNode json, Event event) {
        if (event instanceof AccessRefused refused) {
            json.put("subject", refused.subject())
                    .put("remote_address", refused.from())
                    .put("object", refused.object())
                    .put("reason", refused.reason());
        } else if (event instanceof WebRequest request) {
            webRequest(json, request);
        } else if (event instanceof AuthenticationEvent login) {
            json.put("type", login.method().wireName())
                    .put("authenticator_id", text(login.authenticatorId()))
                    .put("identity_id", text(login.identityId()))
                    .put("auth_policy_id", text(login.authPolicyId()))
                    .put("remote_address", login.remoteAddress())
                    .put("success", login.success())
                    .put("reason", login.reason())
                    .put("improper_client_cert_chain", login.improperChain());
            if (login.personId() != null) {
                json.put("person_id", login.personId().value());
            }
        } else if (event instanceof ApiSessionEvent session) {
            json.put("id", session.session().id().value())
                    .put("type", "legacy")
                    .put("identity_id", session.session().identityId().value())
                    .put("ip_address", session.session().ipAddress());
        } else if (event instanceof TokenSessionEvent session) {
            json.put("id", session.sessionId().value())
                    .put("type", "jwt")
                    .put("identity_id", session.identityId().value())
                    .put("ip_address", session.remoteAddress())
                    .put("cert_generated", session.certified());
        } else if (event instanceof SessionEvent session) {
            json.put(
                            "session_type",
                            ServiceSessionTokens.wireName(session.session().type()))
                    .put("provider", session.stored() ? "legacy" : "jwt")
                    .put("id", session.session().id().value())
                    .put("api_session_id", session.session().apiSessionId().value())
                    .put("identity_id", session.session().identityId().value())
                    .put("service_id", session.session().serviceId().value());
        } else if (event instanceof CircuitEvent circuit) {
            circuit(json, circuit);
        } else if (event instanceof LinkEvent link) {
            link(json, link);
        } else if (event instanceof RouterEvent router) {
            json.put("router_id", router.routerId().value())
                    .put("router_online", router.eventType().equals("router-online"));
        } else if (event instanceof TerminatorEvent terminator) {
            terminator(json, terminator.terminator());
        } else if (event instanceof ServiceEvent dials) {
            json.put("version", 2)
                    .put("service_id", dials.serviceId())
                    .put("terminator_id", dials.terminatorId())
                    .put("count", dials.count())
                    .put("interval_start_utc", dials.intervalStart().getEpochSecond())
                    .put("interval_length", dials.interval().toSeconds());
        } else if (event instanceof DeviceEvent change) {
            json.put("identity_id", change.device().id().value())
                    .put("identity_name", change.device().name())
                    .put("person_id", change.person().id().value())
                    .put("person_name", change.person().name())
                    .put("provider_id", Objects.toString(change.person().providerId(), ""))
                    .put("remote_address", change.remoteAddress())
                    .put("host", change.host())
                    .put("system", ReportedHost.of(change.device()).system())
                    .put("login_ends_at", Objects.toString(change.loginEnd(), ""));
        } else if (event instanceof GrantEvent change) {
            grant(json, change);
        } else if (event instanceof AccessRequestEvent change) {
            request(json, change);
        } else if (event instanceof OutageEvent change) {
            outage(json, change.outage());
        } else if (event instanceof SdkEvent sdk) {
            json.put("identity_id", sdk.identityId().value());
        } else if (event instanceof ConnectEvent connect) {
            json.put("src_type", "identity")
                    .put("dst_type", "router")
                    .put("src_id", connect.identityId().value())
                    .put("src_addr", connect.srcAddress())
                    .put("dst_id", connect.routerId().value())
                    .put("dst_addr", connect.dstAddress());
        } else if (event instanceof AlertEvent alert) {
            json.put("alert_source_type", alert.sourceType())
                    .put("alert_source_id", alert.sourceId())
                    .put("severity", alert.severity())
                    .put("message", alert.message());
            alert.details().forEach(json.putArray("details")::add);
            alert.relatedEntities().forEach(json.putObject("related_entities")::put);
        }
    }

    private static void circuit(ObjectNode json, CircuitEvent circuit) {
        String service = circuit.serviceId();
        int at = service.indexOf('@');
        json.put("version", 2)
                .put("circuit_id", circuit.circuitId())
                .put("client_id", circuit.clientId())
                .put("service_id", at < 0 ? service : service.substring(at + 1))
                .put("terminator_id", text(circuit.terminatorId()))
                .put("instance_id", at < 0 ? "" : service.substring(0, at))
                .put("link_count", circuit.links().size());
        ObjectNode path = json.putObject("path");
        ArrayNode nodes = path.putArray("nodes");
        circuit.nodes().forEach(node -> nodes.add(node.value()));
        ArrayNode links = path.putArray("links");
        circuit.links().forEach(link -> links.add(link.value()));
        CircuitEvent.Route route = circuit.route();
        path.put("ingress_id", route == null ? "" : route.ingressId())
                .put("egress_id", route == null ? "" : route.egressId());
        if (route != null) {
            putKnown(path, "initiator_local_addr", route.sockets().initiatorLocal());
            putKnown(path, "initiator_remote_addr", route.sockets().initiatorRemote());
            putKnown(path, "terminator_local_addr", route.sockets().terminatorLocal());
            putKnown(path, "terminator_remote_addr", route.sockets().terminatorRemote());
            if (route.cost() != null) {
                json.put("path_cost", route.cost());
            }
            if (route.duration() != null) {
                json.put("duration", route.duration().toNanos());
            }
        }
        if (circuit.creationTime() != null) {
            json.put("creation_timespan", circuit.creationTime().toNanos());
        }
        if (circuit.failureCause() != null) {
            json.put("failure_cause", circuit.failureCause());
        }
        circuit.tags().forEach(json.putObject("tags")::put);
    }

    private static void putKnown(ObjectNode json, String name, String value) {
        if (!value.isEmpty()) {
            json.put(name, value);
        }
    }

    private static void link(ObjectNode json, LinkEvent event) {
        json.put("link_id", event.link().id().value())
                .put("src_router_id", event.link().source().value())
                .put("dst_router_id", event.link().dest().value())
                .put("protocol", event.link().protocol())
                .put("dial_address", event.link().dialAddress())
                .put("cost", event.link().cost())
                .put("reason", event.reason());
        ArrayNode connections = json.putArray("connections");
        event.link()
                .connections()
                .forEach(connection -> connections
                        .addObject()
                        .put("id", connection.type())
                        .put("local_addr", connection.source())
                        .put("remote_addr", connection.dest()));
    }

    private static void terminator(ObjectNode json, Terminator terminator) {
        json.put("service_id", terminator.serviceId().value())
                .put("terminator_id", terminator.id().value())
                .put("router_id", terminator.routerId().value())
                .put("host_id", text(terminator.hostId()))
                .put("instance_id", terminator.instanceId())
                .put("precedence", EntityStates.text(terminator.precedence()))
                .put("static_cost", terminator.cost());
    }

    private static void cluster(ObjectNode json, ClusterEvent change) {
        json.put("eventType", change.eventType());
        if (change.index() > 0) {
            json.put("index", change.index());
        }
        if (!change.peers().isEmpty()) {
            ArrayNode peers = json.putArray("peers");
            for (ClusterEvent.Peer peer : change.peers()) {
                ObjectNode one = peers.addObject().put("id", peer.id());
                if (!peer.address().isEmpty()) {
                    one.put("addr", peer.address()).put("version", peer.version());
                }
                one.set("apiAddresses", JSON.valueToTree(peer.apiAddresses()));
                one.put("isPreferredLeader", peer.preferredLeader());
            }
        }
        change.leader().ifPresent(leader -> json.put("leaderId", leader));
    }

    private static void entityChange(ObjectNode json, EntityChangeEvent change) {
        json.put("eventId", Long.toString(change.modelIndex())).put("eventType", change.eventType());
        ObjectNode metadata = json.putObject("metadata");
        Proposal.Author author = change.author();
        metadata.putObject("author")
                .put("type", author.type())
                .put("id", author.id())
                .put("name", author.name());
        metadata.put("raft_index", change.modelIndex())
                .put("version", change.origin().version());
        Proposal.Source source = author.source();
        if (source != null) {
            metadata.putObject("source")
                    .put("type", source.type())
                    .put("auth", source.auth())
                    .put("localAddr", source.localAddress())
                    .put("remoteAddr", source.remoteAddress())
                    .put("method", source.method());
        }
        if (change.entityType().isEmpty()) {
            return;
        }
        json.put("entityType", EventSubscription.entityType(change.entityType()))
                .put("entityId", change.entityId());
        JsonNode before = state(change.before(), change.at());
        JsonNode after = state(change.after(), change.at());
        if (before != null) {
            json.set("initialState", before);
        }
        if (after != null) {
            json.set("finalState", after);
        }
        if (before != null && after != null) {
            ArrayNode fields = json.putArray("changedFields");
            changed(before, after).forEach(fields::add);
        }
    }

    private static Set<String> changed(JsonNode before, JsonNode after) {
        Set<String> names = new TreeSet<>();
        before.fieldNames().forEachRemaining(names::add);
        after.fieldNames().forEachRemaining(names::add);
        names.removeIf(name -> before.path(name).equals(after.path(name)));
        return names;
    }

    private static @Nullable JsonNode state(@Nullable Entity entity, Instant at) {
        return entity == null ? null : EntityStates.json(entity, at);
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value.toString();
    }
}
