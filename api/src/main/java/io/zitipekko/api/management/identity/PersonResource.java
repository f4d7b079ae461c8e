package io.zitipekko.api.management.identity;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RevokedAccount;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.DeviceInvitations;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.PreparedPeople;
import io.zitipekko.actors.model.type.people.ReportedHost;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.actors.model.type.people.Twins;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.bodies.GroupBody;
import io.zitipekko.bodies.InvitationBody;
import io.zitipekko.bodies.PersonBody;
import io.zitipekko.bodies.PersonBodyBuilder;
import io.zitipekko.bodies.RevokedAccountBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * People with their devices and SSH keys, and the list of groups. Only administrators change them, because groups give access. OpenZiti
 * has no such resource.
 */
public final class PersonResource extends EntityResource<Person> {

    static final String COLLECTION = "people";

    /** No such permission can be given, so this admits administrators, also read-only ones. */
    private static final Access READ = Access.permission("person", Access.Action.READ);

    private static final SymbolTable<Person> SYMBOLS = Symbols.<Person>base()
            .string("name", Person::name)
            .string("email", Person::email)
            .string("displayName", Person::displayName)
            .string("providerId", Person::providerId)
            .string("state", PersonResource::state)
            .strings("groups", Person::groups)
            .build();

    private static final SymbolTable<String> GROUP_SYMBOLS =
            SymbolTable.<String>of(key -> key).string("name", key -> key).build();

    private static final SymbolTable<RevokedAccount> ACCOUNT_SYMBOLS = Symbols.<RevokedAccount>base()
            .string("name", RevokedAccount::name)
            .string("issuer", RevokedAccount::issuer)
            .string("subject", RevokedAccount::subject)
            .build();

    public PersonResource(ManagementContext context) {
        super(
                context,
                COLLECTION,
                action -> action == Access.Action.READ ? READ : Access.ADMIN,
                People.TYPE,
                SYMBOLS,
                List.of());
    }

    @Override
    public void addTo(ApiRoutes.Builder routes) {
        addReadsTo(routes);
        routes.post(COLLECTION + "/invite", Access.ADMIN, this::invite)
                .post(COLLECTION + "/prepare", Access.ADMIN, this::prepare)
                .post(COLLECTION + "/account", Access.ADMIN, new PersonAccounts(context, this)::link)
                .post(COLLECTION + "/merge", Access.ADMIN, this::merge)
                .patch(COLLECTION + "/{id}", Access.ADMIN, this::patch)
                .delete(COLLECTION + "/{id}", Access.ADMIN, this::delete)
                .delete(COLLECTION + "/{id}/mfa", Access.ADMIN, this::removeMfa)
                .get("named-people", READ, ApiHandler.direct(this::named))
                .get("revoked-accounts", READ, ApiHandler.direct(this::revokedAccounts))
                .get("groups", READ, ApiHandler.direct(this::groups));
        String keys = COLLECTION + "/{id}/ssh-keys";
        SshKeyChanges changes = new SshKeyChanges(context.writes(), context.ids());
        routes.get(keys, READ, ApiHandler.direct(this::sshKeys))
                .post(
                        keys,
                        Access.ADMIN,
                        request -> changes.add(request, request.author(), owner(request))
                                .thenApply(key -> ApiResponse.ok(key).withStatus(201)))
                .delete(
                        keys + "/{keyId}",
                        Access.ADMIN,
                        request -> changes.remove(request, request.author(), owner(request))
                                .thenApply(_ -> ApiResponse.empty()));
    }

    private CompletionStage<ApiResponse> removeMfa(RequestContext request) {
        PersonId person = owner(request);
        return context.writes()
                .derived(request.author(), view -> IdentityActions.reset(view, TotpApps.of(view, person), request))
                .thenApply(_ -> ApiResponse.empty());
    }

    private ApiResponse sshKeys(RequestContext request) {
        return Lists.whole(Bodies.json(SshKeyChanges.all(context.model().view(), owner(request))));
    }

