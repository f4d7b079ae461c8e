package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.Explanation;

/** No channel to a router could be opened. */
@Internal
public final class RouterException extends ZitiException {
    private static final long serialVersionUID = 1;

    private final AttemptFailure attemptFailure;

    RouterException(String router, TransportAddress address, AttemptFailure attemptFailure, Throwable cause) {
        super(
                Kind.NO_ROUTER,
                "router '" + router + "' at " + address + " cannot be reached: " + Explanation.of(cause),
                cause);
        this.attemptFailure = attemptFailure;
    }

    RouterException(String message, AttemptFailure attemptFailure) {
        super(Kind.NO_ROUTER, message);
        this.attemptFailure = attemptFailure;
    }

    public AttemptFailure attemptFailure() {
        return attemptFailure;
    }
}
