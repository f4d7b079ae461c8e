package io.zitipekko.api.management.identity;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.holdings.Holdings;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.bodies.IdentitySummary;
import io.zitipekko.bodies.RestoredCredential;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Actions on an identity: disable and enable it, remove its second factor, and explain its access to a service. protocol/06 section 6.1. */
public final class IdentityActions {
    private static final String IDENTITY = IdentityResource.COLLECTION + "/{id}/";
    private static final Access UPDATE = Access.permission("identity", Access.Action.UPDATE);
    /** Maximum number of API sessions that one change deletes, so that other changes do not wait long. */
    private static final int ENDED_AT_ONCE = 100;

    private static final long MAX_MINUTES = Duration.ofDays(36_500).toMinutes();

    /** Leaves time for the commit within the limit of a request. */
    static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(5);

    private final ManagementContext context;

    public IdentityActions(ManagementContext context) {
        this.context = context;
    }

    public void addTo(ApiRoutes.Builder routes) {
        routes.post(IDENTITY + "disable", UPDATE, this::disable)
                // The receipt names services, routers and other identities.
                .post(IDENTITY + "revoke", Access.ADMIN, this::revoke)
                .post(IDENTITY + "logout", Access.ADMIN, this::logOut)
                .post(IDENTITY + "undo-revocation", Access.ADMIN, this::restore)
                .post(IDENTITY + "enable", UPDATE, this::enable)
                .get(
                        IDENTITY + "policy-advice/{serviceId}",
                        Access.permission("service", Access.Action.READ),
                        ApiHandler.direct(this::advise))
                .delete(IDENTITY + "mfa", UPDATE, this::removeMfa);
    }

    private CompletionStage<ApiResponse> disable(RequestContext request) {
        ObjectNode body = request.jsonObject();
        if (!body.hasNonNull("durationMinutes")) {
            throw ApiErrors.required("durationMinutes");
        }
        long minutes = Math.min(MAX_MINUTES, Fields.integer("durationMinutes", body.get("durationMinutes")));
        @Nullable Instant until = minutes > 0 ? request.now().plus(Duration.ofMinutes(minutes)) : null;
        return context.writes()
                .derived(request.author(), view -> disabling(view, request, until))
                .thenApply(_ -> ApiResponse.empty());
    }

    /** Writes the change even if the identity is disabled already. Otherwise a controller without a quorum would give a receipt. */
    private CompletionStage<ApiResponse> revoke(RequestContext request) {
        Identity identity = administered(request);
        return context.fabric()
                .revoke(
                        _ -> Holdings.of(identity.id()),
                        () -> context.writes().derived(request.author(), view -> disabling(view, request, null)),
                        CONFIRMED_WITHIN)
                .thenApply(receipt -> ApiResponse.ok(new IdentitySummary.Revoked(receipt.body(), summary(identity))));
    }

    /** It also works for the default administrator, who cannot be disabled. */
    private CompletionStage<ApiResponse> logOut(RequestContext request) {
        Identity identity = administered(request);
        Restoration options = Restoration.ofLogout(request, context.model().view());
        return options.leaveOut(context, request, _ -> Holdings.of(identity.id()))
                .thenCompose(_ -> context.fabric()
                        .revoke(
                                _ -> Holdings.of(identity.id()),
                                () -> context.writes()
                                        .derived(
                                                request.author(),
                                                view -> loggingOut(
                                                        view,
                                                        IdentityLookup.existing(
                                                                view,
                                                                identity.id().value()),
                                                        request.now())),
                                CONFIRMED_WITHIN))
                .thenApply(receipt -> {
                    // The list comes last, so that it has whatever a thief has added meanwhile.
                    List<RestoredCredential> left =
                            options.left(context.model().view(), Holdings.of(identity.id()), request.now());
                    return ApiResponse.ok(new IdentitySummary.LoggedOut(
                            new IdentitySummary.Revoked(receipt.body(), summary(identity)), left));
                });
    }

    private static List<Change> loggingOut(ModelView view, Identity identity, Instant now) {
        List<Change> changes = new ArrayList<>(Holdings.of(identity.id()).logOut(view, now));
        changes.addAll(firstSessions(view, identity.id()));
        return changes;
    }

