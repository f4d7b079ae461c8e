package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.diagnosis.Health;
import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.api.management.StubFabric;
import io.zitipekko.transport.metrics.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A network without nodes, of any size. Ids equal names. */
final class ExampleNetwork {
    static final Duration UNMEASURED = Duration.ofSeconds(65);
    static final Entity.Meta META = Entity.Meta.created(Instant.EPOCH, Map.of());

    final InMemoryModel model = InMemoryModel.create();
    final StubFabric fabric = new StubFabric(model);
    final Traffic traffic = new Traffic();

    <E extends Entity> void add(EntityType<E> type, E entity) {
        model.propose(new Proposal(List.of(new Change.Put<>(type, entity, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    void router(String name) {
        add(
                EdgeRouters.TYPE,
                EdgeRouterBuilder.builder()
                        .id(new RouterId(name))
                        .meta(META)
                        .name(name)
                        .build());
        fabric.connect(name);
    }

    void service(String name, String role) {
        add(
                Services.TYPE,
                ServiceBuilder.builder()
                        .id(new ServiceId(name))
                        .meta(META)
                        .name(name)
                        .terminatorStrategy("smartrouting")
                        .roleAttributes(Set.of(role))
                        .build());
    }

    void link(String from, String to, LinkStatus.State state, Duration latency) {
        String id = from + "-" + to;
        fabric.links.put(
                id,
                new LinkStatus(
                        new LinkId(id),
                        1,
                        new RouterId(from),
                        new RouterId(to),
                        "tls",
                        "",
                        state,
                        false,
                        1,
                        latency,
                        UNMEASURED,
                        1,
                        List.of()));
    }

    /** @param bytes per second in each direction, by link */
    void report(String router, Map<String, Double> bytes) {
        List<Metric> metrics = bytes.entrySet().stream()
                .flatMap(link -> List.of("link.rx.bytesrate", "link.tx.bytesrate", "link.tx.msgrate").stream()
                        .map(name -> new Metric(
                                Metric.Type.METER,
                                router,
                                link.getKey(),
                                name,
                                Map.of(),
                                Map.of("m1_rate", link.getValue()))))
                .toList();
        traffic.on(new MetricsEvent(Instant.EPOCH, "report", router, metrics, false));
    }

    Snapshot snapshot(Health.Problem... ofRouters) {
        Health.Section fine = new Health.Section(0, 0, List.of());
        Health health = new Health(fine, new Health.Section(0, ofRouters.length, List.of(ofRouters)), fine, fine);
        return new Snapshot(model.view(), fabric, ControllerCluster.alone("c"), health, traffic, UNMEASURED);
    }
}
