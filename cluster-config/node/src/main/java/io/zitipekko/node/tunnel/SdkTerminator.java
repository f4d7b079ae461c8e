package io.zitipekko.node.tunnel;

import io.zitipekko.actors.tunneler.overlay.Binding;
import io.zitipekko.actors.tunneler.overlay.Terminator;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.LiveBinding;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Explanation;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Sink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A service that the SDK keeps bound. The SDK retries, and logs why it must. Thread-safe. */
final class SdkTerminator implements Terminator {
    private static final Logger LOG = LoggerFactory.getLogger(SdkTerminator.class);

    private final ActorSystem<?> system;
    private final ZitiContext ziti;
    private final boolean announced;
    private final Consumer<IncomingConnection> clients;

    // Guarded by this.
    private Binding binding;
    private Bind bind;

    /** @param bound completes when the first router has it */
    private record Bind(CompletableFuture<LiveBinding> bound, UniqueKillSwitch end) {
        Optional<LiveBinding> live() {
            return bound.isDone() && !bound.isCompletedExceptionally() ? Optional.of(bound.join()) : Optional.empty();
        }
    }

    /** @param announced whether the log says when it is hosted */
    SdkTerminator(
            ActorSystem<?> system,
            ZitiContext ziti,
            Binding binding,
            boolean announced,
            Consumer<IncomingConnection> clients) {
        this.system = system;
        this.ziti = ziti;
        this.announced = announced;
        this.clients = clients;
        this.binding = binding;
        this.bind = bind(binding);
    }

    private Bind bind(Binding wanted) {
        String service = wanted.service().name();
        BindOptions options = BindOptions.DEFAULTS
                .withCost(wanted.rank().cost())
                .withPrecedence(precedence(wanted))
                .withInstance(wanted.instance().isEmpty() ? null : wanted.instance())
                .withMaxRouters(wanted.maxRouters())
                .withKeepsTrying(true)
                .withDecidesItself(true);
        Bind started = ziti.bind(service, options)
                .viaMat(
                        KillSwitches.<IncomingConnection>single(),
                        (bound, end) ->
                                new Bind(bound.thenApply(LiveBinding::of).toCompletableFuture(), end))
                .to(Sink.foreach(this::serve))
                .run(system);
        var unused = started.bound().thenAccept(live -> (announced ? LogLine.info(LOG) : LogLine.debug(LOG))
                .serviceName(service)
                .log("service {} is hosted on routers {}", service, live.routers()));
        return started;
    }

    private void serve(IncomingConnection client) {
        try {
            clients.accept(client);
        } catch (RuntimeException e) {
            // One dial must not end the hosting.
            LOG.error("service {}: a dial failed unexpectedly", client.service(), e);
            client.refuse(Explanation.of(e));
        }
    }

    private static BindOptions.Precedence precedence(Binding binding) {
        return BindOptions.Precedence.valueOf(binding.rank().precedence().name());
    }

    @Override
    public synchronized void update(Binding other) {
        Binding before = binding;
        binding = other;
        if (!before.service().name().equals(other.service().name())
                || before.service().encrypted() != other.service().encrypted()
                || before.service().requiresVerification() != other.service().requiresVerification()
                || before.maxRouters() != other.maxRouters()) {
            close();
            bind = bind(other);
        } else if (!before.rank().equals(other.rank())) {
            var unused = bind.bound().thenAcceptAsync(this::tellRank, system.executionContext());
        }
    }

    private synchronized void tellRank(LiveBinding live) {
        live.update(binding.rank().cost(), precedence(binding));
    }

    @Override
    public synchronized void reportHealth(boolean passed) {
        bind.live().ifPresent(live -> live.reportHealth(passed));
    }

    @Override
    public synchronized Optional<String> problem() {
        return bind.live().filter(live -> !live.routers().isEmpty()).isPresent()
                ? Optional.empty()
                : Optional.of("it is not bound at any router (the log has the reason)");
    }

    @Override
    public synchronized void close() {
        bind.end().shutdown();
    }
}
