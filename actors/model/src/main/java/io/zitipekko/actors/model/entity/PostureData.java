package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;
import java.util.Map;

/**
 * A device's answers to posture queries in a legacy API session (protocol/05 section 9.4).
 *
 * @param id the id of the API session
 * @param identityId the session's identity
 * @param answers the source of each value: by the type of the query or, for processes, by the path
 */
public record PostureData(
        ApiSessionId id, Meta meta, IdentityId identityId, DeviceState device, Map<String, Answer> answers)
        implements Entity {
    public PostureData {
        answers = Immutable.map(answers);
    }

    /** The approximate size of {@code answers} in memory, in bytes. */
    public int sourcesSize() {
        return answers.entrySet().stream()
                .mapToInt(answer -> DeviceState.size(answer.getKey())
                        + DeviceState.size(answer.getValue().postureCheckId()))
                .sum();
    }

    /**
     * The source of a value.
     *
     * @param postureCheckId the posture check that the client named in its answer
     * @param at the time of the last answer that changed the value
     */
    public record Answer(String postureCheckId, Instant at) {}
}
