package io.zitipekko.actors.model.writer;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.view.EntityTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A proposal whose slow checks are done, so that the single writer need not wait for them. Their results are valid
 * until one of the examined entities changes.
 */
public final class ExaminedProposal {
    private final Proposal proposal;
    private final List<Seen> seen;

    private ExaminedProposal(Proposal proposal, List<Seen> seen) {
        this.proposal = proposal;
        this.seen = List.copyOf(seen);
    }

    /** An entity that a check examined, in its state before the proposal; empty if it did not exist. */
    private record Seen(EntityType.Place place, Optional<? extends Entity> entity) {}

    /** Whether {@link #examine} can take long. If not, any thread may call it. */
    public static boolean takesLong(Proposal proposal) {
        return proposal.changes().stream()
                .anyMatch(change -> change instanceof Change.Put<?>
                        && change.type().examiner().isPresent());
    }

    /** @throws ModelException if a check refuses the proposal */
    public static ExaminedProposal examine(Proposal proposal, EntityTables entities) {
        if (!takesLong(proposal)) {
            return new ExaminedProposal(proposal, List.of());
        }
        List<Seen> seen = new ArrayList<>();
        EntityTables before = entities;
        for (Change change : proposal.changes()) {
            if (change instanceof Change.Put<?> put) {
                for (EntityType.Place place : examine(put, proposal.takesOver(), before)) {
                    seen.add(new Seen(place, entities.get(place.type(), place.id())));
                }
            }
            before = before.with(change);
        }
        return new ExaminedProposal(proposal, seen);
    }

    /** An imported entity counts as unchanged, because it existed in the other store. */
    private static <E extends Entity> List<EntityType.Place> examine(
            Change.Put<E> put, boolean takenOver, EntityTables entities) {
        E expected = takenOver ? put.entity() : put.expected();
        return put.type()
                .examiner()
                .map(examiner -> examiner.examine(put.entity(), expected, entities))
                .orElse(List.of());
    }

    Proposal proposal() {
        return proposal;
    }

    /** Whether the results of the checks are also valid for {@code entities}. */
    public boolean holds(EntityTables entities) {
        return seen.stream()
                .allMatch(one ->
                        entities.get(one.place().type(), one.place().id()).equals(one.entity()));
    }
}
