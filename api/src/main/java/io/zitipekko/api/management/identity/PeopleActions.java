package io.zitipekko.api.management.identity;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RevokedAccount;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.holdings.Holdings;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.bodies.PeopleSummary;
import io.zitipekko.bodies.Who;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Revokes a person or the present members of a group, undoes that, logs them out, or approves their logins. The body's {@code who} names them. */
public final class PeopleActions {

    /** Names the group with which a person was revoked, so that undoing it leaves the others revoked. */
    private static final String REVOKED_WITH = "revokedWithGroup";

    private final ManagementContext context;

    public PeopleActions(ManagementContext context) {
        this.context = context;
    }

    public void addTo(ApiRoutes.Builder routes) {
        routes.post(PersonResource.COLLECTION + "/revoke", Access.ADMIN, this::revoke)
                .post(PersonResource.COLLECTION + "/logout", Access.ADMIN, this::logOut)
                .post(PersonResource.COLLECTION + "/approve", Access.ADMIN, this::approve)
                .post(PersonResource.COLLECTION + "/restore", Access.ADMIN, this::restore)
                .post(PersonResource.COLLECTION + "/undo-revocation", Access.ADMIN, this::restore);
    }

    private static String who(RequestContext request) {
        return request.body(Who.class).who();
    }

    /** The deleted people who were revoked with this group. */
    private static List<RevokedAccount> deleted(Selection who, ModelView view) {
        return view.all(RevokedAccounts.TYPE).stream()
                .filter(account -> who instanceof Selection.OfGroup group
                        && group.key().equals(account.meta().tags().get(REVOKED_WITH)))
                .toList();
    }

    private Selection selection(RequestContext request, boolean undoing) {
        ModelView view = context.model().view();
        String who = who(request);
        Selection found = Selection.of(view, who)
                .orElseThrow(() -> ApiErrors.notFound("'" + PlainText.of(who)
                        + "' is no identity or person"
                        + PersonNames.choosers(view, who)
                                .map(choices ->
                                        ", but a user name at a provider: if you mean its user, write " + choices)
                                .orElse(": see 'list people'. Only --logins takes a user name")));
        if (found.people(view).isEmpty() && (!undoing || deleted(found, view).isEmpty())) {
            throw ApiErrors.notFound(PlainText.of(found.described()) + " has no members: see 'list groups'");
        }
        return found;
    }

    /** Writes the change even if they are revoked already. Otherwise a controller without a quorum would give a receipt. */
    private CompletionStage<ApiResponse> revoke(RequestContext request) {
        Selection who = selection(request, false);
        return context.fabric()
                .revoke(
                        view -> holdings(who, view),
                        () -> context.writes()
                                .derived(
                                        request.author(),
                                        view -> who.people(view).stream()
                                                .<Change>map(person -> new Change.Put<>(
                                                        People.TYPE, revoked(person, who, request.now()), person))
                                                .toList()),
                        IdentityActions.CONFIRMED_WITHIN)
                .thenApply(receipt -> ApiResponse.ok(new PeopleSummary.Revoked(receipt.body(), summary(who))));
    }

    private CompletionStage<ApiResponse> logOut(RequestContext request) {
        Selection who = selection(request, false);
        Restoration options = Restoration.ofLogout(request, context.model().view());
        return options.leaveOut(context, request, view -> holdings(who, view))
                .thenCompose(_ -> context.fabric()
                        .revoke(
                                view -> holdings(who, view),
                                () -> context.writes()
                                        .derived(request.author(), view -> loggingOut(who, view, request.now())),
                                IdentityActions.CONFIRMED_WITHIN))
                .thenApply(receipt -> {
                    // The list comes last, so that it has whatever a thief has added meanwhile.
                    ModelView view = context.model().view();
                    return ApiResponse.ok(new PeopleSummary.LoggedOut(
                            new PeopleSummary.Revoked(receipt.body(), summary(who)),
                            options.left(view, holdings(who, view), request.now())));
                });
    }

    private static List<Change> loggingOut(Selection who, ModelView view, Instant now) {
        Holdings held = holdings(who, view);
        return Stream.concat(
                        held.identities().stream().flatMap(id -> IdentityActions.firstSessions(view, id).stream()),
                        held.logOut(view, now).stream())
                .toList();
    }

    /** Not derived again after a conflict, because the change that came between may be another theft. */
    private CompletionStage<ApiResponse> approve(RequestContext request) {
        Selection who = selection(request, false);
        ModelView view = context.model().view();
        List<Person> people = who.people(view).stream()
                .filter(person -> who instanceof Selection.OfPerson
                        ? FreshLogins.isApprovable(view, person)
                        : FreshLogins.isWaiting(view, person))
                .toList();
        if (people.stream().anyMatch(Person::blocked)) {
            throw ApiErrors.couldNotValidate(
                    "who",
                    PlainText.of(who.described())
                            + " is revoked or deactivated: let them in first, as with 'revoke --undo'",
                    who(request));
        }
        ApiResponse answer = ApiResponse.ok(new PeopleSummary.Approved(
                people.stream().map(Person::name).sorted().toList()));
        List<Change> changes = people.stream()
                .<Change>map(person ->
                        new Change.Put<>(People.TYPE, FreshLogins.approved(view, person, request.now()), person))
                .toList();
        return changes.isEmpty()
                ? CompletableFuture.completedStage(answer)
                : context.writes().put(request.author(), changes).thenApply(_ -> answer);
    }

