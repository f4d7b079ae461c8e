package io.zitipekko.actors.model;

import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import java.util.Map;

/** An immutable state of the model. Readers need no lock and may keep a state as long as they want. */
public interface ModelView extends Entities {
    /** Increases by exactly 1 with each change set. */
    long index();

    /** The id of this history of changes. A new store starts a new history. Empty before the first change. */
    String timelineId();

    /** The rights that the policies grant in this state. */
    PolicyIndex policies();

    /**
     * The grants that have expired at this controller, but are not deleted yet. They allow nothing in {@link #policies}. One
     * that was extended a moment ago may still be here, with its former end.
     */
    Map<GrantId, Grant> expiredGrants();

    /** The same state with other {@link #expiredGrants}, which must be immutable. Costs nothing. */
    ModelView withExpired(Map<GrantId, Grant> grants);
}
