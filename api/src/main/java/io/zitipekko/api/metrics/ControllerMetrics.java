package io.zitipekko.api.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.DirectBytes;
import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.actors.controller.event.fabric.RouterEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.event.output.Webhook;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.fleet.FleetNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.api.dashboard.SharedResult;
import io.zitipekko.api.http.Json;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.transport.metrics.Metric;
import io.zitipekko.transport.metrics.PrometheusText;
import io.zitipekko.transport.metrics.TlsCounts;
import io.zitipekko.transport.overload.Overload;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measurements of a controller and of the routers that report to it. Counts events, and reads all other values at
 * each scrape. Thread-safe.
 */
public final class ControllerMetrics implements AutoCloseable {
    private static final String OTHER = "OTHER";
    private static final Pattern CAUSE = Pattern.compile("[A-Z_]{1,60}");
    /** More causes than there are. The limit keeps the number of series small whatever a cause contains. */
    private static final int MAX_CAUSES = 40;
    /** The links of one router up to which a scrape has their measurements. */
    private static final int MAX_LINKS = 50;

    private final ControllerContext controller;
    private final SharedResult<HealthBody> health;
    private final NodeMeters meters;
    private final Timer dialTime;
    private final ServiceMeters services;
    private final Set<String> causes = ConcurrentHashMap.newKeySet();
    private final Map<String, MetricsEvent> reports = new ConcurrentHashMap<>();
    private final EventBus.Subscription subscription;
    private volatile LongSupplier turnedAway = () -> 0;

    private ControllerMetrics(
            ControllerContext controller,
            Supplier<HealthBody> health,
            Supplier<Duration> certificates,
            Supplier<Duration> authority) {
        this.controller = controller;
        this.health = SharedResult.of(health);
        this.meters = new NodeMeters(controller.settings().nodeId());
        gauges();
        controller.history().status().ifPresent(_ -> history());
        meters.lease(controller.fabric().lease());
        meters.gauge(
                "ziti.certificate.remaining.seconds",
                "Seconds until the first of this controller's certificates expires",
                () -> certificates.get().toSeconds());
        meters.gauge(
                "ziti.authority.remaining.seconds",
                "Seconds until the signing CA expires",
                () -> authority.get().toSeconds());
        MeterRegistry registry = meters.registry();
        this.services = new ServiceMeters(registry);
        this.dialTime = Timer.builder("ziti.dial.time")
                .description("Time to create a circuit")
                .register(registry);
        // A counter that appears with its first event would hide this event from Prometheus' rate().
        dials("SUCCESS");
        for (AuthenticationEvent.Method method : AuthenticationEvent.Method.values()) {
            logins(method, "fail");
            // Only refused one-time passwords have an event, so the other counter would stay 0.
            if (method != AuthenticationEvent.Method.ONE_TIME_PASSWORD) {
                logins(method, "success");
            }
        }
        for (AccessRefused.RequestKind door : AccessRefused.RequestKind.values()) {
            refusals(door);
        }
        this.subscription = controller.events().subscribe(this::on);
    }

    /**
     * Begins to count.
     *
     * @param health what {@code status} would find; only its numbers are used
     * @param certificates time until the first certificate of the controller ends
     * @param authority time until its signing authority ends
     */
    public static ControllerMetrics start(
            ControllerContext controller,
            Supplier<HealthBody> health,
            Supplier<Duration> certificates,
            Supplier<Duration> authority) {
        return new ControllerMetrics(controller, health, certificates, authority);
    }