    private PersonId owner(RequestContext request) {
        return context.model()
                .view()
                .get(People.TYPE, request.id("id", PersonId::new))
                .map(Person::id)
                .orElseThrow(() -> ApiErrors.notFound("no person has this id: see 'list people'"));
    }

    /** A list with the person whom a command's text means, or an empty one. */
    private ApiResponse named(RequestContext request) {
        Reading reading = context.reading(request);
        String name = request.parameter("name").orElseThrow(() -> ApiErrors.required("name"));
        ArrayNode found = Json.array();
        People.byIdOrName(reading.view(), name).ifPresent(person -> found.add(json(person, reading)));
        return Lists.whole(found);
    }

    static String state(Person person) {
        return person.revokedAt() != null ? "revoked" : person.active() ? "active" : "deactivated";
    }

    @Override
    protected void describe(Person person, ObjectNode out, Reading reading) {
        out.setAll(Bodies.json(body(person, reading)));
    }

    PersonBody body(Person person, Reading reading) {
        ModelView view = reading.view();
        return PersonBodyBuilder.builder()
                .entity(fields(person))
                .name(person.name())
                .state(state(person))
                .email(person.email())
                .userName(person.userName())
                .displayName(person.displayName())
                .providerId(person.providerId())
                .provider(providerName(view, person.providerId()))
                .subject(person.subject())
                .provisioned(person.provisioned())
                .prepared(person.isPrepared())
                .groups(List.copyOf(person.groups()))
                .localGroups(List.copyOf(LocalGroups.handedOver(person, null).localGroups()))
                .localRights(LocalGroups.rights(view, person))
                .devices(Devices.ends(view, person.id()).stream()
                        .map(device -> body(device, person, reading))
                        .toList())
                .build();
    }

    private static PersonBody.Device body(Device device, Person owner, Reading reading) {
        Identity identity = reading.view().get(Identities.TYPE, device.id()).orElseThrow();
        ReportedHost reported = ReportedHost.of(identity);
        return new PersonBody.Device(
                device.id().value(),
                identity.name(),
                DeviceNames.host(reading.view(), identity, owner),
                reported.name(),
                reported.system(),
                state(device, identity, reading),
                device.lastLogin());
    }

    private static @Nullable String providerName(ModelView view, @Nullable String id) {
        return id == null
                ? null
                : view.get(SsoProviders.TYPE, new SsoProviderId(id))
                        .map(SsoProvider::name)
                        .orElse(id);
    }

    private static String state(Device device, Identity identity, Reading reading) {
        Verdict verdict = Verdicts.ofNextLogin(reading.view(), identity.id(), reading.now());
        if (verdict.isDisabled()) {
            return "disabled";
        }
        if (DeviceInvitations.isInvited(reading.view(), device)) {
            return "invited";
        }
        if (!verdict.holds()) {
            return "expired";
        }
        return reading.fabric().isOnline(device.id()) ? "online" : "offline";
    }

    /** Changes only the local groups. All else is the provider's, or fixed. */
    @Override
    protected Person read(Fields<Person> fields, String id, Instant now) {
        Person before = Objects.requireNonNull(fields.before(), "people are created by invitations and logins");
        return changed(before, fields.as(PersonBody.Patch.class).localGroups(), now);
    }

    /** With these local groups, as an administrator writes them. */
    public static Person inGroups(Person person, List<String> groups, ModelView view) {
        return person.withLocalGroups(groups.stream()
                .map(group -> person.localGroups().contains(group) ? group : GroupNames.ofLocal(view, group))
                .collect(Collectors.toSet()));
    }

    /** @param localGroups empty keeps the person's */
    Person changed(Person before, Optional<List<String>> localGroups, Instant now) {
        return inGroups(
                before.withMeta(before.meta().touched(now)),
                localGroups.orElse(List.copyOf(before.localGroups())),
                context.model().view());
    }

