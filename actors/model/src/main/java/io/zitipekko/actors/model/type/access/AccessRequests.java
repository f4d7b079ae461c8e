package io.zitipekko.actors.model.type.access;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.AccessRequest.Status;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.People;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entity type of access requests, and the changes that make and decide one. OpenZiti has none. */
public final class AccessRequests {
    /** How long a request waits for a decision. */
    public static final Duration PENDING_FOR = Duration.ofHours(24);

    /** How long its requester can then look up the outcome. */
    public static final Duration KEPT_FOR = Duration.ofHours(24);

    /** For a requester who names no duration. */
    public static final Duration USUAL = Duration.ofHours(1);

    public static final int MAX_PENDING_PER_REQUESTER = 10;

    /** With the decided ones, so that nobody floods the approvers by asking and withdrawing. */
    public static final int MAX_PER_REQUESTER = 50;

    public static final int MAX = 10_000;

    static final Key<AccessRequest> BY_REQUESTER =
            new Key<>("requester", request -> List.of(request.requester().value()));

    private static final Key<AccessRequest> BY_IDENTITY =
            new Key<>("identityId", request -> Grants.ids(request.identityId()));
    private static final Key<AccessRequest> BY_STATUS =
            new Key<>("status", request -> List.of(request.status().name()));

    private static final Comparator<AccessRequest> OLDEST_FIRST =
            Comparator.comparing(request -> request.meta().createdAt());

    public static final EntityType<AccessRequest> TYPE = EntityType.named(
                    "access-requests", AccessRequest.class, AccessRequestId::new)
            .key(BY_REQUESTER)
            .key(BY_STATUS)
            .reference(Reference.<AccessRequest>cascade(BY_IDENTITY, () -> Identities.TYPE))
            // The others go with their device.
            .reference(Reference.<AccessRequest>cascade(
                    new Key<>(
                            "personId",
                            request -> Grants.ids(request.identityId() == null ? request.personId() : null)),
                    () -> People.TYPE))
            .reference(Reference.<AccessRequest>cascade(
                    new Key<>(
                            "serviceId", request -> List.of(request.serviceId().value())),
                    () -> Services.TYPE))
            .rules(new RequestRules())
            .build();

    private AccessRequests() {}

    /**
     * A new request, for the writer to check.
     *
     * @param service its name or id
     * @param duration null for {@link #USUAL}, or as much of it as they may ask for
     * @throws io.zitipekko.actors.model.ModelException if they may not ask for such a service
     */
    public static Change.Put<AccessRequest> ask(
            Entities entities,
            AccessRequestId id,
            Decider requester,
            String service,
            @Nullable Duration duration,
            String reason,
            Instant now) {
        Service wanted = RequestRules.askable(entities, requester, service);
        Duration asked = duration != null
                ? duration
                : RequestRights.longest(entities, requester, wanted)
                        .filter(longest -> longest.compareTo(USUAL) < 0)
                        .orElse(USUAL);
        AccessRequest request = new AccessRequest(
                id,
                Meta.created(now, Map.of()),
                requester.identityId(),
                requester.personId(),
                requester.personId() != null,
                wanted.id(),
                asked.toSeconds(),
                reason,
                now.plus(PENDING_FOR),
                Status.PENDING,
                null);
        // A right of one device must not spread to the person's other devices.
        boolean forPerson = request.identityId() == null
                || (request.forPerson()
                        && !RequestRules.allowing(entities, request, now).isEmpty());
        return new Change.Put<>(TYPE, request.withForPerson(forPerson), null);
    }

    /** Oldest first. */
    public static List<AccessRequest> pending(Entities entities, Instant now) {
        return entities.findAll(TYPE, BY_STATUS, Status.PENDING.name()).stream()
                .filter(request -> request.status(now) == Status.PENDING)
                .sorted(OLDEST_FIRST)
                .toList();
    }

    /** The pending requests that they may approve or deny, oldest first. */
    public static List<AccessRequest> decidable(Entities entities, Decider decider, Instant now) {
        if (!decider.isAdministrator() && !RequestRights.hasApprover(entities, decider)) {
            return List.of();
        }
        return pending(entities, now).stream()
                .filter(request -> RequestRules.mayDecide(entities, request, decider, now))
                .toList();
    }

    /**
     * A request that they made or may decide, whatever its status.
     *
     * @throws io.zitipekko.actors.model.ModelException for any other, as if it did not exist
     */
    public static AccessRequest visible(Entities entities, AccessRequestId id, Decider decider, Instant now) {
        return RequestRules.visible(entities, id, decider, now);
    }

    /** Their own requests from all their devices, oldest first. */
    public static List<AccessRequest> madeBy(Entities entities, Decider requester) {
        return entities.findAll(TYPE, BY_REQUESTER, requester.id()).stream()
                .filter(requester::made)
                .sorted(OLDEST_FIRST)
                .toList();
    }