    private void gauges() {
        meters.gauge(
                        "ziti.routers",
                        "Routers with a control channel to this controller",
                        () -> controller.fabric().routers().size())
                .gauge(
                        "ziti.links",
                        "Links usable by circuits",
                        () -> controller.fabric().links().stream()
                                .filter(LinkStatus::usable)
                                .count())
                .gauge(
                        "ziti.circuits",
                        "Open circuits in the network",
                        () -> controller.fabric().circuits().size())
                .gauge(
                        "ziti.circuits.verified",
                        "Open circuits whose ends verify each other, as the routers report",
                        () -> controller.fabric().circuits().stream()
                                .filter(CircuitStatus::verified)
                                .count())
                .gauge(
                        "ziti.log.index",
                        "Latest model index applied at this controller",
                        () -> controller.model().view().index())
                .gauge(
                        "ziti.log.writable",
                        "1 if this controller can accept writes",
                        () -> controller.model().storeFault().isEmpty() ? 1 : 0)
                .gauge(
                        "ziti.log.leads",
                        "1 if this controller is the Raft leader",
                        () -> controller.cluster().leads() ? 1 : 0)
                .gauge(
                        "ziti.log.has.leader",
                        "1 if this controller knows a Raft leader",
                        () -> controller.cluster().leader().isPresent() ? 1 : 0)
                .gauge(
                        "ziti.log.behind.seconds",
                        "Seconds for which this controller has lagged behind the leader",
                        () -> self().map(member -> member.behind().toMillis() / 1000.0)
                                .orElse(0.0))
                .gauge(
                        "ziti.controllers",
                        "Controllers in the cluster",
                        () -> Math.max(1, controller.cluster().members().size()))
                .gauge(
                        "ziti.controllers.unreachable",
                        "Controllers that this one cannot reach",
                        () -> controller.cluster().members().stream()
                                .filter(member -> !member.connected()
                                        && !member.id()
                                                .equals(controller.cluster().self()))
                                .count());
    }

    private void history() {
        Supplier<History.Status> status = () -> controller.history().status().orElseThrow();
        meters.gauge(
                        "ziti.history.bytes",
                        "Size of the history's file",
                        () -> status.get().bytes())
                .gauge(
                        "ziti.history.writable",
                        "1 if the history is being recorded",
                        () -> status.get().problem().isEmpty() ? 1 : 0);
        FunctionCounter.builder(
                        "ziti.history.lost", controller, _ -> status.get().lost())
                .description("Events that the history has not recorded")
                .register(meters.registry());
    }

    private Optional<ClusterMember> self() {
        return controller.cluster().members().stream()
                .filter(member -> member.id().equals(controller.cluster().self()))
                .findFirst();
    }

    private void on(Event event) {
        if (event instanceof CircuitEvent circuit) {
            if (circuit.eventType().equals("created")) {
                dials("SUCCESS").increment();
                serviceName(circuit.serviceId()).ifPresent(services::dialed);
                if (circuit.creationTime() != null) {
                    dialTime.record(circuit.creationTime());
                }
            } else if (circuit.eventType().equals("failed") && !circuit.triedAgain()) {
                String result = bounded(circuit.failureCause());
                dials(result).increment();
                serviceName(circuit.serviceId()).ifPresent(service -> services.dialFailed(service, result));
            }
        } else if (event instanceof WebRequest request && request.cause() != null && request.service() != null) {
            services.webFailed(request.service().name(), request.cause().label());
        } else if (event instanceof UsageEvent usage) {
            // Other controllers get a UsageCopy, so a sum over the cluster has each byte once.
            usage.circuits().forEach(this::count);
        } else if (event instanceof AuthenticationEvent login) {
            logins(login.method(), login.eventType()).increment();
        } else if (event instanceof AccessRefused refused) {
            refusals(refused.kind()).increment();
        } else if (event instanceof MetricsEvent report) {
            reports.put(report.routerId(), withoutManyLinks(report));
        } else if (event instanceof RouterEvent router && router.eventType().equals("router-offline")) {
            // Scrapes do the same, but there may be none.
            forgetDisconnected();
        }
    }

    /** Only the client's end counts, because the host's has the same bytes again. */
    private void count(UsageEvent.Circuit usage) {
        DirectBytes direct = DirectBytes.ofClient(usage);
        long toHost = usage.bounded("ingress.rx") + direct.toHost();
        long toClient = usage.bounded("ingress.tx") + direct.toClient();
        if (toHost + toClient > 0) {
            serviceName(usage.tags().getOrDefault("serviceId", ""))
                    .ifPresent(service -> services.moved(service, toHost, toClient));
        }
    }

