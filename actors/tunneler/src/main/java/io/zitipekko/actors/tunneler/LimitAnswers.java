package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.allow.AllowedHosting;
import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.actors.tunneler.config.HostConfigs;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.proxy.WebTrial;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.control.OwnerLimit;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.control.WebQuestion;
import io.zitipekko.transport.dial.LocalEnd;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Tells a controller's {@code explain} why a service does not work on this machine. */
record LimitAnswers(ActorSystem<?> system, EngineState state, AllowedTargets targets) {
    /** A router waits 2 s for the answer. A later verdict serves the next question. */
    private static final Duration CERTIFICATE_TIMEOUT = Duration.ofMillis(1500);

    private static final CompletionStage<Optional<String>> NOTHING = CompletableFuture.completedStage(Optional.empty());

    /** Never fails. */
    CompletionStage<Optional<String>> to(String key, LimitQuestion question) {
        return switch (question) {
            case LimitQuestion.AnyTarget _ ->
                targets.isOpen() ? CompletableFuture.completedStage(Optional.of(LimitQuestion.ANY_TARGET)) : NOTHING;
            case LimitQuestion.OneTarget one -> targets.isOpen() ? NOTHING : ofTarget(one.target());
            case LimitQuestion.Ports ports -> ofPorts(key, ports);
            case LimitQuestion.Client client ->
                ownersLimit(key, _ -> ofClient(key, client.service(), client.appData()));
            case LimitQuestion.Host host ->
                hostsLimitOr(
                        key,
                        host.service(),
                        host.appData(),
                        () -> ofWebApp(key, host).orElseGet(() -> ofServer(key, host.service(), true)));
            case LimitQuestion.KnownFault fault ->
                hostsLimitOr(key, fault.service(), "", () -> ofServer(key, fault.service(), false));
            // Only the SDK knows its paths.
            case LimitQuestion.Paths _ -> NOTHING;
        };
    }

    private CompletionStage<Optional<String>> hostsLimitOr(
            String key, String service, String appData, Supplier<CompletionStage<Optional<String>>> otherwise) {
        return ownersLimit(key, identity -> ofHost(identity, service, appData))
                .thenCompose(limit -> limit.isPresent() ? CompletableFuture.completedStage(limit) : otherwise.get());
    }

    private CompletionStage<Optional<String>> ofPorts(String key, LimitQuestion.Ports question) {
        String service = question.service();
        Optional<Destination> dialed = state.identities().stream()
                .filter(identity -> identity.key().equals(key))
                .flatMap(identity -> state.terminators.configs(identity.overlay(), service).stream())
                .filter(config -> config.proxy().isEmpty())
                .flatMap(config -> config.target().destination(new DialedAddress(values(question.appData()))).stream())
                .findFirst();
        return dialed.map(server -> targets.dialer(server.port())
                        .addresses(server.host())
                        .thenApply(addresses -> state.specialPorts
                                .lacking(service, server, addresses)
                                .or(() -> Optional.of(LimitQuestion.ALL_PORTS)))
                        // The trial connection reports a server without an address.
                        .exceptionally(_ -> Optional.empty()))
                .orElseGet(() -> CompletableFuture.completedStage(state.specialPorts.lacking(service)));
    }

    /** What would keep this machine from binding a service with this target. */
    private CompletionStage<Optional<String>> ofTarget(String text) {
        Target target;
        HostTerminator config;
        try {
            target = Target.parse(text);
            config = HostConfigs.read(Map.of("host.v1", target.hostConfig().toString()))
                    .getFirst();
        } catch (IllegalArgumentException ofALaterRelease) {
            return NOTHING;
        }
        CompletionStage<List<InetAddress>> found = target.hasManyAddresses()
                ? CompletableFuture.completedStage(List.of())
                : TcpDialer.get(system).addresses(config.target().address()).exceptionally(_ -> List.of());
        return found.thenApply(
                addresses -> new AllowedHosting(state.settings.allowed(), _ -> addresses).blocked(config));
    }

