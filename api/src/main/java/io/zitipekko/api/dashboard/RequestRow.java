package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An access request, for approvers and administrators alike. A missing text is empty.
 *
 * @param who would get the grant
 * @param device the person's device that asked; empty if they asked in the portal
 */
public record RequestRow(
        String id,
        Owner.Ref who,
        String device,
        String service,
        String duration,
        String reason,
        Instant askedAt,
        Instant expiresAt,
        String status,
        String decidedBy,
        String comment) {

    public static RequestRow of(ModelView view, AccessRequest request, Instant now) {
        String identity = AccessRequests.identityName(view, request);
        Optional<AccessRequest.Decision> decision = Optional.ofNullable(request.decision());
        return new RequestRow(
                request.id().value(),
                request.forPerson()
                        ? Owner.Ref.ofPerson(view, AccessRequests.personName(view, request))
                        : Owner.Ref.ofIdentity(identity),
                request.forPerson()
                        ? Optional.ofNullable(request.identityId())
                                .flatMap(id -> view.get(Identities.TYPE, id))
                                .map(device -> DeviceNames.of(view, device))
                                .orElse(identity)
                        : "",
                AccessRequests.serviceName(view, request),
                DayDuration.text(Duration.ofSeconds(request.durationSeconds())),
                request.reason(),
                request.meta().createdAt(),
                request.expiresAt(),
                request.status(now).word(),
                decision.map(AccessRequest.Decision::deciderName).orElse(""),
                decision.map(AccessRequest.Decision::comment).orElse(""));
    }

    public static Search.Found<RequestRow> of(
            ModelView view, List<AccessRequest> requests, Search search, Instant now) {
        return search.in(
                requests,
                request -> Stream.of(
                        AccessRequests.personName(view, request),
                        AccessRequests.identityName(view, request),
                        AccessRequests.serviceName(view, request),
                        request.reason()),
                request -> of(view, request, now));
    }
}
