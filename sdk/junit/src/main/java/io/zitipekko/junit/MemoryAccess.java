package io.zitipekko.junit;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.NetworkAccess;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.host.AcceptedDial;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.sdk.watch.ServiceChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** One identity's access to a {@link Switchboard}. Thread-safe. */
final class MemoryAccess implements NetworkAccess {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Switchboard switchboard;
    private final AtomicReference<Caller> identity;
    private volatile boolean ended;

    MemoryAccess(Switchboard switchboard, String name) {
        this.switchboard = switchboard;
        this.identity = new AtomicReference<>(
                new Caller(UUID.randomUUID().toString(), name, Set.of(), Optional.empty(), Set.of(), true));
    }

    Caller identity() {
        return Objects.requireNonNull(identity.get());
    }

    void change(UnaryOperator<Caller> change) {
        identity.updateAndGet(change);
        switchboard.enforce();
    }

    void markEnded() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** @throws ZitiException if the identity was revoked, or has logged out */
    void requireAccess() {
        if (ended) {
            throw new ZitiException(
                    ZitiException.Kind.NO_PERMISSION,
                    "identity '" + identity().identityName() + "' was revoked, or has logged out");
        }
    }

    private <T> CompletionStage<T> answer(Supplier<T> value) {
        return CompletableFuture.completedFuture(value).thenApply(_ -> {
            requireAccess();
            return value.get();
        });
    }

    private static <T> CompletionStage<T> noController() {
        return CompletableFuture.failedFuture(
                new ZitiException(ZitiException.Kind.NO_CONTROLLER, "a test network has no controller and no router"));
    }

    @Override
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> dial(
            String service, DialOptions options, Framing framing) {
        return Flow.fromGraph(new MemoryStage<>(framing, () -> switchboard.dial(this, service, options)));
    }

    @Override
    public Source<AcceptedDial, CompletionStage<ServiceBinding>> bind(String service, BindOptions options) {
        return Source.<AcceptedDial>queue(Switchboard.MAX_WAITING_DIALS)
                .map(switchboard::dequeued)
                .watchTermination((dials, over) -> switchboard.bind(this, service, options, dials, over));
    }

    @Override
    public CompletionStage<String> identityName() {
        return answer(() -> identity().identityName());
    }

    @Override
    public CompletionStage<List<ServiceDetail>> services() {
        return answer(() -> switchboard.services(identity()));
    }

    @Override
    public CompletionStage<List<ServiceDetail>> services(Collection<String> configTypes) {
        return services();
    }

    @Override
    public Source<ServiceChanges, NotUsed> serviceChanges(Collection<String> configTypes) {
        return Source.tick(Duration.ZERO, POLL_INTERVAL, this)
                .takeWhile(_ -> !ended)
                .map(_ -> switchboard.services(identity()))
                .dropRepeated()
                .prepend(Source.single(List.<ServiceDetail>of()))
                .sliding(2, 1)
                .filter(pair -> pair.size() == 2)
                .map(pair -> changes(pair.getFirst(), pair.getLast()))
                .mapMaterializedValue(_ -> NotUsed.getInstance());
    }

    /** No service is ever removed. */
    private static ServiceChanges changes(List<ServiceDetail> before, List<ServiceDetail> now) {
        Set<String> known = before.stream().map(ServiceDetail::id).collect(Collectors.toSet());
        Map<Boolean, List<ServiceDetail>> different = now.stream()
                .filter(service -> !before.contains(service))
                .collect(Collectors.partitioningBy(service -> known.contains(service.id())));
        return new ServiceChanges(
                now, different.getOrDefault(false, List.of()), different.getOrDefault(true, List.of()), List.of());
    }

    @Override
    public CompletionStage<Optional<ServiceDetail>> service(String name) {
        return services()
                .thenApply(all ->
                        all.stream().filter(each -> each.name().equals(name)).findFirst());
    }

    @Override
    public CompletionStage<ServiceDetail> knownService(String name) {
        return service(name).thenApply(found -> found.orElseThrow(() -> Switchboard.noService(name)));
    }

    @Override
    public CompletionStage<List<EdgeRouterDetail>> edgeRouters() {
        return noController();
    }

    @Override
    public CompletionStage<ApiSession> apiSession() {
        return noController();
    }

    @Override
    public CompletionStage<RouteTrace> trace(String service, DialOptions options) {
        return noController();
    }

    @Override
    public CompletionStage<JsonNode> get(String path) {
        return noController();
    }

    @Override
    public CompletionStage<JsonNode> post(String path, JsonNode body) {
        return noController();
    }

    @Override
    public Optional<Instant> certificateExpiry() {
        return Optional.empty();
    }

    @Override
    public long undelivered() {
        return 0;
    }

    @Override
    public CompletionStage<Done> close() {
        switchboard.end(this);
        return CompletableFuture.completedFuture(Done.done());
    }
}
