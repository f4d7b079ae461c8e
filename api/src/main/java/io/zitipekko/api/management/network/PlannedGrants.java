package io.zitipekko.api.management.network;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.bodies.PlanBody;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The grants that a plan leaves alone, and those that it ends or shortens. */
record PlannedGrants(ModelView before, ModelView after) {
    private static final int FEW = 10;
    private static final int MAX_COUNT = 1000;

    /** @param concerned selects the services whose remaining grants are listed, by name */
    PlanBody.Grants listed(Predicate<String> concerned, boolean all, List<RecentUse.Loss> losses) {
        List<Grant> grants = before.all(Grants.TYPE).stream()
                .filter(grant -> !before.expiredGrants().containsKey(grant.id()))
                .filter(grant -> !isUnchanged(grant) || concerned.test(Grants.serviceName(before, grant)))
                .sorted(Comparator.comparing(this::stays)
                        .thenComparing(this::isUnchanged)
                        .thenComparing(Grant::expiresAt))
                .toList();
        return new PlanBody.Grants(
                grants.size(),
                grants.stream()
                        .limit(all ? MAX_COUNT : FEW)
                        .map(grant -> item(grant, losses))
                        .toList());
    }

    private PlanBody.Grant item(Grant grant, List<RecentUse.Loss> losses) {
        Optional<RecentUse.Loss> loss = stays(grant)
                ? Optional.empty()
                : Optional.of(new RecentUse.Loss(before, holders(grant), Set.of(grant.serviceId()), FEW));
        loss.ifPresent(losses::add);
        return new PlanBody.Grant(
                grant.id().value(),
                (grant.personId() == null ? "" : ReservedAttributes.PERSON) + Grants.holderName(before, grant),
                Grants.serviceName(before, grant),
                grant.expiresAt().truncatedTo(ChronoUnit.SECONDS).toString(),
                !stays(grant),
                shortenedTo(grant)
                        .map(end -> end.truncatedTo(ChronoUnit.SECONDS).toString()),
                loss.map(RecentUse.Loss::use));
    }

    private List<Affected> holders(Grant grant) {
        return Stream.concat(
                        Stream.ofNullable(grant.personId())
                                .flatMap(id -> before.get(People.TYPE, id).stream())
                                .map(person -> Affected.whole(Subject.of(before, person), List.of())),
                        Stream.ofNullable(grant.identityId())
                                .flatMap(id -> before.get(Identities.TYPE, id).stream())
                                .map(one -> Affected.device(Subject.of(before, one), one, before)))
                .toList();
    }

    private boolean stays(Grant grant) {
        return after.get(Grants.TYPE, grant.id()).isPresent();
    }

    private boolean isUnchanged(Grant grant) {
        return stays(grant) && shortenedTo(grant).isEmpty();
    }

    private Optional<Instant> shortenedTo(Grant grant) {
        return after.get(Grants.TYPE, grant.id()).map(Grant::expiresAt).filter(grant.expiresAt()::isAfter);
    }
}
