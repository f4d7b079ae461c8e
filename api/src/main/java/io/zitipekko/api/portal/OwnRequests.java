package io.zitipekko.api.portal;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.api.dashboard.RequestRow;
import io.zitipekko.api.dashboard.Search.Found;
import io.zitipekko.api.request.RequestChanges;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The access requests that a person has made, or may decide. */
record OwnRequests(RequestChanges changes) {
    /** @param warning what to know before the decision; empty if there is nothing, or the request no longer waits */
    public record Opened(RequestRow request, boolean own, String warning) {}

    static Found<RequestRow> waiting(Visit visit) {
        return RequestRow.of(
                visit.view(),
                AccessRequests.decidable(visit.view(), visit.decider(), visit.now()),
                visit.search(),
                visit.now());
    }

    /** Also a request that is no longer pending, because old messages still link to it. */
    static Opened one(Visit visit) {
        ModelView view = visit.view();
        AccessRequest found = AccessRequests.visible(
                view, visit.request().id("id", AccessRequestId::new), visit.decider(), visit.now());
        boolean own = visit.decider().made(found);
        String warning = view.get(Services.TYPE, found.serviceId())
                .filter(_ -> found.status(visit.now()) == AccessRequest.Status.PENDING)
                .map(service -> warning(new UnprovenDevices(view), found, service, own))
                .orElse("");
        return new Opened(RequestRow.of(view, found, visit.now()), own, warning);
    }

    /** Only the approver weighs what the grant does to the service. Both learn on which devices it would not work. */
    private static String warning(UnprovenDevices unproven, AccessRequest request, Service service, boolean own) {
        Stream<String> lifting = unproven.lifting(request.holder(), service).stream()
                .filter(_ -> !own)
                .map(_ ->
                        "If the requester has or adds one of OpenZiti's tunnelers, as on a phone, a hostile router could pose as it,"
                                + " because no trusted router leads to " + service.name() + ".");
        return Stream.concat(lifting, unproven.refusal(request.holder(), service).stream())
                .collect(Collectors.joining(" "));
    }

    CompletionStage<Changed> ask(Visit visit) {
        return changes.ask(visit.request(), visit.author(), _ -> visit.decider())
                .thenApply(OwnRequests::changed);
    }

    CompletionStage<Changed> decide(Visit visit, boolean approved) {
        return changes.decide(visit.request(), visit.author(), _ -> visit.decider(), approved)
                .thenApply(OwnRequests::changed);
    }

    private static Changed changed(AccessRequest request) {
        return new Changed(request.id().value());
    }
}
