package io.zitipekko.api.management.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlap;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.bodies.GrantBody;
import io.zitipekko.bodies.GrantBodyBuilder;
import io.zitipekko.bodies.NewGrant;
import io.zitipekko.bodies.json.Bodies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Grants. Administrators create, extend and end them. OpenZiti has no such resource. */
public final class GrantResource extends EntityResource<Grant> {
    private static final String COLLECTION = "grants";
    private static final String DURATION = "durationSeconds";
    private static final int FEW = 5;
    private static final SymbolTable<Grant> SYMBOLS = Symbols.<Grant>base()
            .string("personId", grant -> Objects.toString(grant.personId(), null))
            .string("identityId", grant -> Objects.toString(grant.identityId(), null))
            .string("serviceId", grant -> grant.serviceId().value())
            .composite("holderName", (grant, view) -> Grants.holderName(view, grant))
            .composite("serviceName", (grant, view) -> Grants.serviceName(view, grant))
            .datetime("expiresAt", Grant::expiresAt)
            .string("reason", Grant::reason)
            .string("grantedBy", Grant::grantedBy)
            .build();

    public GrantResource(ManagementContext context) {
        super(
                context,
                COLLECTION,
                action -> action == Access.Action.READ ? Access.permission("grant", action) : Access.ADMIN,
                Grants.TYPE,
                SYMBOLS,
                List.of());
    }

    @Override
    public void addTo(ApiRoutes.Builder routes) {
        routes.get(COLLECTION + "/preview", Access.ADMIN, ApiHandler.direct(this::preview));
        addReadsTo(routes);
        routes.post(COLLECTION, Access.ADMIN, this::add)
                .post(COLLECTION + "/{id}/extend", Access.ADMIN, this::extend)
                .delete(COLLECTION + "/{id}", Access.ADMIN, this::delete);
    }

    @Override
    protected void describe(Grant grant, ObjectNode out, Reading reading) {
        out.setAll(Bodies.json(body(grant, reading.view())));
    }

    private GrantBody body(Grant grant, ModelView view) {
        Optional<PersonId> person = Optional.ofNullable(grant.personId());
        return GrantBodyBuilder.builder()
                .entity(fields(grant))
                .holder(new GrantBody.Holder(
                        person.map(PersonId::value),
                        Optional.ofNullable(grant.identityId()).map(IdentityId::value)))
                .holderName(Grants.holderName(view, grant))
                .provider(person.flatMap(id -> view.get(People.TYPE, id))
                        .flatMap(holder -> SsoProviders.of(view, holder))
                        .map(SsoProvider::name)
                        .orElse(null))
                .serviceId(grant.serviceId().value())
                .serviceName(Grants.serviceName(view, grant))
                .expiresAt(grant.expiresAt())
                .isExpired(view.expiredGrants().containsKey(grant.id()))
                .reason(grant.reason())
                .grantedBy(grant.grantedBy())
                .grantedById(grant.grantedById())
                .requestId(grant.requestId())
                .alsoAllowedBy(otherPolicies(grant, view))
                .build();
    }

    /** Whoever ends a grant must know that the access stays. */
    private static List<String> otherPolicies(Grant grant, ModelView view) {
        return identities(grant, view)
                .flatMap(id -> view.policies().grants(id, grant.serviceId(), PolicyType.DIAL).stream())
                .filter(id -> Grants.ofPolicy(view, id)
                        .filter(other -> other.holder().equals(grant.holder()))
                        .isEmpty())
                .distinct()
                .limit(FEW)
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .map(ServicePolicy::name)
                .toList();
    }

    private static Stream<IdentityId> identities(Grant grant, ModelView view) {
        return view.policies().selectedIdentities(grant.policyId()).stream();
    }

    /** The grant without its author. */
    @Override
    protected Grant read(Fields<Grant> fields, String id, Instant now) {
        GrantBody.Create body = fields.as(GrantBody.Create.class);
        GrantBody.Holder holder = body.holder();
        if (holder.personId().isPresent() == holder.identityId().isPresent()) {
            throw ApiErrors.couldNotValidate("personId", "give either personId or identityId", null);
        }
        if (body.durationSeconds().isPresent() == body.expiresAt().isPresent()) {
            throw ApiErrors.couldNotValidate(DURATION, "give either " + DURATION + " or expiresAt", null);
        }
        return new Grant(
                new GrantId(id),
                fields.meta(now),
                holder.personId()
                        .map(text -> Fields.id("personId", text, PersonId::new))
                        .orElse(null),
                holder.identityId()
                        .map(text -> Fields.id("identityId", text, IdentityId::new))
                        .orElse(null),
                Fields.id("serviceId", body.serviceId(), ServiceId::new),
                body.expiresAt()
                        .orElseGet(
                                () -> now.plus(duration(body.durationSeconds().orElseThrow()))),
                body.reason(),
                "",
                "",
                null);
    }

