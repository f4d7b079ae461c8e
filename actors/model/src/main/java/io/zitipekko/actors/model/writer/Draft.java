package io.zitipekko.actors.model.writer;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.view.EntityTables;
import io.zitipekko.actors.model.view.ModelState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A proposal that is built change by change. Each change is checked by the writer's rules when it is added, so a caller
 * learns of all refusals and sees the resulting state before it proposes anything. Not thread-safe.
 */
public final class Draft {
    /** Maximum number of entities that one proposal changes. */
    public static final int MAX_CHANGES = ModelWriter.MAX_OUTCOMES;

    private final ModelState base;
    private final List<Change> changes = new ArrayList<>();
    private final List<Change> outcomes = new ArrayList<>();
    private EntityTables entities;

    /** @param base a state of a {@link io.zitipekko.actors.model.Model} */
    public Draft(ModelView base) {
        this.base = (ModelState) base;
        this.entities = this.base.entities();
    }

    /** The state with a change that is only imagined, and therefore not checked. */
    public static ModelView assuming(ModelView base, Change change) {
        ModelState state = (ModelState) base;
        return state.decided(List.of(change), state.entities().with(change));
    }

    /** The state in which the policies can be asked about this identity, which may be imagined. */
    public static ModelView having(ModelView base, Identity identity) {
        return identity.id().equals(Subject.IMAGINED)
                ? assuming(base, new Change.Put<>(Identities.TYPE, identity, null))
                : base;
    }

    /** @throws ModelException if the writer would refuse the change; the draft then stays as it was */
    public void add(Change change) {
        Proposal alone = new Proposal(List.of(change), Proposal.Author.CONTROLLER);
        ModelWriter.Decision decision = ModelWriter.decidePart(entities, ExaminedProposal.examine(alone, entities));
        changes.add(change);
        outcomes.addAll(decision.outcomes());
        entities = decision.entities();
    }

    /** The entities with all changes so far. */
    public Entities entities() {
        return entities;
    }

    /** The changes to propose. */
    public List<Change> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** The changes with those that follow from them, such as cascades. */
    public List<Change> outcomes() {
        return Collections.unmodifiableList(outcomes);
    }

    /** The state that the changes lead to. Takes time in proportion to their number. */
    public ModelView view() {
        ModelWriter.Decision whole = ModelWriter.finish(new ModelWriter.Decision(outcomes, List.of(), entities));
        return base.decided(whole.outcomes(), whole.entities());
    }
}
