package io.zitipekko.sdk.host;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.library.Libraries;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.resume.ResumeRequest;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.verified.HostingEnd;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source of a hosted service's connections.
 *
 * <pre>
 *             +-----------------------+
 *   routers ~&gt;|  Dial -&gt; DialSuccess  | ~&gt; out: AcceptedDial
 *             +-----------------------+
 * </pre>
 *
 * <p><b>Emits when</b> there is demand and a dial whose verification, if it has one, has succeeded. Only then the dial is accepted, or the application may answer it
 *
 * <p><b>Back-pressures when</b> downstream does. Up to {@value #MAX_WAITING} dials then wait, as long as their routers
 * do; further ones are refused
 *
 * <p><b>Completes when</b> hosting ends. Cancelling ends it
 *
 * <p><b>Fails when</b> the first attempt to host fails and {@link BindOptions#keepsTrying} is off
 */
@Internal
public final class IncomingConnections
        extends AbstractGraphStageWithMaterializedValue<SourceShape<AcceptedDial>, CompletionStage<ServiceBinding>> {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingConnections.class);
    static final int MAX_WAITING = 256;
    // The router waits 5 s for an answer. Refuse older dials, because their clients have given up.
    private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(4_500);

    private static final String GONE = "the service is no longer hosted here";

    private final Outlet<AcceptedDial> out = Outlet.create("incoming.out");
    private final SourceShape<AcceptedDial> shape = SourceShape.of(out);
    private final ActorSystem system;
    private final ZitiOptions options;
    private final SessionKeeper keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final String service;
    private final BindOptions bindOptions;
    private final Posture posture;
    private final HostingEnd dialers;
    private final Optional<Callers> callers;
    private final RefusalLimiter refusals = RefusalLimiter.everyMinute();

    /** @param callers empty for a tunneler, which has no use for their roles */
    public IncomingConnections(
            ActorSystem system,
            ZitiOptions options,
            SessionKeeper keeper,
            ServiceCatalog catalog,
            EdgeChannels channels,
            String service,
            BindOptions bindOptions,
            Posture posture,
            HostingEnd dialers,
            Optional<Callers> callers) {
        this.callers = callers;
        this.dialers = dialers;
        this.system = system;
        this.options = options;
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.service = service;
        this.bindOptions = bindOptions;
        this.posture = posture;
    }

    @Override
    public SourceShape<AcceptedDial> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<ServiceBinding>> createLogicAndMaterializedValuePair(
            Attributes inheritedAttributes) {
        CompletableFuture<ServiceBinding> binding = new CompletableFuture<>();
        return Pair.create(new Logic(binding), binding);
    }

    /**
     * Hosts the service without a stream, which would cost much memory for each of thousands of services.
     *
     * @param clients gets each dial on the event loop, several at a time; must not block
     */
    public LiveBinding serve(Consumer<IncomingConnection> clients) {
        Executor eventLoop = system.dispatchers().lookup(EventLoopConfigurator.DISPATCHER);
        return host((request, hosted) -> eventLoop.execute(() -> admit(request, hosted, dial -> {
            if (hosted.whenUnbound().toCompletableFuture().isDone()) {
                dial.refuse(GONE);
            } else {
                incoming(dial).map(AcceptedDial::toConnection).ifPresent(clients);
            }
        })));
    }

    private HostedService host(BiConsumer<DialRequest, HostedService> onDial) {
        HostedService hosted = new HostedService(service);
        BindCalls.Login login = new BindCalls.Login(system, keeper, catalog, channels, posture);
        Backoff.Policy retries =
                Backoff.Policy.doubling(options.retryMin(), options.retryMax()).with(Backoff.Jitter.SHORTEN);
        try {
            hosted.start(
                    system,
                    Hosting.create(login, retries, hosted, bindOptions, request -> onDial.accept(request, hosted)));
        } catch (LinkageError e) {
            // In a stage, Pekko would stop the actor system for it, and leave the application waiting.
            hosted.ended(new ZitiException(Libraries.explain(e).orElseThrow(), e));
        }
        return hosted;
    }

    private void admit(DialRequest request, HostedService hosting, Consumer<OpenDial> admitted) {
        OpenDial dial = new OpenDial(request, hosting.keys(), channels.tracer());
        Optional<ResumeRequest> resume =
                request.message().headers().string(EdgeHeader.CONNECTION_MARKER).flatMap(ResumeRequest::parse);
        CompletionStage<?> checked =
                resume.isPresent() ? dial.resume(resume.get(), bindOptions) : dial.admit(dialers, callers, bindOptions);
        checked.whenComplete((_, failure) -> {
            if (failure != null) {
                refuse(dial, ZitiException.unwrapped(failure));
            } else if (resume.isEmpty()) {
                admitted.accept(dial);
            }
        });
    }

    private final class Logic extends GraphStageLogic {
        private final CompletableFuture<ServiceBinding> materialized;
        private final ArrayDeque<OpenDial> waiting = new ArrayDeque<>();
        private final AsyncCallback<OpenDial> admitted = createAsyncCallback(this::onAdmitted);
        private @Nullable HostedService hosting;

        Logic(CompletableFuture<ServiceBinding> materialized) {
            super(shape);
            this.materialized = materialized;
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerAccept();
                }
            });
        }

        @Override
        public void preStart() {
            AsyncCallback<DialRequest> dialed = createAsyncCallback(this::onDial);
            AsyncCallback<NotUsed> ended = createAsyncCallback(_ -> completeStage());
            AsyncCallback<Throwable> failed = createAsyncCallback(this::failStage);
            HostedService fresh = host((request, _) -> dialed.invoke(request));
            hosting = fresh;
            fresh.whenUnbound().whenComplete((_, failure) -> {
                if (failure == null) {
                    ended.invoke(NotUsed.getInstance());
                } else {
                    failed.invoke(ZitiException.unwrapped(failure));
                }
            });
            fresh.whenBound().whenComplete((binding, failure) -> {
                if (failure == null) {
                    materialized.complete(binding);
                } else {
                    materialized.completeExceptionally(ZitiException.unwrapped(failure));
                }
            });
        }

        private void onDial(DialRequest request) {
            admit(
                    request,
                    Objects.requireNonNull(hosting),
                    dial -> admitted.invokeWithFeedback(dial)
                            .onComplete(
                                    result -> {
                                        if (result.isFailure()) {
                                            dial.refuse(GONE);
                                        }
                                        return null;
                                    },
                                    system.dispatcher()));
        }

        private void onAdmitted(OpenDial dial) {
            if (waiting.size() >= MAX_WAITING) {
                dial.refuse("too many dials are waiting for the application");
                return;
            }
            waiting.add(dial);
            considerAccept();
        }

        private void considerAccept() {
            while (isAvailable(out) && !waiting.isEmpty()) {
                incoming(waiting.remove()).ifPresent(connection -> push(out, connection));
            }
        }

        @Override
        public void postStop() {
            waiting.forEach(dial -> dial.refuse(GONE));
            if (hosting != null) {
                hosting.unbind();
            }
            materialized.completeExceptionally(new ZitiException("hosting of service '" + service + "' was cancelled"));
        }
    }

    private void refuse(OpenDial dial, Throwable failure) {
        String reason = PlainText.of(Cause.text(failure));
        refusals.tell(
                service,
                reason,
                more -> LogLine.warn(LOG)
                        .serviceName(service)
                        .log("{}: a dial was refused: {}{}", service, reason, more));
        dial.refuse(reason);
    }

    /** The connection for the application; empty when the dial had to be refused. */
    private Optional<AcceptedDial> incoming(OpenDial dial) {
        if (dial.ageNanos() > MAX_AGE_NANOS) {
            dial.refuse("the application did not accept in time");
            return Optional.empty();
        }
        if (bindOptions.decidesItself()) {
            long age = dial.ageNanos();
            Cancellable guard = after(
                    Math.max(0, MAX_AGE_NANOS - age), () -> dial.refuse("the application did not respond in time"));
            return Optional.of(dial.forApplication(
                    () -> {
                        guard.cancel();
                        return dial.accept();
                    },
                    reason -> {
                        guard.cancel();
                        dial.refuse(reason);
                    }));
        }
        OpenConnection open;
        try {
            open = dial.accept();
        } catch (ZitiException refused) {
            // The client has already been told.
            LOG.debug("{}", refused.getMessage());
            return Optional.empty();
        }
        AtomicBoolean used = new AtomicBoolean();
        Consumer<String> closing = reason -> {
            if (used.compareAndSet(false, true)) {
                open.close(reason);
            }
        };
        // Data of an unused connection needs memory or blocks the whole channel.
        Cancellable guard = after(
                TimeUnit.SECONDS.toNanos(IncomingConnection.MATERIALIZE_SECONDS),
                () -> closing.accept("the application did not accept the connection"));
        return Optional.of(dial.forApplication(
                () -> {
                    if (!used.compareAndSet(false, true)) {
                        throw new IllegalStateException(
                                "an incoming connection's flow can be materialized once, and within "
                                        + IncomingConnection.MATERIALIZE_SECONDS + " s");
                    }
                    guard.cancel();
                    return open;
                },
                closing));
    }

    private Cancellable after(long nanos, Runnable task) {
        return system.scheduler().scheduleOnce(Duration.ofNanos(nanos), task, system.dispatcher());
    }
}