    /**
     * The changes that approve a request and create its grant, which gets the same id.
     *
     * @param comment may be empty
     * @throws io.zitipekko.actors.model.ModelException if they may not. The writer checks this again
     */
    public static List<Change> approve(
            Entities entities, AccessRequestId id, Decider decider, String comment, Instant now) {
        AccessRequest request = RequestRules.visible(entities, id, decider, now);
        List<Change> changes = new ArrayList<>();
        changes.add(decided(entities, request, Status.APPROVED, decider, comment, now));
        changes.addAll(Grants.create(new Grant(
                new GrantId(id.value()),
                Meta.created(now, Map.of()),
                request.forPerson() ? request.personId() : null,
                request.forPerson() ? null : request.identityId(),
                request.serviceId(),
                now.plusSeconds(request.durationSeconds()),
                request.reason(),
                decider.id().value(),
                decider.decision(comment).deciderName(),
                id.value())));
        return changes;
    }

    /** Like {@link #approve}. Whoever denies their own request withdraws it. */
    public static List<Change> deny(
            Entities entities, AccessRequestId id, Decider decider, String comment, Instant now) {
        AccessRequest request = RequestRules.visible(entities, id, decider, now);
        Status status = decider.made(request) ? Status.WITHDRAWN : Status.DENIED;
        return List.of(decided(entities, request, status, decider, comment, now));
    }

    /** Withdraws their own request if it is pending, and otherwise gives back its grant, if that still lasts. */
    public static List<Change> end(Entities entities, AccessRequestId id, Decider requester, Instant now) {
        AccessRequest request = RequestRules.visible(entities, id, requester, now);
        if (!requester.made(request)) {
            throw new ModelException(
                    ModelException.Kind.PROTECTED,
                    "request " + id + " is not your own: deny it, or ask an administrator to end its grant");
        }
        return request.status(now) == Status.PENDING
                ? deny(entities, id, requester, "", now)
                : entities
                        .get(Grants.TYPE, new GrantId(id.value()))
                        .<Change>map(grant -> new Change.Delete(Grants.TYPE, grant.id()))
                        .stream()
                        .toList();
    }

    private static Change decided(
            Entities entities, AccessRequest request, Status status, Decider decider, String comment, Instant now) {
        AccessRequest after = ended(request, status, now).withDecision(decider.decision(comment));
        RequestRules.checkEnd(request, after, entities);
        return new Change.Put<>(TYPE, after, request);
    }

    private static AccessRequest ended(AccessRequest request, Status status, Instant now) {
        return request.withMeta(request.meta().touched(now)).withStatus(status);
    }

    /**
     * The changes that time has made due: pending requests expire, and the others are deleted. Also ends the grants that a
     * leader of release 0.3.0 has left to holders who may no longer ask.
     */
    public static Stream<Change> due(Entities entities, Instant now) {
        Stream<Change> ofRequests = entities.all(TYPE).stream().<Change>mapMulti((request, changes) -> {
            if (request.status(now) != request.status()) {
                changes.accept(new Change.Put<>(TYPE, ended(request, Status.EXPIRED, now), request));
            } else if (request.status() != Status.PENDING
                    && !now.isBefore(request.meta().updatedAt().plus(KEPT_FOR))) {
                changes.accept(new Change.Delete(TYPE, request.id()));
            }
        });
        return Stream.concat(RequestedGrants.ended(entities).stream(), ofRequests);
    }

    /** The changes that end the pending requests of those whom these changes shut out, so that none waits for an undo. */
    static List<Change> endedBy(List<Change> outcomes, Entities entities) {
        return outcomes.stream()
                .flatMap(change ->
                        change instanceof Change.Put<?> put ? askedBy(put.entity(), entities) : Stream.empty())
                .filter(request -> request.status() == Status.PENDING)
                .distinct()
                .<Change>map(request -> new Change.Put<>(
                        TYPE, ended(request, Status.EXPIRED, request.meta().updatedAt()), request))
                .toList();
    }

    /** Empty unless the entity is a person or an identity that is shut out for good. */
    private static Stream<AccessRequest> askedBy(Entity entity, Entities entities) {
        return switch (entity) {
            case Person person when person.blocked() -> entities.findAll(TYPE, BY_REQUESTER, person.id()).stream();
            case Identity identity
            when identity.disabled(Instant.MAX) -> entities.findAll(TYPE, BY_IDENTITY, identity.id()).stream();
            default -> Stream.empty();
        };
    }

    /** Empty if the identity that asked is no device. */
    public static String personName(Entities entities, AccessRequest request) {
        return Optional.ofNullable(request.personId())
                .flatMap(id -> entities.get(People.TYPE, id))
                .map(Person::name)
                .orElse("");
    }

    /** Empty for a request from the portal. */
    public static String identityName(Entities entities, AccessRequest request) {
        return Optional.ofNullable(request.identityId())
                .map(id -> entities.get(Identities.TYPE, id).map(Identity::name).orElse(id.value()))
                .orElse("");
    }

    public static String serviceName(Entities entities, AccessRequest request) {
        return entities.get(Services.TYPE, request.serviceId())
                .map(Service::name)
                .orElse(request.serviceId().value());
    }
}
