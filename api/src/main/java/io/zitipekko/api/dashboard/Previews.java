package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.history.use.NetworkUse;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.management.network.AccessPreview;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the changes of a dry run would do. It reads them from the changes and the two states, so it needs no case for a form. One instance
 * for each request.
 */
final class Previews {
    private static final String ENDS_OWN_LOGIN =
            "This ends your own login, and only another administrator can undo it.";

    private final ModelView view;
    private final List<Change> changes;
    private final ModelView next;
    private final RequestContext request;
    private final SideEffects effects;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** The people, and the identities by themselves, whom the changes concern. */
    private final Set<EntityId> holders = new LinkedHashSet<>();

    /** @throws ModelException if the writer would refuse the changes */
    Previews(ModelView view, List<Change> changes, RequestContext request) {
        this.view = view;
        this.changes = withFixedNames(changes, after(view, changes));
        this.next = after(view, this.changes);
        this.request = request;
        this.effects = new SideEffects(view, next, request.now());
    }

    /** A new device's name has a random part, which would make each preview differ from the one before. */
    private static List<Change> withFixedNames(List<Change> changes, ModelView next) {
        return changes.stream()
                .map(change -> change instanceof Change.Put<?> put
                                && put.expected() == null
                                && put.entity() instanceof Identity added
                        ? Devices.owner(next, added.id())
                                .<Change>map(owner -> new Change.Put<>(
                                        Identities.TYPE, added.withName(owner.name() + "-new-device-00000000"), null))
                                .orElse(change)
                        : change)
                .toList();
    }

    private static ModelView after(ModelView before, List<Change> changes) {
        Draft draft = new Draft(before);
        changes.forEach(draft::add);
        return draft.view();
    }

    CompletionStage<Preview> of(AccessPreview access) {
        ChangeNotes told = new ChangeNotes(view, next, notes::add, warnings::add);
        for (Change change : changes) {
            Entity changed = entity(next, change).or(() -> entity(view, change)).orElse(null);
            if (changed != null) {
                holder(changed).ifPresent(holders::add);
                told.of(changed);
            }
        }
        holders.forEach(this::warnOfSideEffects);
        changes.stream()
                .filter(change -> change.type() == SsoProviders.TYPE)
                .forEach(change -> ofProvider(change.id()));

        CompletionStage<AccessPreview.Effects> present = access.ofAll(view, next, subjects(), request.now());
        if (changes.stream().noneMatch(this::changesRules)) {
            return present.thenApply(found -> preview(found, Optional.empty(), grants().filter(this::ends)));
        }
        // Like a plan, it lists grants apart, because one would hide that its service is gained or lost for good.
        ModelView ungranted = after(
                view,
                grants().<Change>map(grant -> new Change.Delete(Grants.TYPE, grant.id()))
                        .toList());
        return present.thenCombine(
                access.ofAll(ungranted, after(ungranted, changes), subjects(), request.now()),
                (now, permanent) -> preview(
                        new AccessPreview.Effects(permanent.access(), now.connections()),
                        Optional.of(AccessPreview.Lifted.between(view, next)),
                        grants()));
    }

    private static Optional<Entity> entity(ModelView state, Change change) {
        return state.get(change.type(), change.id()).map(Entity.class::cast);
    }

    private Optional<EntityId> holder(Entity changed) {
        return switch (changed) {
            case Person _, Account _, Identity _ -> Optional.of(changed.id());
            case Device device -> Optional.of(device.personId());
            case Grant grant -> Optional.of(grant.holder());
            default -> Optional.empty();
        };
    }

    /** Whether it gives somebody who exists other groups or roles. */
    private boolean changesRules(Change change) {
        return change instanceof Change.Put<?> put
                && switch (entity(view, change).orElse(null)) {
                    case Person was -> !was.localGroups().equals(((Person) put.entity()).localGroups());
                    case Identity was -> !was.roleAttributes().equals(((Identity) put.entity()).roleAttributes());
                    case null, default -> false;
                };
    }

    /** A device stands for its person. */
    private static Optional<Subject> subject(Entities state, EntityId holder) {
        return holder instanceof PersonId
                ? state.get(People.TYPE, holder).map(person -> Subject.of(state, person))
                : state.get(Identities.TYPE, holder).map(identity -> Subject.of(state, identity));
    }

    private List<Function<Entities, Optional<Subject>>> subjects() {
        return holders.stream()
                .map(this::owner)
                .distinct()
                .<Function<Entities, Optional<Subject>>>map(holder -> state -> subject(state, holder))
                .toList();
    }

