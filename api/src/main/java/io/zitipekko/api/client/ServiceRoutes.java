package io.zitipekko.api.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.posture.ReportedDevice;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.PeerLookup;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.ServiceSessionClaims;
import io.zitipekko.api.client.json.PostureQueries;
import io.zitipekko.api.client.json.RouterJson;
import io.zitipekko.api.client.json.ServiceJson;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.entity.PublicSymbols;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.query.Query;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.bodies.CallersBody;
import io.zitipekko.bodies.PeerVerdictBody;
import io.zitipekko.transport.tls.GatewayTunnel;
import io.zitipekko.transport.verified.PeerQuery;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The services that the caller may dial or bind. Administrators get no other services, either (protocol/05 sections 8.3 to 8.5). */
final class ServiceRoutes {
    private static final SymbolTable<Service> SERVICES = PublicSymbols.services()
            .bool("encryptionRequired", Service::encryptionRequired)
            .integer("maxIdleTimeMillis", Service::maxIdleTimeMillis)
            .strings(
                    "configs",
                    service -> service.configs().stream().map(ConfigId::value).toList())
            .build();

    /** {@code identity} is our own name for the instance. */
    private static final SymbolTable<TerminatorStatus> TERMINATORS = PublicSymbols.terminators()
            .string("identity", status -> status.terminator().instanceId())
            .build();

    private static final Comparator<Service> BY_ID =
            Comparator.comparing(service -> service.id().value());

    /** A look-up of one service costs as much as a look at this many in their order. */
    private static final int GOOD_PART = 16;

    private static final int MAX_CALLERS = 500;

    private final ClientContext context;

    ServiceRoutes(ClientContext context) {
        this.context = context;
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.get("services", Access.SDK, ApiHandler.direct(this::list));
        routes.get("services/{id}", Access.SDK, ApiHandler.direct(this::detail));
        routes.get("services/{id}/terminators", Access.SDK, ApiHandler.direct(this::terminators));
        routes.get("services/{id}/edge-routers", Access.SDK, this::routers);
        routes.post("services/{id}/verify-peer", Access.SDK, this::verifyPeer);
        routes.post("services/{id}/callers", Access.SDK, this::callers);
    }

    /** Our own operation: tells a host the roles of its callers. */
    private CompletionStage<ApiResponse> callers(RequestContext request) {
        List<String> identityIds = request.body(CallersBody.Query.class).identityIds();
        if (identityIds.size() > MAX_CALLERS) {
            throw ApiErrors.couldNotValidate(
                    "identityIds", "expected at most " + MAX_CALLERS, String.valueOf(identityIds.size()));
        }
        String service = request.variable("id");
        PeerLookup peers = context.sessions().peers();
        if (!peers.mayHost(context.session(request).identity().id(), service)) {
            throw ClientContext.notFound("service", service);
        }
        return peers.dialers(service, identityIds)
                .thenApply(dialers -> ApiResponse.ok(
                        new CallersBody(dialers.stream().map(this::caller).toList())));
    }

    private CallersBody.Caller caller(Identity identity) {
        Optional<Person> owner = Devices.owner(context.view(), identity.id());
        Set<String> ofOwner = owner.map(ReservedAttributes::of).orElse(Set.of());
        return new CallersBody.Caller(
                identity.id().value(),
                identity.name(),
                identity.roleAttributes().stream()
                        .filter(role -> !ofOwner.contains(role))
                        .toList(),
                owner.map(Person::name),
                owner.map(person -> List.copyOf(person.groups())).orElse(List.of()));
    }

    /**
     * @param type what the peer does: {@code Bind} or {@code Dial}
     * @param unproved in place of a certificate: asks whether the peer needs no proof
     * @param router name of the router through which the caller has dialed a host without proof
     * @param identityId of the certificate when a connection was opened that resumes now
     */
    record PeerBody(
            @Nullable String type,
            @Nullable String certificate,
            @Nullable Boolean unproved,
            @Nullable String instance,
            @Nullable String trial,
            @Nullable String router,
            @Nullable String identityId) {}

