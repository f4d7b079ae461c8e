package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Suggestions;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.SimilarNames;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The ids that a form's request needs, for the names that an administrator has typed. From the present state, and not the snapshot.
 *
 * @param who as commands take it
 * @param held the grants that this holder has for the service; the first ends last
 */
public record Lookup(
        String who,
        Optional<String> personId,
        Optional<String> identityId,
        Optional<String> serviceId,
        List<Held> held) {

    public record Held(String id, Instant expiresAt) {}

    /** Reads {@code who} as {@code grant} and {@code revoke} do. */
    static Lookup of(ModelView view, RequestContext request) {
        String who = request.parameter("who").orElseThrow(() -> ApiErrors.required("who"));
        Optional<Person> person =
                who.startsWith("name:") ? Optional.empty() : People.byIdOrName(view, who.replaceFirst("^person:", ""));
        Optional<Identity> identity = who.startsWith("person:")
                ? Optional.empty()
                : view.find(Identities.TYPE, Identities.BY_NAME, who.replaceFirst("^name:", ""));
        if (person.isPresent() && identity.isPresent()) {
            throw refusal("who", "'" + who + "' is a person and an identity: write person:" + who + " or name:" + who);
        }
        EntityId holder = person.<EntityId>map(Person::id)
                .or(() -> identity.map(Identity::id))
                .orElseThrow(() -> unknown(view, who));
        Optional<String> service = request.parameter("service")
                .map(name -> service(view, name).id().value());
        return new Lookup(
                person.map(found -> ReservedAttributes.PERSON + PersonNames.unique(view, found))
                        .orElseGet(() -> "name:" + identity.orElseThrow().name()),
                person.map(_ -> holder.value()),
                identity.map(_ -> holder.value()),
                service,
                service.stream()
                        .flatMap(id -> view.findAll(Grants.TYPE, Grants.BY_SERVICE, id).stream())
                        .filter(grant -> grant.holder().equals(holder)
                                && grant.expiresAt().isAfter(request.now()))
                        .sorted(Comparator.comparing(Grant::expiresAt).reversed())
                        .map(grant -> new Held(grant.id().value(), grant.expiresAt()))
                        .toList());
    }

    static RequestRow request(ModelView view, RequestContext request) {
        String id = request.variable("id");
        return Optional.of(id)
                .filter(EntityId::isPossible)
                .flatMap(_ -> view.get(AccessRequests.TYPE, new AccessRequestId(id)))
                .map(asked -> RequestRow.of(view, asked, request.now()))
                .orElseThrow(() -> refusal("request", "no request has the id '" + id + "'"));
    }

    private static RuntimeException unknown(ModelView view, String who) {
        List<String> similar = Suggestions.of(view, who).stream()
                .filter(name -> !name.startsWith(ReservedAttributes.GROUP))
                .toList();
        return refusal(
                "who",
                GroupNames.hasMembers(view, who.replaceFirst("^group:", ""))
                        ? "'" + who + "' is a group: choose one person or machine"
                        : "'" + who + "' is no person or machine" + SimilarNames.question(similar));
    }

    private static Service service(ModelView view, String name) {
        return view.find(Services.TYPE, Services.BY_NAME, name).orElseThrow(() -> {
            List<String> all =
                    view.all(Services.TYPE).stream().map(Service::name).toList();
            return refusal(
                    "service",
                    "no service has the name '" + name + "'" + SimilarNames.question(SimilarNames.of(name, all)));
        });
    }

    private static RuntimeException refusal(String field, String reason) {
        return ApiErrors.couldNotValidate(field, PlainText.of(reason), null);
    }
}
