package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.posture.ReportedDevice;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.PostureAccess;
import io.zitipekko.actors.model.posture.DeviceReport;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects what devices have reported of their posture. Most report only to routers, so it asks those. Thread-safe. */
public record Postures(FabricDirectory fabric, LiveIdentities identities, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(Postures.class);

    private static final int MAX_ROUTERS = 16;
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    /** Whether a report of the device shows that it may not dial the service. One that is away keeps its last result. */
    public CompletionStage<Boolean> fails(ModelView view, Identity identity, Service service) {
        if (view.policies().allowsUnchecked(identity.id(), service.id(), PolicyType.DIAL)) {
            return CompletableFuture.completedStage(false);
        }
        return identities
                .status(identity.id())
                .thenCompose(status ->
                        steps(view, identity, service, Optional.empty(), status.devices(), status.routers().stream()))
                .thenApply(steps -> Step.Result.of(steps) == Step.Result.FAILED);
    }

    /**
     * @param only the session of a device that asks about itself
     * @param reported what devices have told this controller
     */
    CompletionStage<List<Step>> steps(
            ModelView view,
            Identity identity,
            Service service,
            Optional<ApiSessionId> only,
            List<ReportedDevice> reported,
            Stream<RouterId> routers) {
        if (view.policies().allowsUnchecked(identity.id(), service.id(), PolicyType.DIAL)) {
            return CompletableFuture.completedStage(
                    List.of(Step.Kind.POSTURE.ok("no check is required").open()));
        }
        List<DeviceReport> known = new ArrayList<>();
        view.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, identity.id()).stream()
                .filter(session -> only.map(session.id()::equals).orElse(!session.forManagement()))
                .sorted(Comparator.comparing(identities.snapshots()::lastUsed).reversed())
                .limit(DeviceReport.MAX_COUNT)
                .forEach(session -> known.add(new DeviceReport(true, PostureAccess.device(view, session.id()))));
        reported.stream()
                .filter(device -> only.map(device.session()::equals).orElse(true))
                .forEach(device -> known.add(new DeviceReport(false, device.state())));
        String name = DeviceReport.INSPECTION
                + identity.id().value()
                + only.map(id -> " " + id.value()).orElse("");
        CompletionStage<List<DeviceReport>> all = CompletableFuture.completedStage(known);
        for (RouterId router : routers.distinct().limit(MAX_ROUTERS).toList()) {
            all = all.thenCombine(
                    devicesAt(router, name),
                    (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        }
        return all.thenApply(devices -> new PostureSteps(view, identity, service, only.isPresent(), clock.instant())
                .of(view.policies().grants(identity.id(), service.id(), PolicyType.DIAL), devices));
    }

    /** Without a router's answer the checks stay unknown, which the steps say. */
    private CompletionStage<List<DeviceReport>> devicesAt(RouterId router, String name) {
        return fabric.inspect(router, List.of(name), TIMEOUT)
                .thenApply(answer -> DeviceReport.read(answer.values().getOrDefault(name, "[]")))
                .exceptionally(failure -> {
                    LOG.debug("router {} sent no posture data: {}", router, Explanation.of(Cause.of(failure)));
                    return List.of();
                });
    }
}