    /** Our own operation (protocol/02 section 15.8). */
    private CompletionStage<ApiResponse> verifyPeer(RequestContext request) {
        PeerBody body = request.jsonAs(PeerBody.class);
        boolean hosts = "Bind".equals(body.type());
        if (!hosts && !"Dial".equals(body.type())) {
            throw ApiErrors.couldNotValidate("type", "expected Bind or Dial", String.valueOf(body.type()));
        }
        PeerQuery query;
        try {
            query = (Boolean.TRUE.equals(body.unproved())
                            ? new PeerQuery(request.variable("id"), hosts, List.of())
                            : PeerQuery.of(
                                    request.variable("id"), hosts, Objects.requireNonNullElse(body.certificate(), "")))
                    .about(
                            Objects.requireNonNullElse(body.instance(), ""),
                            Objects.requireNonNullElse(body.trial(), ""))
                    .through(Objects.requireNonNullElse(body.router(), ""))
                    .provedBy(Objects.requireNonNullElse(body.identityId(), ""));
        } catch (IllegalArgumentException e) {
            throw ApiErrors.couldNotValidate("certificate", String.valueOf(e.getMessage()), "");
        }
        IdentityId asker = context.session(request).identity().id();
        if (!context.sessions().peers().mayAsk(asker, query)) {
            throw ClientContext.notFound("service", query.serviceId());
        }
        return context.sessions()
                .peers()
                .find(asker, query)
                .thenApply(peer -> ApiResponse.ok(new PeerVerdictBody(
                        peer.isPresent(),
                        peer.map(known -> known.identityId()),
                        peer.map(known -> known.identityName()))));
    }

    private ApiResponse list(RequestContext request) {
        AuthenticatedSession session = context.session(request);
        ModelView view = context.view();
        Identity identity = session.identity();
        Set<String> types = configTypes(request, session);
        Query<Service> query = Lists.query(request, SERVICES);
        PostureQueries.Asker asker = asker(request, session, view);
        Optional<WebApps> webApps = webApps(types, session, view);
        return Lists.answer(
                request,
                query,
                candidates(query, identity.id(), view),
                SERVICES,
                view,
                service -> ServiceJson.of(service, session, asker, types, webApps, view));
    }

    private ApiResponse detail(RequestContext request) {
        AuthenticatedSession session = context.session(request);
        ModelView view = context.view();
        Service service = visible(request, session, view);
        Set<String> types = configTypes(request, session);
        return ApiResponse.ok(ServiceJson.of(
                service, session, asker(request, session, view), types, webApps(types, session, view), view));
    }

    /** A tunneler intercepts the URLs that it gets, so it gets them only if every gateway would take its connections. */
    private Optional<WebApps> webApps(Set<String> types, AuthenticatedSession session, ModelView view) {
        return types.contains(GatewayTunnel.CONFIG_TYPE)
                        && session.access()
                                .filter(token -> !token.isBearer() || token.keptFromRouters())
                                .isPresent()
                        && WebApps.exist(view)
                ? context.api().settings().webDomain().map(domain -> new WebApps(view, Optional.of(domain)))
                : Optional.empty();
    }

    private PostureQueries.Asker asker(RequestContext request, AuthenticatedSession session, ModelView view) {
        if (session.access().isPresent()) {
            DeviceState device = context.sessions()
                    .identities()
                    .snapshots()
                    .device(session.identity().id(), session.session().id())
                    .map(ReportedDevice::state)
                    .orElse(DeviceState.SILENT);
            return new PostureQueries.Asker(
                    session.identity().id(),
                    device.withPassedMfaAt(session.session().totpAt()),
                    request.now());
        }
        return PostureQueries.Asker.of(
                session.identity().id(), session.session().id(), view, request.now());
    }

    private ApiResponse terminators(RequestContext request) {
        ModelView view = context.view();
        Service service = visible(request, context.session(request), view);
        return Lists.answer(request, context.fabric().terminators(service.id()), TERMINATORS, view, status -> {
            ObjectNode out = Shapes.base(status.terminator(), "terminators", List.of());
            out.put("identity", status.terminator().instanceId());
            out.put("routerId", status.terminator().routerId().value());
            out.put("serviceId", service.id().value());
            out.set("service", Shapes.ref("services", service.id().value(), service.name()));
            return out;
        });
    }

