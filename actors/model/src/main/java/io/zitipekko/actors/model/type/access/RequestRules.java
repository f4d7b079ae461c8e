package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.AccessRequest.Status;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who may make and decide an access request. The writer applies these rules, so no right is used after the commit that
 * took it away. It has no clock, and goes by the times in the request.
 */
final class RequestRules implements EntityType.Rules<AccessRequest> {

    @Override
    public List<Change> afterProposal(List<Change> outcomes, Entities entities) {
        return AccessRequests.endedBy(outcomes, entities);
    }

    /** The answer is the same for a service that does not exist, so that it reveals no names. */
    static Service askable(Entities entities, Decider requester, String service) {
        return entities.find(Services.TYPE, Services.BY_NAME, service)
                .or(() -> EntityId.isPossible(service)
                        ? entities.get(Services.TYPE, new ServiceId(service))
                        : Optional.empty())
                .filter(found ->
                        RequestRights.longest(entities, requester, found).isPresent())
                .orElseThrow(() -> new ModelException(
                        Kind.PROTECTED,
                        "'" + requester.name() + "' may not ask for a service named '"
                                + FieldRules.shortened(service, 100) + "': check the name, or ask an administrator"));
    }

    /** The answer is the same for a request that does not exist. */
    static AccessRequest visible(Entities entities, AccessRequestId id, Decider decider, Instant now) {
        return entities.get(AccessRequests.TYPE, id)
                .filter(request -> decider.made(request) || mayDecide(entities, request, decider, now))
                .orElseThrow(() -> notFound(id));
    }

    /** The policies that allow this request in this state. */
    static List<RequestPolicy> allowing(Entities entities, AccessRequest request, Instant now) {
        Decider requester = Decider.requesterOf(entities, request).orElse(null);
        Service service = entities.get(Services.TYPE, request.serviceId()).orElse(null);
        if (requester == null || service == null || !requester.isEnabled(now)) {
            return List.of();
        }
        return RequestPolicies.of(entities, service).stream()
                .filter(policy -> request.durationSeconds() <= policy.maxDurationSeconds())
                .filter(request.forPerson() ? requester::personAsksUnder : requester::asksUnder)
                .toList();
    }

    /** One policy must hold all of it: the service, the requester, the duration and the approver. */
    static boolean mayDecide(Entities entities, AccessRequest request, Decider decider, Instant now) {
        return !decider.made(request)
                && decider.isEnabled(now)
                && (decider.isAdministrator()
                        || allowing(entities, request, now).stream().anyMatch(decider::approvesFor));
    }

    @Override
    public void checkCreation(AccessRequest request, Entities entities) {
        Instant now = request.meta().createdAt();
        if (request.status() != Status.PENDING || request.decision() != null) {
            throw FieldRules.invalid("status", request.status().word(), "a new request is pending");
        }
        Grants.checkReason(request.reason());
        if (request.durationSeconds() < 1 || allowing(entities, request, now).isEmpty()) {
            throw notAllowed(request, entities);
        }

        List<AccessRequest> own =
                entities.findAll(AccessRequests.TYPE, AccessRequests.BY_REQUESTER, request.requester());
        List<AccessRequest> pending =
                own.stream().filter(each -> each.status(now) == Status.PENDING).toList();
        for (AccessRequest other : pending) {
            if (other.serviceId().equals(request.serviceId())) {
                throw new ModelException(
                        Kind.INVALID,
                        "your request " + other.id() + " for this service is still pending: wait for the decision, or"
                                + " deny it to withdraw it");
            }
        }
        if (pending.size() >= AccessRequests.MAX_PENDING_PER_REQUESTER) {
            throw new ModelException(
                    Kind.OVERLOADED,
                    "you have " + pending.size()
                            + " pending requests: wait for a decision, or deny one to withdraw it");
        }
        if (own.size() >= AccessRequests.MAX_PER_REQUESTER) {
            throw new ModelException(
                    Kind.OVERLOADED,
                    "you have made " + own.size() + " requests lately: try again tomorrow, or ask an administrator");
        }
        if (entities.count(AccessRequests.TYPE) >= AccessRequests.MAX) {
            throw new ModelException(
                    Kind.OVERLOADED,
                    "the network has " + AccessRequests.MAX + " requests: try again later, or ask an administrator");
        }
    }

    private static ModelException notAllowed(AccessRequest request, Entities entities) {
        return Decider.requesterOf(entities, request)
                .filter(requester -> requester.isEnabled(request.meta().createdAt()))
                .flatMap(requester -> entities.get(Services.TYPE, request.serviceId())
                        .flatMap(service -> RequestRights.longest(entities, requester, service)))
                .map(longest -> FieldRules.invalid(
                        "duration",
                        DayDuration.text(Duration.ofSeconds(request.durationSeconds())),
                        "expected 1s to " + DayDuration.text(longest) + " for this service"))
                .orElseGet(() -> new ModelException(Kind.PROTECTED, "no request policy allows this request"));
    }

    @Override
    public void check(AccessRequest request, @Nullable AccessRequest before, Entities entities) {
        if (before != null) {
            checkEnd(before, request, entities);
        }
    }

    /** Checks the one change of a request. */
    static void checkEnd(AccessRequest before, AccessRequest after, Entities entities) {
        Instant now = after.meta().updatedAt();
        if (!after.withMeta(before.meta())
                .withStatus(before.status())
                .withDecision(before.decision())
                .equals(before)) {
            throw new ModelException(Kind.PROTECTED, "a request cannot be changed: make another one");
        }
        AccessRequest.Decision decision = after.decision();
        if (before.status() == Status.PENDING && after.status() == Status.EXPIRED && decision == null) {
            return;
        }
        if (before.status(now) != Status.PENDING) {
            AccessRequest.Decision earlier = before.decision();
            throw new ModelException(
                    Kind.INVALID,
                    "request " + before.id()
                            + (earlier == null
                                    ? " has expired: its requester can ask again"
                                    : " was already " + before.status().word() + " by " + earlier.deciderName()));
        }
        if (decision == null || after.status() == Status.PENDING || after.status() == Status.EXPIRED) {
            throw FieldRules.invalid("status", after.status().word(), "expected a decision");
        }
        if (decision.comment().length() > Grants.MAX_REASON_LENGTH) {
            throw FieldRules.invalid(
                    "comment",
                    FieldRules.shortened(decision.comment(), 40) + "...",
                    "expected up to " + Grants.MAX_REASON_LENGTH + " characters");
        }

        Decider decider = Decider.of(entities, decision).orElseThrow(() -> notFound(before.id()));
        if (decider.made(before) && after.status() == Status.APPROVED) {
            throw new ModelException(
                    Kind.PROTECTED, "request " + before.id() + " is your own: someone else must approve it");
        }
        if (after.status() == Status.WITHDRAWN ? !decider.made(before) : !mayDecide(entities, before, decider, now)) {
            throw notFound(before.id());
        }
        if (after.status() == Status.APPROVED && allowing(entities, before, now).isEmpty()) {
            throw new ModelException(
                    Kind.PROTECTED,
                    "the requester may no longer ask for this: deny request " + before.id() + ", or create a grant");
        }
    }

    private static ModelException notFound(AccessRequestId id) {
        return new ModelException(Kind.NOT_FOUND, "there is no request '" + id + "' that you may decide");
    }
}