    private static Duration duration(long seconds) {
        if (seconds < 1 || seconds > Grants.MAX_DURATION.toSeconds()) {
            throw ApiErrors.couldNotValidate(
                    DURATION,
                    "a grant lasts from 1 second to " + Grants.MAX_DURATION.toDays()
                            + " days. For longer access, use a policy",
                    seconds);
        }
        return Duration.ofSeconds(seconds);
    }

    private CompletionStage<ApiResponse> add(RequestContext request) {
        Caller caller = request.requireCaller();
        Grant grant = read(Fields.create(request.jsonObject()), context.ids().next(), request.now())
                .withGrantedById(caller.identityId().value())
                .withGrantedBy(Devices.owner(context.model().view(), caller.identityId())
                        .map(Person::name)
                        .orElse(caller.name()));
        return context.writes().put(request.author(), Grants.create(grant)).thenApply(commit -> {
            // The commit's state has the grant, however short it is.
            ModelView view = commit.after();

            Service service = view.get(Services.TYPE, grant.serviceId()).orElseThrow();
            return ApiResponse.ok(new NewGrant(
                            body(grant, view),
                            effects(view, grant.holder(), service),
                            Optional.of(notes(grant, service, view))))
                    .withStatus(201);
        });
    }

    private static List<String> notes(Grant grant, Service service, ModelView view) {
        PolicyIndex policies = view.policies();
        List<IdentityId> devices = identities(grant, view).toList();
        List<String> notes = new ArrayList<>();
        if (!policies.selectedPostureChecks(grant.policyId()).isEmpty()
                && devices.stream().noneMatch(id -> policies.allowsUnchecked(id, service.id(), PolicyType.DIAL))) {
            notes.add("Access works only on devices that pass the posture checks.");
        }
        if (ServiceTargets.isChosenByClients(view, service)) {
            List<Overlap> opened = new Overlaps(view)
                    .within(
                            service,
                            other ->
                                    devices.stream().noneMatch(id -> policies.allows(id, other.id(), PolicyType.DIAL)));
            opened.stream().limit(FEW).forEach(overlap -> notes.add("It " + overlap.reach() + "."));
            if (opened.size() > FEW) {
                notes.add("Further services whose target it reaches: " + (opened.size() - FEW) + ".");
            }
        }
        return notes;
    }

    private ApiResponse preview(RequestContext request) {
        ModelView view = context.model().view();
        EntityId holder = request.parameter("personId").isPresent()
                ? named(People.TYPE, "personId", request, view).id()
                : named(Identities.TYPE, "identityId", request, view).id();
        return ApiResponse.ok(effects(view, holder, named(Services.TYPE, "serviceId", request, view)));
    }

    private static <E extends Entity> E named(
            EntityType<E> type, String parameter, RequestContext request, ModelView view) {
        String id = request.parameter(parameter).orElseThrow(() -> ApiErrors.required(parameter));
        return view.get(type, Fields.id(parameter, id, type.idOf()))
                .orElseThrow(() -> ApiErrors.notFound(parameter + " '" + id + "' does not exist"));
    }

    private static GrantBody.Preview effects(ModelView view, EntityId holder, Service service) {
        UnprovenDevices unproven = new UnprovenDevices(view);
        return new GrantBody.Preview(
                unproven.of(holder, service).stream().map(Identity::name).toList(),
                unproven.lifting(holder, service).isPresent(),
                unproven.warning(holder, service));
    }

    private CompletionStage<ApiResponse> extend(RequestContext request) {
        Duration more = duration(request.body(GrantBody.Extension.class).durationSeconds());
        return change(request, before -> {
                    if (context.model().view().expiredGrants().containsKey(before.id())) {
                        throw ApiErrors.notFound("grant '" + before.id() + "' has expired: create another one");
                    }
                    Grant after = before.withMeta(before.meta()
                                    .updated(request.now(), before.meta().tags()))
                            .withExpiresAt(before.expiresAt().plus(more));
                    return List.of(new Change.Put<>(Grants.TYPE, after, before));
                })
                .thenApply(_ -> {
                    Reading reading = context.reading(request);
                    return ApiResponse.ok(json(existing(reading.view(), request), reading));
                });
    }
}