    private CompletionStage<ApiResponse> patch(RequestContext request) {
        if (!request.jsonObject().has("localGroups")) {
            throw ApiErrors.required("localGroups");
        }
        return change(
                request,
                before -> List.of(
                        new Change.Put<>(People.TYPE, entity(request.jsonObject(), before, request.now()), before)));
    }

    /** Creates a device with an enrollment token, and its person if there is none of this name. */
    private static boolean administersByAccount(ModelView view, Person person) {
        return SsoProviders.of(view, person)
                .filter(provider -> provider.hasAccounts() && SsoAdministrators.includes(view, provider, person))
                .isPresent();
    }

    private CompletionStage<ApiResponse> invite(RequestContext request) {
        InvitationBody.Request body = request.body(InvitationBody.Request.class);
        String name = body.name();
        String host = body.host().orElse("");
        Set<String> attributes = new TreeSet<>(body.roleAttributes().orElse(List.of()));
        IdentityId device = new IdentityId(context.ids().next());
        Enrollment enrollment =
                context.enrollments().prepareDevice(device, Expiry.checked(body.expiresAt(), request.now()));
        return context.writes()
                .derived(request.author(), view -> {
                    Person before = invited(view, name).orElse(null);
                    Person person = changed(
                            before != null ? before : added(view, name, body.provider(), body.force(), request),
                            body.localGroups(),
                            request.now());
                    if (before != null && administersByAccount(view, person) && !administersByAccount(view, before)) {
                        throw ApiErrors.couldNotValidate(
                                "localGroups",
                                "these groups would make '" + PlainText.of(person.name())
                                        + "' an administrator, which an invitation does not do: leave that group out, and change their account",
                                null);
                    }
                    List<Change> changes = new ArrayList<>(lapsed(view, person, request.now()));
                    // A change would end the person's session in the portal.
                    if (before == null || !before.localGroups().equals(person.localGroups())) {
                        changes.add(new Change.Put<>(People.TYPE, person, before));
                    }
                    for (Change change :
                            DeviceInvitations.create(view, person, enrollment, host, null, request.now())) {
                        changes.add(
                                change instanceof Change.Put<?> put && put.entity() instanceof Identity identity
                                        ? new Change.Put<>(
                                                Identities.TYPE, identity.withRoleAttributes(attributes), null)
                                        : change);
                    }
                    return changes;
                })
                .thenApply(_ -> {
                    Reading reading = context.reading(request);
                    Optional<Person> owner = Devices.owner(reading.view(), device);
                    return ApiResponse.ok(new InvitationBody(
                                    device.value(),
                                    enrollment.jwt(),
                                    owner.map(person -> body(person, reading)),
                                    owner.flatMap(person -> PreparedPeople.notice(reading.view(), person))
                                            .orElse(null)))
                            .withStatus(201);
                });
    }

    private Person added(
            ModelView view, String name, Optional<String> provider, Optional<Boolean> force, RequestContext request) {
        return PreparedPeople.create(
                view,
                new PersonId(context.ids().next()),
                name,
                provider.orElse(""),
                force.orElse(false),
                request.now());
    }

    /** Adds a colleague and their groups, without a device. */
    private CompletionStage<ApiResponse> prepare(RequestContext request) {
        PersonBody.Preparation body = request.body(PersonBody.Preparation.class);
        String name = body.name();
        ModelView view = context.model().view();
        if (PersonNames.fitsAnybody(view, name)) {
            throw ApiErrors.couldNotValidate(
                    "name", "'" + PlainText.of(name) + "' exists: change their groups with 'edge update person'", name);
        }
        Person person =
                changed(added(view, name, body.provider(), body.force(), request), body.localGroups(), request.now());
        if (!person.isPrepared()) {
            throw ApiErrors.couldNotValidate(
                    "name",
                    "no SSO provider has the domain of '" + PlainText.of(name)
                            + "': give an e-mail address, and name its provider with --provider",
                    name);
        }
        return context.writes()
                .put(request.author(), List.of(new Change.Put<>(People.TYPE, person, null)))
                .thenApply(_ -> {
                    Reading reading = context.reading(request);
                    String notice =
                            PreparedPeople.notice(reading.view(), person).orElse("");
                    return ApiResponse.ok(new PersonBody.Prepared(body(person, reading), notice))
                            .withStatus(201);
                });
    }

