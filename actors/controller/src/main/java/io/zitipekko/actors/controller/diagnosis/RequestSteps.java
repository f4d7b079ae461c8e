package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.RequestRights;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The advice for an identity that may not dial a service, but may ask for it. */
final class RequestSteps {
    /** The detail with the id of the identity's request. Devices write their advice themselves. */
    private static final String PENDING = "pendingRequest";

    private RequestSteps() {}

    /** Empty if it may not ask, and so must not learn that the service exists. */
    static Optional<Step> mayAsk(ModelView view, Identity identity, Service service, Instant now) {
        return RequestRights.longest(view, identity, service).map(longest -> {
            Step refused = Step.Kind.DIAL_POLICY
                    .failed("no policy lets you dial the service, but you may ask for it")
                    .open()
                    .with(Map.of(Step.MAY_ASK, DayDuration.text(longest)));
            return pending(view, identity, service, now)
                    .map(request -> refused.fix("Your request " + request.id() + " waits for an approver.")
                            .with(Map.of(
                                    Step.MAY_ASK,
                                    DayDuration.text(longest),
                                    PENDING,
                                    request.id().value())))
                    .orElseGet(() -> refused.fix(
                            "Ask for access, for up to " + DayDuration.text(longest) + ":",
                            request(view, service, longest)));
        });
    }

    /** For an administrator, who would otherwise be told to make the access permanent. */
    static Optional<Step> advise(Step fault, ModelView view, Identity identity, Service service, Instant now) {
        return pending(view, identity, service, now)
                .map(request -> fault.fix(
                        "The request " + request.id() + " for "
                                + DayDuration.text(Duration.ofSeconds(request.durationSeconds()))
                                + " waits for an approver. To approve it:",
                        Remedy.approve(request.id().value()),
                        Fixes.line("approve", request.id().value())))
                .or(() -> RequestRights.longest(view, identity, service)
                        .map(longest -> BrowserDevices.isOne(view, identity.id())
                                ? fault.fix("They may ask for up to " + DayDuration.text(longest)
                                        + " of access, in the portal.")
                                : fault.fix(
                                        (identity.id().equals(Subject.IMAGINED)
                                                        ? "They may ask for up to %s of access, in the portal or on a device:"
                                                        : "It may ask for up to %s of access, on its own machine:")
                                                .formatted(DayDuration.text(longest)),
                                        request(view, service, longest))));
    }

    private static Optional<AccessRequest> pending(ModelView view, Identity identity, Service service, Instant now) {
        return AccessRequests.madeBy(view, requester(view, identity)).stream()
                .filter(request ->
                        request.serviceId().equals(service.id()) && request.status(now) == AccessRequest.Status.PENDING)
                .findAny();
    }

    /** A stand-in has no owner, but its person can ask in the portal. */
    private static Decider requester(ModelView view, Identity identity) {
        return identity.roleAttributes().stream()
                .filter(name -> identity.id().equals(Subject.IMAGINED) && name.startsWith(ReservedAttributes.PERSON))
                .flatMap(name -> People.byId(view, name.substring(ReservedAttributes.PERSON.length())).stream())
                .findAny()
                .map(Decider::of)
                .orElseGet(() -> Decider.of(view, identity));
    }

    private static String request(ModelView view, Service service, Duration longest) {
        return Fixes.line(
                "request",
                new Fixes(view).ref(service).replaceFirst("^id:", ""),
                "--for",
                DayDuration.text(longest.compareTo(AccessRequests.USUAL) < 0 ? longest : AccessRequests.USUAL),
                "--reason",
                "REASON");
    }
}