    private static Holdings holdings(Selection who, ModelView view) {
        return Holdings.of(view, who.people(view));
    }

    private static Person revoked(Person person, Selection who, Instant now) {
        Map<String, Object> tags = new HashMap<>(person.meta().tags());
        if (!(who instanceof Selection.OfGroup group)) {
            tags.remove(REVOKED_WITH);
        } else if (person.revokedAt() == null) {
            tags.put(REVOKED_WITH, group.key());
        }
        return person.withMeta(person.meta().updated(now, tags))
                .withRevokedAt(
                        who instanceof Selection.OfGroup ? Objects.requireNonNullElse(person.revokedAt(), now) : now);
    }

    private CompletionStage<ApiResponse> restore(RequestContext request) {
        RevokedAccount account =
                RevokedAccounts.named(context.model().view(), who(request)).orElse(null);
        Restoration restoration = Restoration.of(request);
        if (account != null) {
            return restoration
                    .run(
                            context,
                            request,
                            view -> Holdings.of(view, List.of()),
                            _ -> List.of(new Change.Delete(RevokedAccounts.TYPE, account.id())))
                    .thenApply(credentials -> ApiResponse.ok(new PeopleSummary.Restored(
                            summary("deleted person '" + account.name() + "'", provider(account), List.of(), Set.of()),
                            credentials)));
        }
        Selection who = selection(request, true);
        return restoration
                .run(
                        context,
                        request,
                        // One person's list does not depend on a revocation, because SCIM alone may keep them out.
                        view -> who instanceof Selection.OfPerson
                                ? holdings(who, view)
                                : Holdings.of(view, revokedAs(who, view).toList()),
                        view -> Stream.concat(
                                        deleted(who, view).stream()
                                                .map(gone -> new Change.Delete(RevokedAccounts.TYPE, gone.id())),
                                        revokedAs(who, view)
                                                .<Change>map(person -> new Change.Put<>(
                                                        People.TYPE,
                                                        restored(person, restoration, view, request.now()),
                                                        person)))
                                .toList())
                .thenApply(credentials -> ApiResponse.ok(new PeopleSummary.Restored(summary(who), credentials)));
    }

    /** Where a deleted person can join again. */
    private @Nullable String provider(RevokedAccount account) {
        return context.model().view().all(SsoProviders.TYPE).stream()
                .filter(provider -> provider.issuer().equals(account.issuer()))
                .map(SsoProvider::name)
                .findFirst()
                .orElse(null);
    }

    /** Members of a group who were revoked by themselves stay so. Somebody who is only deactivated loses their earlier tokens too. */
    private static Stream<Person> revokedAs(Selection who, ModelView view) {
        return who.people(view).stream()
                .filter(person -> who instanceof Selection.OfGroup group
                        ? group.key().equals(person.meta().tags().get(REVOKED_WITH))
                        : person.blocked());
    }

    /** An undo that leaves nothing out is the approval that its own logout would need, but not that of an earlier theft. */
    private static Person restored(Person person, Restoration restoration, ModelView view, Instant now) {
        Map<String, Object> tags = new HashMap<>(person.meta().tags());
        tags.remove(REVOKED_WITH);
        Person restored = People.loggedOut(
                person.withMeta(person.meta().updated(now, tags)).withRevokedAt(null), now);
        boolean approves = restoration.without().isEmpty()
                && !FreshLogins.needsApproval(view, person)
                && FreshLogins.needsApproval(view, restored);
        return approves ? FreshLogins.approved(view, restored, now) : restored;
    }

    /** The state after the change. */
    private PeopleSummary summary(Selection who) {
        ModelView view = context.model().view();
        String provider = who instanceof Selection.OfPerson one
                ? SsoProviders.of(view, one.person()).map(SsoProvider::name).orElse(null)
                : null;
        return summary(who.described(), provider, who.people(view), who.devices(view));
    }

    private PeopleSummary summary(String who, @Nullable String provider, List<Person> people, Set<IdentityId> devices) {
        ModelView view = context.model().view();
        return new PeopleSummary(
                who,
                provider,
                people.size(),
                people.stream().filter(Person::blocked).count(),
                people.stream()
                        .filter(person -> FreshLogins.isWaiting(view, person))
                        .count(),
                devices.size(),
                devices.stream()
                        .flatMap(id -> view.get(Identities.TYPE, id).stream())
                        .filter(identity -> identity.disabledAt() != null)
                        .count(),
                TwinNotices.of(view, people));
    }
}