    private EntityId owner(EntityId holder) {
        return holder instanceof IdentityId id
                ? Devices.owner(view, id)
                        .or(() -> Devices.owner(next, id))
                        .<EntityId>map(Person::id)
                        .orElse(id)
                : holder;
    }

    private Stream<Grant> grants() {
        return holders.stream()
                .flatMap(holder -> view
                        .findAll(
                                Grants.TYPE, holder instanceof PersonId ? Grants.BY_PERSON : Grants.BY_IDENTITY, holder)
                        .stream());
    }

    private boolean ends(Grant grant) {
        return next.get(Grants.TYPE, grant.id()).isEmpty();
    }

    private Preview preview(AccessPreview.Effects access, Optional<AccessPreview.Lifted> lifted, Stream<Grant> grants) {
        return new Preview(
                access,
                lifted,
                new Preview.Grants(grants.map(grant -> new Preview.Grant(
                                Grants.holderName(view, grant), Grants.serviceName(view, grant), ends(grant)))
                        .toList()),
                List.copyOf(notes),
                warnings.stream().map(Preview.Warning::new).toList());
    }

    private void warnOfSideEffects(EntityId holder) {
        Optional<Subject> was = subject(view, owner(holder));
        Optional<Subject> is = subject(next, owner(holder));
        is.ifPresent(changed -> warnings.addAll(effects.of(was, changed)));
        if (is.isEmpty()) {
            List<String> orphans =
                    was.stream().flatMap(effects::leftWithoutHost).sorted().toList();
            if (!orphans.isEmpty()) {
                warnings.add("No other machine may host " + listed(orphans) + ". Move or remove those services.");
            }
        }
        IdentityId caller = request.requireCaller().identityId();
        boolean isOwn = holder.equals(caller) || holder.value().equals(NetworkUse.user(view, caller));
        if (isOwn
                && (next.get(Identities.TYPE, caller)
                                .filter(own -> own.admin() && !Verdicts.isDisabled(next, own, request.now()))
                                .isEmpty()
                        || is.filter(changed -> effects.administers(next, changed))
                                .isEmpty())) {
            warnings.add(ENDS_OWN_LOGIN);
        }
    }

    /** A provider may have thousands of people, so this names the administrators together. */
    private void ofProvider(EntityId provider) {
        view.findAll(People.TYPE, People.BY_PROVIDER, provider).forEach(person -> holders.add(person.id()));
        List<Settings.Administrator> before = new Settings(view, request.now()).administrators();
        List<Settings.Administrator> after = new Settings(next, request.now()).administrators();
        List<String> promoted = namesOnlyIn(after, before);
        List<String> demoted = namesOnlyIn(before, after);
        List<String> remaining = after.stream()
                .filter(each -> !each.readOnly() && Set.of("sso", "password").contains(each.login()))
                .map(Settings.Administrator::name)
                .toList();
        if (!promoted.isEmpty()) {
            notes.add("New administrators: " + listed(promoted));
        }
        if (!demoted.isEmpty()) {
            notes.add("No longer administrators: " + listed(demoted));
            if (remaining.isEmpty()) {
                warnings.add("No administrator is left who is known to be able to log in to the dashboard."
                        + " You will need the command line at the server.");
            } else {
                notes.add("Administrators afterwards: " + listed(remaining));
            }
        }
        next.findAll(People.TYPE, People.BY_PROVIDER, provider).stream()
                .flatMap(person -> effects.localRights(person).stream())
                .limit(Names.MANY)
                .forEach(warnings::add);
        String caller = NetworkUse.user(view, request.requireCaller().identityId());
        if (after.stream().noneMatch(each -> each.id().equals(caller))) {
            warnings.add("This ends your own login as an administrator, at the latest when it expires.");
        }
    }

    private static List<String> namesOnlyIn(List<Settings.Administrator> these, List<Settings.Administrator> others) {
        Set<String> ids = others.stream().map(Settings.Administrator::id).collect(Collectors.toSet());
        return these.stream()
                .filter(each -> !ids.contains(each.id()))
                .map(Settings.Administrator::name)
                .toList();
    }

    private static String listed(List<String> all) {
        Names names = Names.of(all.stream(), Names.MANY);
        int more = names.total() - names.first().size();
        return String.join(", ", names.first()) + (more > 0 ? " and " + more + " more" : "");
    }
}