    /** The deletions of up to {@value #ENDED_AT_ONCE} API sessions. The controller refuses the others, and deletes them later in small batches. */
    static List<Change> firstSessions(ModelView view, IdentityId identity) {
        return view.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, identity).stream()
                .limit(ENDED_AT_ONCE)
                .<Change>map(session -> new Change.Delete(ApiSessions.TYPE, session.id()))
                .toList();
    }

    /** Enables an identity, and lists the credentials that work again. */
    private CompletionStage<ApiResponse> restore(RequestContext request) {
        Identity identity = administered(request);
        return Restoration.of(request)
                .run(context, request, _ -> Holdings.of(identity.id()), view -> enabling(view, request))
                .thenApply(credentials -> ApiResponse.ok(new IdentitySummary.Restored(summary(identity), credentials)));
    }

    /** Names the provider of a device, because a session there can enroll another one. */
    private IdentitySummary summary(Identity identity) {
        ModelView view = context.model().view();
        Optional<Person> owner = Devices.owner(view, identity.id());
        return new IdentitySummary(
                identity.id().value(),
                identity.name(),
                owner.map(person -> PersonNames.unique(view, person)),
                owner.map(_ -> DeviceNames.of(view, identity)),
                owner.flatMap(person -> SsoProviders.of(view, person)).map(SsoProvider::name),
                owner.map(_ -> FreshLogins.protects(view, identity.id())),
                owner.map(person -> FreshLogins.isWaiting(view, person)),
                TwinNotices.of(view, identity));
    }

    private List<Change> disabling(ModelView view, RequestContext request, @Nullable Instant until) {
        Identity before = IdentityLookup.existing(view, request.variable("id"));
        // An earlier end enables the identity sooner.
        if (!request.requireCaller().hasRightsOf(before) || (until != null && before.disabled(until))) {
            IdentityResource.checkMayActAs(before, request, view);
        }
        if (before.defaultAdmin()) {
            throw ApiErrors.canNotBeUpdated(
                    "the default administrator cannot be disabled: change its password, and end its logins with 'revoke --logins'");
        }
        List<Change> changes = new ArrayList<>();
        changes.addAll(Devices.disable(before, request.now(), until, view));
        changes.addAll(firstSessions(view, before.id()));
        return changes;
    }

    /** Enables an identity again, also after too many wrong passwords or codes. */
    private CompletionStage<ApiResponse> enable(RequestContext request) {
        return context.writes()
                .derived(request.author(), view -> enabling(view, request))
                .thenApply(_ -> ApiResponse.empty());
    }

    private List<Change> enabling(ModelView view, RequestContext request) {
        Identity before = administered(request);
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Put<>(Identities.TYPE, before.withDisabled(null, null), before));
        TotpApps.working(view, before.id()).stream()
                .filter(mfa -> mfa.wrongCodes() > 0)
                .forEach(mfa -> changes.add(new Change.Put<>(Mfas.TYPE, mfa.withoutWrongCodes(), mfa)));
        return changes;
    }

    private Identity administered(RequestContext request) {
        return IdentityResource.administered(context.reading(request), request, request.variable("id"));
    }

    private ApiResponse advise(RequestContext request) {
        Reading reading = context.reading(request);
        ModelView view = reading.view();
        Identity identity = IdentityLookup.existing(view, request.variable("id"));
        Service service = view.get(Services.TYPE, request.id("serviceId", ServiceId::new))
                .filter(known -> !known.fabricOnly())
                .orElseThrow(ApiErrors::notFound);
        // As in OpenZiti, the routers are those of the policies, also if they are disabled or the identity is a
        // tunneler.
        Set<RouterId> ofService = view.policies().routers(service.id());
        Set<RouterId> ofIdentity = new HashSet<>(view.policies().routers(identity.id()));
        Set<String> common = new TreeSet<>();
        for (PolicyType type : PolicyType.values()) {
            for (RouterId router : view.policies().routers(identity.id(), service.id(), type)) {
                // A grant brings its own routers.
                ofIdentity.add(router);
                common.add(router.value());
            }
        }
        ObjectNode out = Json.object();
        out.put("identityId", identity.id().value());
        out.set("identity", Shapes.ref(IdentityResource.COLLECTION, identity.id(), identity.name()));
        out.put("serviceId", service.id().value());
        out.set("service", Shapes.ref("services", service.id(), service.name()));
        for (PolicyType type : PolicyType.values()) {
            if (ClientKind.permits(view, identity, service.id(), type)) {
                out.put("is" + Words.of(type) + "Allowed", true);
            }
        }
        if (!ofIdentity.isEmpty()) {
            out.put("identityRouterCount", ofIdentity.size());
        }
        if (!ofService.isEmpty()) {
            out.put("serviceRouterCount", ofService.size());
        }
        ArrayNode routers = Json.array();
        for (String id : common) {
            RouterId routerId = new RouterId(id);
            String name =
                    view.get(EdgeRouters.TYPE, routerId).map(EdgeRouter::name).orElse(id);
            routers.add(Shapes.ref("edge-routers", routerId, name)
                    .put("isOnline", reading.fabric().router(routerId).isPresent()));
        }
        out.set("commonRouters", routers.isEmpty() ? NullNode.getInstance() : routers);
        ObjectNode answer = Json.object();
        answer.set("data", out);
        answer.putNull("meta");
        return ApiResponse.json(200, answer);
    }

    /**
     * Removes the second factor of a user who has lost the authenticator app and the recovery codes. Succeeds even if there is none. A device
     * that shares its person's apps loses all of them, because any one would keep the user from setting up a new one.
     */
    private CompletionStage<ApiResponse> removeMfa(RequestContext request) {
        return context.writes()
                .derived(request.author(), view -> removingMfa(view, administered(request), request))
                .thenApply(_ -> ApiResponse.empty());
    }

    /** The changes for a reset of these apps. A caller who counts on keeping the logins must learn that they end. */
    static List<Change> reset(ModelView view, List<Mfa> apps, RequestContext request) {
        if (request.parameter("keepLogins").filter("true"::equals).isPresent()) {
            throw ApiErrors.couldNotValidate(
                    "keepLogins",
                    "a reset always ends the logins that gave a code, because the app may be stolen: leave the parameter out",
                    true);
        }
        return TotpApps.reset(view, apps, request.now());
    }

    private static List<Change> removingMfa(ModelView view, Identity identity, RequestContext request) {
        List<Mfa> apps = TotpApps.of(view, identity.id());
        // The same apps may guard an administrator's logins.
        apps.stream()
                .flatMap(app -> TotpApps.users(view, app).stream())
                .distinct()
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .forEach(user -> IdentityResource.checkMayActAs(user, request, view));
        List<Change> changes = new ArrayList<>(reset(view, apps, request));
        view.find(Mfas.TYPE, Mfas.BY_IDENTITY, identity.id().value())
                .filter(begun -> !begun.verified())
                .ifPresent(begun -> changes.add(new Change.Delete(Mfas.TYPE, begun.id())));
        return changes;
    }
}
