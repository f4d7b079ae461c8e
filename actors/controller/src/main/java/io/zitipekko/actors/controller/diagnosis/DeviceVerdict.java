package io.zitipekko.actors.controller.diagnosis;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether one device of a person can dial a service.
 *
 * @param identity its name; null if it does not exist yet
 * @param inUse false for one that is revoked or has not enrolled, because nobody expects it to work
 */
public record DeviceVerdict(@Nullable String identity, String displayName, boolean inUse, List<Step> steps) {

    public Step.Result result() {
        return Step.Result.of(steps);
    }

    /** The first of the worst steps; empty if all hold. */
    public Optional<Step> obstacle() {
        return Optional.of(Collections.max(steps, Comparator.comparing(Step::result)))
                .filter(step -> step.result() != Step.Result.OK);
    }
}