    /** @param addressed the service's id, with the dialed instance before an '@' */
    private Optional<String> serviceName(String addressed) {
        return Optional.of(addressed.substring(addressed.lastIndexOf('@') + 1))
                .filter(EntityId::isPossible)
                .flatMap(id -> controller.model().view().get(Services.TYPE, new ServiceId(id)))
                .map(Service::name);
    }

    /**
     * Leaves out the measurements of links if the router has very many: if each router is linked with each, their number
     * grows with the square of the routers. The router's own {@code /metrics} has them.
     */
    static MetricsEvent withoutManyLinks(MetricsEvent report) {
        long links = report.measurements().stream()
                .filter(ControllerMetrics::isOfLink)
                .map(Metric::entity)
                .distinct()
                .count();
        return links <= MAX_LINKS
                ? report
                : new MetricsEvent(
                        report.at(),
                        report.id(),
                        report.routerId(),
                        report.measurements().stream()
                                .filter(measurement -> !isOfLink(measurement))
                                .toList(),
                        report.repeated());
    }

    private static boolean isOfLink(Metric measurement) {
        return measurement.name().startsWith("link.") && !measurement.entity().isEmpty();
    }

    /** Removes the reports of routers without a connection to this controller. */
    private void forgetDisconnected() {
        reports.keySet()
                .retainAll(controller.fabric().routers().stream()
                        .map(RouterStatus::id)
                        .map(RouterId::value)
                        .collect(Collectors.toSet()));
    }

    private String bounded(@org.jspecify.annotations.Nullable String cause) {
        if (cause == null || !CAUSE.matcher(cause).matches()) {
            return OTHER;
        }
        return causes.contains(cause) || causes.size() < MAX_CAUSES && causes.add(cause) ? cause : OTHER;
    }

    private Counter dials(String result) {
        return Counter.builder("ziti.dials")
                .description("Circuit requests by result")
                .tag("result", result)
                .register(meters.registry());
    }

    private Counter logins(AuthenticationEvent.Method method, String result) {
        return Counter.builder("ziti.logins")
                .description("Logins by credential and result")
                .tag("method", method.wireName())
                .tag("result", result)
                .register(meters.registry());
    }

    private Counter refusals(AccessRefused.RequestKind door) {
        return Counter.builder("ziti.refusals")
                .description("Refused requests by kind")
                .tag("kind", door.name().toLowerCase(java.util.Locale.ROOT))
                .register(meters.registry());
    }

    public void watch(Overload overload) {
        turnedAway = overload::turnedAway;
    }

    /** Replaces the counts of all webhooks. */
    public void watch(List<Webhook> webhooks) {
        meters.registry().getMeters().stream()
                .filter(meter -> meter.getId().getName().startsWith("ziti.webhook."))
                .forEach(meters.registry()::remove);
        webhooks.forEach(this::watch);
    }

    private void watch(Webhook webhook) {
        count(webhook, "delivered", "Events that the receiver has accepted", Webhook.Status::delivered);
        count(webhook, "failures", "Attempts that have failed", Webhook.Status::failures);
        count(webhook, "dropped", "Events that will never be delivered", Webhook.Status::dropped);
        Gauge.builder("ziti.webhook.queued", () -> webhook.status().queued())
                .description("Events that wait for delivery")
                .tag("name", webhook.name())
                .register(meters.registry());
    }

    private void count(Webhook webhook, String name, String description, ToDoubleFunction<Webhook.Status> value) {
        FunctionCounter.builder("ziti.webhook." + name, webhook, one -> value.applyAsDouble(one.status()))
                .description(description)
                .tag("name", webhook.name())
                .register(meters.registry());
    }

    /** Counts a new connection to an API. Most are too short for a gauge to see them. */
    public void connected(NegotiatedTls tls) {
        Counter.builder("ziti.api.connections")
                .description("Connections to the HTTP APIs by TLS version and group")
                .tag("version", tls.version().toString())
                .tag("group", tls.group().toString())
                .register(meters.registry())
                .increment();
    }

