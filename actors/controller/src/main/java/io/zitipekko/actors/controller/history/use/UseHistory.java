package io.zitipekko.actors.controller.history.use;

import io.zitipekko.actors.model.id.ServiceId;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Tells the use of services. */
@FunctionalInterface
public interface UseHistory {
    /**
     * Never blocks or fails: the result says what is missing.
     *
     * @param services empty for all
     */
    CompletionStage<NetworkUse> of(Set<ServiceId> services);
}
