package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.bodies.AccessChangeBody;
import io.zitipekko.bodies.PlanBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What a change for some subjects would do, in the words of a plan: its {@code access} and its {@code connections}. */
public record AccessPreview(FabricDirectory fabric, UseHistory history, Executor executor) {
    public record Effects(PlanBody.Access access, PlanBody.Connections connections) {}

    /** @param subjects each finds, in either state, one whose access may change */
    public CompletionStage<Effects> ofAll(
            ModelView before, ModelView after, List<Function<Entities, Optional<Subject>>> subjects, Instant now) {
        AccessChanges access = new AccessChanges(new AccessMatrix.Numbers(before, after), false);
        subjects.forEach(subject -> access.compare(before, after, subject, now));
        List<RecentUse.Loss> losses = new ArrayList<>();
        OpenTargets open = new OpenTargets(before, new Overlaps(before), new Overlaps(after), new TimeLimit());
        Effects report = new Effects(
                access.access(before, losses, open),
                access.connections(fabric.circuitsLost(before, after, now), before));
        return RecentUse.addTo(losses, history, executor).thenApply(_ -> report);
    }

    /** The identities that newly lift {@code verified: auto}. */
    public record Lifted(AccessChangeBody lifted, AccessChangeBody liftedByGrants) {
        public static Lifted between(ModelView before, ModelView after) {
            LiftedVerification lifters = new LiftedVerification(before, after);
            TimeLimit time = new TimeLimit();
            return new Lifted(lifters.byPolicies(Set.of(), false, time), lifters.byGrants(Set.of(), false, time));
        }
    }

    /** Empty unless a network file owns the entity. */
    public static Optional<String> fileWarning(Entity entity, String what) {
        return Optional.ofNullable(Ownership.file(entity)).map(file -> Ownership.undoneBy(file, what));
    }
}
