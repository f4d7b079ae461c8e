package io.zitipekko.actors.router.datamodel;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlHeader;
import java.util.Optional;
import java.util.OptionalLong;

/** The index that the model has reached; 0 while there is no model. */
public record Position(long index, String timelineId) {
    /** The position in message 50106, or in the answer to 50105. */
    public static Optional<Position> in(Message message) {
        OptionalLong index = message.headers().uint64(ControlHeader.DATA_MODEL_INDEX);
        return index.isEmpty() ? Optional.empty() : Optional.of(new Position(index.getAsLong(), message.bodyText()));
    }

    /** Whether a model at this position has all changes up to the other one. */
    public boolean includes(Position other) {
        return timelineId.equals(other.timelineId) && Long.compareUnsigned(index, other.index) >= 0;
    }
}
