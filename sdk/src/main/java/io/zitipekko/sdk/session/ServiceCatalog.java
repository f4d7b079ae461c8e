package io.zitipekko.sdk.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.Turns;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.FilterText;
import io.zitipekko.transport.text.SimilarNames;
import io.zitipekko.transport.verified.Verification;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks controllers for services, edge routers and service sessions. Remembers services by name, their edge routers and
 * their service sessions until {@link #forget} or a new API session.
 */
@Internal
public final class ServiceCatalog {
    private static final String NO_ROUTER =
            "no edge router is available for it. An edge-router-policy must let this identity use an"
                    + " online router, and a service-edge-router-policy must allow the service on the same router";
    /** Number of services that are searched for similar names. */
    private static final int SIMILAR_AMONG = 500;
    /** An application may use new services for months. With more than this, all are forgotten. */
    private static final int MAX_COUNT = 50_000;

    /** Number of ids in one filter, so that the URL stays short. */
    private static final int IDS_TOGETHER = 50;

    private static final int BIND_SESSIONS_AT_ONCE = 16;

    private static final Duration RECHECK = Duration.ofMinutes(5);

    private record SessionKey(String serviceId, ServiceSession.Type type) {}

    private final ControllerClient client;
    private final SessionKeeper keeper;
    private final InstantSource clock;
    private final ServiceNames names;
    private final ConcurrentHashMap<String, CompletionStage<ServiceDetail>> services = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SessionKey, CompletionStage<ServiceSession>> sessions = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, CompletionStage<List<EdgeRouterDetail>>> routers =
            new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Instant> rechecked = new ConcurrentHashMap<>();
    /** The ids of services that may be bound at all routers of the identity. Only our controllers tell that. */
    private final Set<String> bindOnAllRouters = ConcurrentHashMap.newKeySet();

    private final RouterLists latestRouters = new RouterLists(this::listedRouters, System::nanoTime);

    private final IdentityRouters identityRouters;
    private final Turns bindSessions = new Turns(BIND_SESSIONS_AT_ONCE);
    /** Number of streams that keep the remembered services up to date. */
    private final AtomicInteger followers = new AtomicInteger();

    private volatile boolean guessing = true;

    public ServiceCatalog(ControllerClient client, SessionKeeper keeper) {
        this(client, keeper, InstantSource.system(), _ -> {});
    }

    /** @param onRouters gets each list of the identity's edge routers */
    public ServiceCatalog(
            ControllerClient client,
            SessionKeeper keeper,
            InstantSource clock,
            Consumer<List<EdgeRouterDetail>> onRouters) {
        this.identityRouters = new IdentityRouters(() -> keeper.authenticated(
                        session -> client.list("/current-identity/edge-routers", session.token()))
                .thenApply(items -> {
                    List<EdgeRouterDetail> listed =
                            items.stream().map(ApiAnswers::edgeRouter).toList();
                    onRouters.accept(listed);
                    return listed;
                }));
        this.client = client;
        this.keeper = keeper;
        this.clock = clock;
        this.names = new ServiceNames(
                filter -> keeper.authenticated(session -> client.get(
                        "/services?limit=" + ServiceNames.MAX_TOGETHER + "&filter="
                                + URLEncoder.encode(filter, StandardCharsets.UTF_8) + "&"
                                + types(List.of()).collect(Collectors.joining("&")),
                        session.token())),
                this::read,
                keeper.timers());
    }

    /** All services that this identity may dial or bind. */
    public CompletionStage<List<ServiceDetail>> services() {
        return services(List.of());
    }

    /** Like {@link #services()}, with configs of these types, whatever types the log-in asked for. */
    public CompletionStage<List<ServiceDetail>> services(Collection<String> configTypes) {
        return services(configTypes, null);
    }

    /** Like {@link #services(Collection)}. With an {@code index}, it reads in the background and adds the answers to it. */
    public CompletionStage<List<ServiceDetail>> services(Collection<String> configTypes, @Nullable AnswerIndex index) {
        return listed(configTypes, Stream.empty(), index);
    }

    /** Those of {@link #services(Collection)} that have one of these ids. */
    public CompletionStage<List<ServiceDetail>> servicesWithIds(
            Collection<String> ids, Collection<String> configTypes) {
        return servicesWithIds(ids, configTypes, null);
    }

    /** Like {@link #servicesWithIds(Collection, Collection)}. With an {@code index}, it reads in the background and adds the answers to it. */
    public CompletionStage<List<ServiceDetail>> servicesWithIds(
            Collection<String> ids, Collection<String> configTypes, @Nullable AnswerIndex index) {
        List<String> all = List.copyOf(ids);
        CompletionStage<List<ServiceDetail>> found = CompletableFuture.completedStage(new ArrayList<>());
        for (int from = 0; from < all.size(); from += IDS_TOGETHER) {
            String filter = all.subList(from, Math.min(all.size(), from + IDS_TOGETHER)).stream()
                    .map(FilterText::quoted)
                    .collect(Collectors.joining(",", "id in [", "]"));
            found = found.thenCompose(before -> listed(configTypes, Stream.of(parameter("filter", filter)), index)
                    .thenApply(more -> {
                        before.addAll(more);
                        return before;
                    }));
        }
        return found;
    }

    private CompletionStage<List<ServiceDetail>> listed(
            Collection<String> configTypes, Stream<String> parameters, @Nullable AnswerIndex index) {
        String path = Stream.concat(types(configTypes), parameters).collect(Collectors.joining("&", "/services?", ""));
        return keeper.authenticated(session -> client.list(path, session.token(), this::read, index));
    }

    private ServiceDetail read(JsonNode item) {
        ServiceDetail service = ApiAnswers.service(
                item, keeper.certificate().map(Verification::isPossible).orElse(true));
        if (item.path("bindOnAllRouters").asBoolean() && bindOnAllRouters.size() < MAX_COUNT) {
            bindOnAllRouters.add(service.id());
        } else {
            bindOnAllRouters.remove(service.id());
        }
        return service;
    }

    /** Always with the type that requires verification. Any controller then delivers it, also one that does not know its meaning. */
    private Stream<String> types(Collection<String> wanted) {
        Collection<String> types = wanted.isEmpty() ? keeper.configTypes() : wanted;
        return (types.contains("all")
                        ? Stream.of("all")
                        : Stream.concat(types.stream(), Stream.of(Verification.CONFIG_TYPE)))
                .distinct()
                .map(type -> parameter("configTypes", type));
    }

    private static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** The time of the last change that concerns this identity's services. Compare it only for equality. */
    public CompletionStage<String> lastChange() {
        return keeper.authenticated(session -> client.get("/current-api-session/service-updates", session.token()))
                .thenApply(data -> data.path("lastChangeAt").asText());
    }

    /**
     * Says that a stream passes each change to {@link #remember} and {@link #forget(String)} from now on.
     *
     * @return call it once, when the stream has ended
     */
    public Runnable followed() {
        followers.incrementAndGet();
        return followers::decrementAndGet;
    }

    /** Forgets a service that may have changed unnoticed. */
    public void forgetUnlessFollowed(String name) {
        if (followers.get() == 0) {
            forget(name);
        }
    }

    /** Remembers a service that a controller has just listed, so that its first use needs no request. */
    public void remember(ServiceDetail service) {
        if (services.size() < MAX_COUNT - 1 || services.containsKey(service.name())) {
            services.put(service.name(), CompletableFuture.completedFuture(service));
        }
    }

    /**
     * Reads a remembered service again in the background, at most every few minutes. Call it after each dial: the
     * service may have come to require verification, and a hostile router would not say so. Or it may have lost its
     * name, and no router would notice, because a dial has only its id.
     */
    public void recheck(ServiceDetail service) {
        Instant now = clock.instant();
        Instant last = rechecked.putIfAbsent(service.name(), now);
        if (last != null
                && Duration.between(last, now).abs().compareTo(RECHECK) > 0
                && rechecked.replace(service.name(), last, now)
                && followers.get() == 0) {
            service(service.name())
                    .thenAccept(found -> found.ifPresentOrElse(this::remember, () -> forget(service.name())));
        }
    }

    /** The service of this name; empty when there is none that this identity may use. */
    public CompletionStage<Optional<ServiceDetail>> service(String name) {
        return names.find(name);
    }

    /**
     * Like {@link #service}, but remembers the service, and fails when there is none. The failure lists similar names.
     */
    public CompletionStage<ServiceDetail> knownService(String name) {
        return remembered(services, name, () -> found(name));
    }

    /** Like {@link #knownService}, but asks a controller. A remembered service may have configs of other types. */
    public CompletionStage<ServiceDetail> currentService(String name) {
        forget(name);
        return found(name).thenApply(service -> {
            remember(service);
            return service;
        });
    }

    private CompletionStage<ServiceDetail> found(String name) {
        return service(name)
                .thenCompose(
                        found -> found.isPresent() ? CompletableFuture.completedStage(found.get()) : missing(name));
    }

    private CompletionStage<ServiceDetail> missing(String name) {
        return keeper.authenticated(session -> client.get("/services?limit=" + SIMILAR_AMONG, session.token()))
                .handle((items, failure) -> {
                    List<String> names = new ArrayList<>();
                    if (failure == null) {
                        items.forEach(item -> names.add(item.path("name").asText()));
                    }
                    // A policy may have granted the service since it was looked up.
                    names.remove(name);
                    List<String> similar = SimilarNames.of(name, names);
                    throw new ZitiException(
                            ZitiException.Kind.NO_SERVICE,
                            "service '" + name
                                    + "' does not exist, or no policy lets this identity dial or bind it"
                                    + (similar.isEmpty()
                                            ? ""
                                            : " (similar names: " + String.join(", ", similar) + ")"));
                });
    }

    /** The service session for dialing or binding a service; remembered. */
    public CompletionStage<ServiceSession> session(ServiceDetail service, ServiceSession.Type type) {
        return remembered(
                        sessions,
                        new SessionKey(service.id(), type),
                        () -> type == ServiceSession.Type.BIND
                                ? bindSessions.take(() -> create(service, type))
                                : create(service, type))
                .thenCompose(this::withTokenInForce);
    }

    /**
     * The routers at which to bind a service. Asks for no service session if they are the identity's routers, so that
     * thousands of services share one request (protocol/02 section 9.7).
     *
     * @param age of the oldest list of routers that is good enough
     */
    public CompletionStage<ServiceSession> bindSessionIfNeeded(ServiceDetail service, Duration age) {
        return keeper.session()
                .thenCompose(before -> !before.hasAccessToken() || !bindOnAllRouters.contains(service.id())
                        ? session(service, ServiceSession.Type.BIND)
                        : edgeRoutersYoungerThan(age)
                                .thenCompose(listed -> listed.stream().anyMatch(EdgeRouterDetail::online)
                                        ? keeper.session().thenApply(now -> ServiceSession.unissued(listed, now))
                                        // The controller's refusal says what is missing.
                                        : session(service, ServiceSession.Type.BIND)));
    }

    /** Adds the API session's current token, which may be newer than the remembered service session. */
    private CompletionStage<ServiceSession> withTokenInForce(ServiceSession session) {
        return keeper.session()
                .thenApply(now -> now.id().equals(session.apiSession().id()) ? session.with(now) : session);
    }

    private CompletionStage<ServiceSession> create(ServiceDetail service, ServiceSession.Type type) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("serviceId", service.id())
                .put("type", type.wire());
        ApiSession[] used = new ApiSession[1];
        return keeper.authenticated(session -> {
                    used[0] = session;
                    return client.post("/sessions", body, session.token());
                })
                .handle((data, failure) -> {
                    if (failure != null) {
                        Throwable cause = ZitiException.unwrapped(failure);
                        // The service may have been deleted, and another service may have the same name.
                        forget(service, type);
                        throw new ZitiException(
                                isWithoutRouter(cause) ? ZitiException.Kind.NO_ROUTER : ZitiException.Kind.OTHER,
                                "no " + type.wire() + " session for service '" + service.name() + "': "
                                        + (isWithoutRouter(cause) ? NO_ROUTER : Cause.text(cause)),
                                cause);
                    }
                    return ServiceSession.of(type, data, used[0]);
                });
    }

    private static boolean isWithoutRouter(Throwable cause) {
        return cause instanceof ApiException api && api.code().equals("NO_EDGE_ROUTERS_AVAILABLE");
    }

    private <K, V> CompletionStage<V> remembered(
            ConcurrentHashMap<K, CompletionStage<V>> map, K key, Supplier<CompletionStage<V>> source) {
        CompletionStage<V> known = map.get(key);
        if (known != null) {
            return known;
        }
        if (map.size() >= MAX_COUNT) {
            // Together, because an old list of routers would count as a new one.
            forgetAll();
        }
        CompletableFuture<V> promised = new CompletableFuture<>();
        CompletionStage<V> raced = map.putIfAbsent(key, promised);
        if (raced != null) {
            return raced;
        }
        source.get().whenComplete((value, failure) -> {
            if (failure == null) {
                promised.complete(value);
            } else {
                map.remove(key, promised);
                promised.completeExceptionally(ZitiException.unwrapped(failure));
            }
        });
        return promised;
    }

    /** All edge routers that this identity may use. */
    public CompletionStage<List<EdgeRouterDetail>> edgeRouters() {
        return edgeRoutersYoungerThan(Duration.ZERO);
    }

    /** The last answer to {@link #edgeRouters()}; empty before the first one. */
    public List<EdgeRouterDetail> lastEdgeRouters() {
        return identityRouters.last();
    }

    /** Like {@link #edgeRouters()}, but shares a request of at most this age. */
    public CompletionStage<List<EdgeRouterDetail>> edgeRoutersYoungerThan(Duration age) {
        return identityRouters.youngerThan(age);
    }

    /**
     * The routers to try for a service without a request: those of the identity, because most services allow all routers.
     * Empty if the service's own list is known, or if nothing keeps the identity's list up to date.
     */
    public List<EdgeRouterDetail> likelyRouters(ServiceDetail service) {
        // An end that asks no controller about its host must use only the routers that it is told.
        boolean needsTrust = service.verifiable() && service.encryptionRequired() && !service.autoVerified();
        return needsTrust || !guessing || followers.get() == 0 || routers.containsKey(service.id())
                ? List.of()
                : identityRouters.last();
    }

    /** A service did not allow one of {@link #likelyRouters}. Routers log each refusal, so this ends the guessing. */
    public void guessedWrongly() {
        guessing = false;
    }

    /**
     * The edge routers through which this identity may use a service; at most some minutes old. Fails when there is
     * none.
     */
    public CompletionStage<List<EdgeRouterDetail>> edgeRouters(ServiceDetail service) {
        return remembered(
                        routers,
                        service.id(),
                        () -> listedRouters(service.id()).thenApply(found -> {
                            if (found.isEmpty()) {
                                throw new ZitiException(
                                        ZitiException.Kind.NO_ROUTER, "service '" + service.name() + "': " + NO_ROUTER);
                            }
                            return found;
                        }))
                .thenApply(first -> latestRouters.latest(service.id(), first));
    }

    /** The list that the last dial has used. Asks no controller. */
    public Optional<List<EdgeRouterDetail>> knownRouters(ServiceDetail service) {
        return latestRouters.known(service.id());
    }

    /** The edge routers for a service session. Those that came with it may be hours old. */
    public List<EdgeRouterDetail> edgeRouters(ServiceDetail service, ServiceSession session) {
        return latestRouters.latest(service.id(), session.edgeRouters());
    }

    private CompletionStage<List<EdgeRouterDetail>> listedRouters(String serviceId) {
        return keeper.authenticated(session -> client.get("/services/" + serviceId + "/edge-routers", session.token()))
                .thenApply(data -> ApiAnswers.edgeRouters(data.path("edgeRouters")));
    }

    /**
     * Forgets a service, its edge routers and its service session of this type. Call this after a refusal, because they
     * may have changed.
     */
    public void forget(ServiceDetail service, ServiceSession.Type type) {
        services.remove(service.name());
        routers.remove(service.id());
        latestRouters.forget(service.id());
        sessions.remove(new SessionKey(service.id(), type));
    }

    /** Forgets the service sessions of a service. A new service session comes with the current list of edge routers. */
    public void forgetSessions(String name) {
        CompletionStage<ServiceDetail> known = services.get(name);
        if (known != null) {
            known.thenAccept(service -> Stream.of(ServiceSession.Type.values())
                    .forEach(type -> sessions.remove(new SessionKey(service.id(), type))));
        }
    }

    /** Forgets the service of this name. Another service may have the same name after a deletion. */
    public void forget(String name) {
        services.remove(name);
    }

    /**
     * Forgets everything. Call this after a log-in, because the service sessions of another API session are useless.
     */
    public void forgetAll() {
        services.clear();
        rechecked.clear();
        bindOnAllRouters.clear();
        forgetRouters();
    }

    /** Forgets the lists of edge routers, and the service sessions, which come with such lists. */
    public void forgetRouters() {
        sessions.clear();
        routers.clear();
        latestRouters.forgetAll();
    }

    /** The controller's data about this identity. */
    public CompletionStage<JsonNode> currentIdentity(AnswerIndex index) {
        return keeper.authenticated(session -> client.get("/current-identity", session.token(), index));
    }
}
