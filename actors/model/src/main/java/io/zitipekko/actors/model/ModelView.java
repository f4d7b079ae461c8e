package io.zitipekko.actors.model;

import io.zitipekko.actors.model.policy.PolicyIndex;

/** An immutable state of the model. Readers need no lock and may keep a state as long as they want. */
public interface ModelView extends Entities {
    /** Increases by exactly 1 with each change set. */
    long index();

    /** The id of this history of changes. A new store starts a new history. Empty before the first change. */
    String timelineId();

    /** The rights that the policies grant in this state. */
    PolicyIndex policies();
}
