package io.zitipekko.api.management.identity;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.RequestRights;
import io.zitipekko.actors.model.type.holdings.Holdings;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.type.people.Twins;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.bodies.PersonBody;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Makes one person of two. It ends what the replaced way in gave, and gives no right that neither had, unless it is forced. Pure. */
final class PersonMerges {
    private static final int MAX_LISTED = 10;

    private PersonMerges() {}

    static List<Change> of(ModelView view, Person invited, Person known, PersonBody.Merge body, Instant now) {
        Draft draft = new Draft(view);
        Holdings held = Holdings.of(view, List.of(invited));
        // An invited person's devices have their keys from an administrator, and keep one login period.
        (Accounts.serves(view, invited) ? held.endLogins(view, now) : held.endInvitations(view)).forEach(draft::add);
        Twins.merge(draft.entities(), invited, known, body.provider().orElse(""), now)
                .forEach(draft::add);
        PersonId left = Twins.survivor(view, invited, known).id();
        RunningCommands.transfer(view, left.equals(known.id()) ? invited.id() : known.id(), left, now)
                .forEach(draft::add);

        ModelView next = draft.view();
        Set<String> gained = rights(next, next.get(People.TYPE, left).orElseThrow());
        gained.removeAll(rights(view, invited));
        gained.removeAll(rights(view, known));
        if (!gained.isEmpty() && !body.force().orElse(false)) {
            throw ApiErrors.couldNotValidate(
                    "force",
                    "after the merge, '" + known.name() + "' could "
                            + gained.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                            + (gained.size() > MAX_LISTED ? " and more" : "")
                            + ", which neither of the two can now. Change their groups first with 'update person', or add --force",
                    false);
        }
        return draft.changes();
    }

    /** Each as the end of a sentence. */
    private static Set<String> rights(ModelView view, Person person) {
        Set<String> rights = new TreeSet<>();
        SsoProviders.of(view, person)
                .filter(provider -> SsoAdministrators.includes(view, provider, person))
                .ifPresent(_ -> rights.add("administer this network"));
        Identity device = Subject.newDevice(person);
        for (PolicyType type : List.of(PolicyType.DIAL, PolicyType.BIND)) {
            Draft.having(view, device)
                    .policies()
                    .services(device.id(), type)
                    .forEach(id -> view.get(Services.TYPE, id)
                            .ifPresent(
                                    service -> rights.add(right(type == PolicyType.DIAL ? "reach" : "host", service))));
        }
        RequestRights.askable(view, Decider.of(person)).forEach(service -> rights.add(right("ask for", service)));
        RequestRights.approvable(view, Decider.of(person))
                .forEach(service -> rights.add(right("approve requests for", service)));
        return rights;
    }

    private static String right(String verb, Service service) {
        return verb + " '" + PlainText.of(service.name()) + "'";
    }
}