    /** Empty for another question. The host stays silent until it has the config that the question is about. */
    private Optional<CompletionStage<Optional<String>>> ofWebApp(String key, LimitQuestion.Host question) {
        return WebQuestion.of(values(question.appData()))
                .map(app -> CompletableFuture.supplyAsync(
                                () -> state.identities().stream()
                                        .filter(identity -> identity.key().equals(key))
                                        .flatMap(identity ->
                                                state
                                                        .terminators
                                                        .configs(identity.overlay(), question.service())
                                                        .stream())
                                        .filter(config -> config.proxy().isEmpty())
                                        .map(config -> config.target()
                                                .server(config.client(ByteString.emptyByteString())
                                                        .dialed()))
                                        .filter(server -> new HostPort(server.host(), server.port())
                                                .toString()
                                                .equals(app.target()))
                                        .findFirst()
                                        .map(server -> new WebTrial(system, connection(server), app).advice()),
                                system.dispatchers().lookup(DispatcherSelector.blocking()))
                        .exceptionally(failure ->
                                Optional.of("the host cannot try it: " + Explanation.of(Cause.of(failure)))));
    }

    private static Map<String, String> values(String appData) {
        try {
            return AppData.read(Optional.of(appData.getBytes(StandardCharsets.UTF_8)))
                    .values();
        } catch (RouteException noJson) {
            return Map.of();
        }
    }

    private Flow<ByteString, ByteString, ?> connection(TransportAddress server) {
        return state.settings
                .hosting()
                .orElseThrow()
                .sockets()
                .to(system, targets.dialer(server.port()), server, LocalEnd.ANY, CERTIFICATE_TIMEOUT);
    }

    /** @param forDial whether the question follows a trial connection. Only then may the host connect to the server */
    private CompletionStage<Optional<String>> ofServer(String key, String service, boolean forDial) {
        LastDials dials = state.counts.incoming();
        return dials.checkCertificates(system, hosted -> forDial && hosted.id().equals(service))
                .acceptEither(Timers.of(system).pause(CERTIFICATE_TIMEOUT), _ -> {})
                .thenApply(_ -> state.identities().stream()
                        .filter(identity -> identity.key().equals(key))
                        .findAny()
                        .flatMap(identity -> forDial
                                ? state.terminators.dialedServerProblem(identity.overlay(), service, dials)
                                : state.terminators.serverProblem(identity.overlay(), service, dials)));
    }

    /** The identity's problem, if the cause is a limit that the machine's owner has set. */
    private CompletionStage<Optional<String>> ownersLimit(
            String key, Function<ServedIdentity, CompletionStage<Optional<String>>> problem) {
        try {
            return state.identities().stream()
                    .filter(identity -> identity.key().equals(key))
                    .findAny()
                    .map(problem)
                    .orElse(NOTHING)
                    .thenApply(
                            reason -> reason.filter(text -> OwnerLimit.in(text).isPresent()));
        } catch (RouteException refusedAnyway) {
            // The config itself does not serve such a dial, which is no matter of the limits.
            return NOTHING;
        }
    }

    private CompletionStage<Optional<String>> ofHost(ServedIdentity identity, String serviceId, String appData) {
        List<HostTerminator> bound = state.terminators.configs(identity.overlay(), serviceId);
        if (bound.isEmpty()) {
            return CompletableFuture.completedStage(identity.catalog().services().stream()
                    .filter(service -> service.id().equals(serviceId))
                    .findAny()
                    .flatMap(service -> state.terminators.unhosted(identity.overlay(), service.name())));
        }
        if (bound.size() > 1) {
            // The question does not say which of them gets the dial.
            return NOTHING;
        }
        HostTerminator config = bound.getFirst();
        TransportAddress server = config.target()
                .server(config.client(ByteString.fromString(appData)).dialed());
        return config.proxy().isPresent()
                ? CompletableFuture.completedStage(targets.blockedBehindProxy(config.target(), server))
                : targets.blocked(config.target(), server);
    }

    private CompletionStage<Optional<String>> ofClient(String key, String serviceId, String appData) {
        AppData dial = AppData.read(Optional.of(appData.getBytes(StandardCharsets.UTF_8)));
        Optional<String> address = dial.host();
        return CompletableFuture.completedStage(state.dials.table().services().stream()
                .filter(service -> service.identity().key().equals(key)
                        && service.service().id().equals(serviceId))
                .filter(service ->
                        address.filter(host -> intercepts(service, host)).isEmpty())
                .findAny()
                .flatMap(service -> service.problem()
                        .or(() -> Optional.ofNullable(state.ports.problems().get(service.name())))));
    }

    private static boolean intercepts(DialedService service, String host) {
        return service.intercept().stream()
                .flatMap(intercept -> intercept.addresses().stream())
                .anyMatch(address -> new AddressPattern(address).precision(host).isPresent());
    }
}
