package io.zitipekko.sdk.host;

import io.zitipekko.sdk.Internal;
import java.util.concurrent.CompletionStage;

/** What a tunneler changes while it hosts a service. Thread-safe. */
@Internal
public sealed interface LiveBinding extends ServiceBinding permits HostedService {
    /** @param binding from {@link io.zitipekko.sdk.ZitiContext#bind} */
    static LiveBinding of(ServiceBinding binding) {
        return (LiveBinding) binding;
    }

    /**
     * Changes the present terminators and all later ones. Open connections continue.
     *
     * @throws IllegalArgumentException when the cost is not in 0 to 65535
     */
    void update(int cost, BindOptions.Precedence precedence);

    /** Completes when the first router has the service. */
    CompletionStage<ServiceBinding> whenBound();

    /** Sends the result of a health check to the routers that are bound now. */
    void reportHealth(boolean passed);
}
