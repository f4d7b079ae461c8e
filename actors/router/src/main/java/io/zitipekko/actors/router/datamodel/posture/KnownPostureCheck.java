package io.zitipekko.actors.router.datamodel.posture;

import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.transport.control.proto.edge.DataState;

/**
 * A posture check as a controller sent it, with its rule. The rule is built once and used for each dial. Two objects
 * are equal if the controller sent the same check.
 *
 * @param rule derived from {@code wire}
 */
public record KnownPostureCheck(DataState.PostureCheck wire, PostureRule rule) {
    public KnownPostureCheck(DataState.PostureCheck wire) {
        this(wire, PostureCheckRules.of(wire));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KnownPostureCheck check && wire.equals(check.wire);
    }

    @Override
    public int hashCode() {
        return wire.hashCode();
    }
}
