package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Subject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The grants that a plan leaves alone, and those that it ends or shortens. */
record PlannedGrants(ModelView before, ModelView after) {
    private static final int FEW = 10;
    private static final int MOST = 1000;

    /** @param concerned selects the services whose remaining grants are listed, by name */
    List<RecentUse.Loss> addTo(ObjectNode report, Predicate<String> concerned, boolean all) {
        List<Grant> grants = before.all(Grants.TYPE).stream()
                .filter(grant -> !before.expiredGrants().containsKey(grant.id()))
                .filter(grant -> !isUnchanged(grant) || concerned.test(Grants.serviceName(before, grant)))
                .sorted(Comparator.comparing(this::stays)
                        .thenComparing(this::isUnchanged)
                        .thenComparing(Grant::expiresAt))
                .toList();
        ArrayNode listed =
                report.putObject("grants").put("count", grants.size()).putArray("items");
        List<RecentUse.Loss> losses = new ArrayList<>();
        for (Grant grant : grants.subList(0, Math.min(grants.size(), all ? MOST : FEW))) {
            ObjectNode out = listed.addObject()
                    .put("id", grant.id().value())
                    .put(
                            "holder",
                            (grant.personId() == null ? "" : ReservedAttributes.PERSON)
                                    + Grants.holderName(before, grant))
                    .put("service", Grants.serviceName(before, grant))
                    .put(
                            "expiresAt",
                            grant.expiresAt().truncatedTo(ChronoUnit.SECONDS).toString())
                    .put("ends", !stays(grant));
            shortenedTo(grant)
                    .ifPresent(end -> out.put(
                            "shortenedTo", end.truncatedTo(ChronoUnit.SECONDS).toString()));
            if (!stays(grant)) {
                List<Affected> holders = Stream.concat(
                                Stream.ofNullable(grant.personId())
                                        .flatMap(id -> before.get(People.TYPE, id).stream())
                                        .map(person -> Affected.whole(Subject.of(before, person), List.of())),
                                Stream.ofNullable(grant.identityId())
                                        .flatMap(id -> before.get(Identities.TYPE, id).stream())
                                        .map(one -> Affected.device(Subject.of(before, one), one, before)))
                        .toList();
                losses.add(new RecentUse.Loss(out, before, holders, Set.of(grant.serviceId()), FEW));
            }
        }
        return losses;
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