    private TlsCounts tls() {
        ControllerCluster cluster = controller.cluster();
        return new TlsCounts()
                .add(
                        TlsCounts.Kind.CONTROL,
                        controller.fabric().routers().stream()
                                .map(router -> controller.fabric().controlTls(router.id())))
                .add(
                        TlsCounts.Kind.CLUSTER,
                        cluster.members().stream()
                                .filter(member ->
                                        member.connected() && !member.id().equals(cluster.self()))
                                .map(member -> cluster.tlsWith(member.id())));
    }

    /**
     * All measurements in Prometheus' text format.
     *
     * @param times whether routers' measurements have the time of their report
     */
    public String scrape(boolean times) {
        PrometheusText text = new PrometheusText();
        ModelView view = controller.model().view();
        services.update(
                controller.fabric().circuits().stream()
                        .flatMap(circuit -> view.get(Services.TYPE, circuit.serviceId()).stream())
                        .collect(Collectors.groupingBy(Service::name, Collectors.counting())),
                name -> view.find(Services.TYPE, Services.BY_NAME, name)
                        .filter(service -> service.name().equals(name))
                        .isPresent());
        forgetDisconnected();
        reports.values()
                .forEach(
                        report -> text.add(report.measurements(), times ? Optional.of(report.at()) : Optional.empty()));
        String self = controller.settings().nodeId();
        text.add(tls().metrics(self), Optional.empty());
        // Routers report the same name, and a family may appear only once.
        text.add("ziti_handshakes_turned_away", Map.of("source_id", self), turnedAway.getAsLong());
        addUnhealthy(text);
        // Nobody expects the others to be online.
        List<EdgeRouter> routers = controller.model().view().all(EdgeRouters.TYPE).stream()
                .filter(EdgeRouter::active)
                .toList();
        for (EdgeRouter router : routers) {
            text.add(
                    "ziti_router_online",
                    labels(router.id().value(), router.name()),
                    controller.fabric().router(router.id()).isPresent() ? 1 : 0);
        }
        if (controller.settings().fleet().isPresent()) {
            addMembers(
                    text,
                    FleetNode.Type.CONTROLLER,
                    controller.cluster().members().stream().map(member -> Map.entry(member.id(), member.id())));
            addMembers(
                    text,
                    FleetNode.Type.ROUTER,
                    routers.stream().map(router -> Map.entry(router.id().value(), router.name())));
        }
        for (LinkStatus link : controller.fabric().links()) {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("sourceRouterId", link.source().value());
            labels.put("targetRouterId", link.dest().value());
            labels.put("source_id", self);
            labels.put("source_entity_id", link.id().value());
            text.add("ziti_link_cost", labels, link.cost());
        }
        return text + meters.scrape();
    }

    /** Reads the JSON that {@code status} gets, so a new kind needs no line here. */
    private void addUnhealthy(PrometheusText text) {
        // Scrapes take turns, so no other one is computing it.
        for (Map.Entry<String, JsonNode> kind :
                Json.tree(health.get().toCompletableFuture().join()).properties()) {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("kind", kind.getKey());
            labels.put("source_id", controller.settings().nodeId());
            text.add("ziti_unhealthy", labels, kind.getValue().path("unhealthy").numberValue());
        }
    }

    /** @param nodes the id and name of each that could be a member */
    private void addMembers(PrometheusText text, FleetNode.Type type, Stream<Map.Entry<String, String>> nodes) {
        Set<String> members = controller.fabric().inActorCluster(type);
        nodes.forEach(node -> {
            Map<String, String> labels = labels(node.getKey(), node.getValue());
            labels.put("type", type.role());
            text.add("ziti_actor_cluster_member", labels, members.contains(node.getKey()) ? 1 : 0);
        });
    }

    private Map<String, String> labels(String id, String name) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("source_id", controller.settings().nodeId());
        labels.put("source_entity_id", id);
        labels.put("name", name);
        return labels;
    }

    @Override
    public void close() {
        subscription.close();
        meters.close();
    }
}