    private CompletionStage<ApiResponse> routers(RequestContext request) {
        return context.sessions()
                .arrivals()
                .of(request.header("session-token").stream().toList())
                .thenApply(_ -> knownRouters(request));
    }

    private ApiResponse knownRouters(RequestContext request) {
        AuthenticatedSession session = context.sessionForRouters(request);
        ModelView view = context.view();
        request.header("session-token").ifPresent(token -> checkToken(token, request.variable("id"), session));
        Service service = visible(request, session, view);
        IdentityId identity = session.identity().id();
        // The request does not say what the routers are for, and a host cannot bind at those of a grant.
        boolean hosts = view.policies().allows(identity, service.id(), PolicyType.BIND)
                && !view.policies().routers(identity, service.id()).isEmpty()
                && (!view.policies().allows(identity, service.id(), PolicyType.DIAL)
                        || view.policies().hasGrant(identity, service.id()));
        List<RouterId> shared =
                List.copyOf(Vouching.routers(view, identity, service.id(), hosts ? PolicyType.BIND : PolicyType.DIAL));
        ObjectNode out = Json.object();
        out.set("edgeRouters", RouterJson.all(shared, view, context.fabric()));
        return ApiResponse.ok(out);
    }

    /** Answers 401 if the token is invalid, so that the SDK opens a new service session (protocol/05 section 12). */
    private void checkToken(String token, String service, AuthenticatedSession session) {
        try {
            ServiceSessionClaims claims =
                    context.sessions().serviceSessionTokens().verify(token);
            if (context.sessions().serviceSessions().find(session, claims).isEmpty()
                    || !claims.serviceId().value().equals(service)) {
                throw ApiErrors.unauthorized();
            }
        } catch (InvalidTokenException _) {
            throw ApiErrors.unauthorized();
        }
    }

    /**
     * The services that the query can match. SDKs query a service by its name before they dial or bind. Such a query looks up only the named
     * services.
     */
    private static Collection<Service> candidates(Query<Service> query, IdentityId identity, ModelView view) {
        Optional<Set<String>> names = query.pinned("name");
        return names.isEmpty()
                ? visible(identity, view)
                : names.get().stream()
                        .flatMap(name -> view.find(Services.TYPE, Services.BY_NAME, name).stream())
                        .filter(service -> sees(identity, service.id(), view))
                        .sorted(BY_ID)
                        .toList();
    }

    private static boolean sees(IdentityId identity, ServiceId service, ModelView view) {
        return view.policies().allows(identity, service, PolicyType.DIAL)
                || view.policies().allows(identity, service, PolicyType.BIND);
    }

    /**
     * The services that the identity may dial or bind, ordered by id. Most requests want one page. So where the identity sees a good part of all services,
     * these are read in their order, and only up to the end of the page.
     */
    private static Collection<Service> visible(IdentityId identity, ModelView view) {
        Set<ServiceId> seen = view.policies().services(identity);
        if (seen.size() < view.count(Services.TYPE) / GOOD_PART) {
            return seen.stream()
                    .flatMap(id -> view.get(Services.TYPE, id).stream())
                    .sorted(BY_ID)
                    .toList();
        }
        return new AbstractCollection<>() {
            @Override
            public Iterator<Service> iterator() {
                return view.all(Services.TYPE).stream()
                        .filter(service -> seen.contains(service.id()))
                        .iterator();
            }

            @Override
            public int size() {
                return seen.size();
            }
        };
    }

    private static Service visible(RequestContext request, AuthenticatedSession session, ModelView view) {
        ServiceId id = request.id("id", ServiceId::new);
        IdentityId identity = session.identity().id();
        return view.get(Services.TYPE, id)
                .filter(_ -> sees(identity, id, view))
                .orElseThrow(() -> ClientContext.notFound("service", id.value()));
    }

    /** The config types of the request. If it has none, the config types of the log-in. */
    private static Set<String> configTypes(RequestContext request, AuthenticatedSession session) {
        List<String> asked = request.parameters("configTypes");
        if (asked.isEmpty()) {
            return new HashSet<>(session.session().configTypes());
        }
        Set<String> types = new HashSet<>();
        asked.forEach(value -> types.addAll(List.of(value.split(","))));
        return types;
    }
}
