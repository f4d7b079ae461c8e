package io.zitipekko.junit;

import io.zitipekko.sdk.ZitiException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** A dial that its host has yet to accept or refuse. Only the host's first decision counts. Thread-safe. */
final class PendingDial {
    private final String service;
    private final MemoryConnection connection;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final AtomicBoolean decided = new AtomicBoolean();

    PendingDial(String service, MemoryConnection connection) {
        this.service = service;
        this.connection = connection;
    }

    /** What the dialer waits for. */
    CompletionStage<Void> result() {
        return result;
    }

    /** Lets the dialer go on before the host has decided. A later refusal then closes the connection. */
    void succeedEarly() {
        result.complete(null);
    }

    /** Returns the host's end of the connection. */
    MemoryStage.Opening<Void> accept() {
        if (!decided.compareAndSet(false, true)) {
            throw new IllegalStateException(
                    "an incoming connection's flow can be materialized once, unless it was refused");
        }
        result.complete(null);
        return new MemoryStage.Opening<>(connection.host, result);
    }

    void refuse(String reason) {
        if (decided.compareAndSet(false, true)) {
            ZitiException refused = new ZitiException("dial of service '" + service + "' refused: " + reason);
            result.completeExceptionally(refused);
            connection.close(refused);
        }
    }
}