    private CompletionStage<ApiResponse> merge(RequestContext request) {
        PersonBody.Merge body = request.body(PersonBody.Merge.class);
        Person invited = meant("invited", body.invited());
        Person known = meant("into", body.into());
        ModelView view = context.model().view();
        PersonId left = Twins.survivor(view, invited, known).id();
        return context.writes()
                .put(request.author(), PersonMerges.of(view, invited, known, body, request.now()))
                .thenApply(commit -> ApiResponse.ok(
                        json(commit.after().get(People.TYPE, left).orElseThrow(), context.reading(request))));
    }

    /** Twins share their address, so an exact name counts even if it could mean both. */
    private Person meant(String field, String given) {
        String text = given.replaceFirst("^person:", "");
        ModelView view = context.model().view();
        return People.byId(view, text)
                .or(() -> People.byName(view, text))
                .or(() -> People.byIdOrName(view, text))
                .orElseThrow(() -> ApiErrors.couldNotValidate(
                        field, "'" + PlainText.of(text) + "' is no person: see 'list people'", text));
    }

    /** The person whom an invitation of this name is for; empty if it creates one. */
    public static Optional<Person> invited(ModelView view, String name) {
        Person before = People.byName(view, name)
                .filter(known -> known.providerId() == null)
                .or(() -> People.byIdOrName(view, name))
                .orElse(null);
        // Somebody else may be meant, and the token would give them this person's access.
        if (before != null && before.providerId() != null && !before.name().equalsIgnoreCase(name)) {
            throw ApiErrors.couldNotValidate(
                    "name",
                    "'" + before.name()
                            + "' logs in at a provider: to invite their device, give this full name. For somebody else, choose another name",
                    name);
        }
        return Optional.ofNullable(before);
    }

    /** Deletes the devices whose invitation has expired or was revoked. */
    private static List<Change> lapsed(ModelView view, Person person, Instant now) {
        return Devices.of(view, person.id()).stream()
                .filter(device -> DeviceInvitations.isLapsed(view, device, now))
                .<Change>map(device -> new Change.Delete(Identities.TYPE, device.id()))
                .toList();
    }

    private ApiResponse revokedAccounts(RequestContext request) {
        ModelView view = context.model().view();
        return Lists.answer(
                request,
                RevokedAccounts.all(view),
                ACCOUNT_SYMBOLS,
                view,
                account -> Bodies.json(new RevokedAccountBody(
                        account.id().value(),
                        account.name(),
                        account.email(),
                        account.issuer(),
                        account.subject(),
                        account.revokedAt(),
                        view.get(People.TYPE, account.id()).isEmpty())));
    }

    /** All groups that have members, and SCIM's empty ones. */
    private ApiResponse groups(RequestContext request) {
        ModelView view = context.model().view();
        Set<String> keys = new TreeSet<>();
        view.all(Groups.TYPE).forEach(group -> keys.add(group.key()));
        view.all(People.TYPE).forEach(person -> keys.addAll(person.groups()));
        Map<String, Integer> ends = view.policies().roleAttributes(Identities.TYPE);
        return Lists.answer(
                request,
                keys,
                GROUP_SYMBOLS,
                view,
                key -> Bodies.json(new GroupBody(
                        key,
                        key,
                        view.find(Groups.TYPE, Groups.BY_KEY, key)
                                .map(Group::name)
                                .orElse(null),
                        view.count(People.TYPE, People.BY_GROUP, key),
                        ends.getOrDefault(ReservedAttributes.GROUP + key, 0))));
    }
}
