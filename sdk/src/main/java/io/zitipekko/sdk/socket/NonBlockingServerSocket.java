package io.zitipekko.sdk.socket;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.host.BindOptions;
import java.net.SocketException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Hosts a service for an event loop of another library: no method waits. Thread-safe. */
@Internal
public final class NonBlockingServerSocket {
    private final Arrivals arrivals;

    public NonBlockingServerSocket(ZitiSockets sockets, String service, BindOptions options) throws SocketException {
        this.arrivals = sockets.arrivals(service, options);
    }

    /** Call it once. Completes when the first router offers the service, and fails as {@link ZitiSockets#listen} does. */
    public CompletionStage<?> bind() {
        arrivals.reserve();
        return arrivals.startHosting();
    }

    /** Fails when the service is no longer hosted. */
    public CompletionStage<NonBlockingSocket> accept() {
        return arrivals.next().thenApply(arrival -> {
            try {
                return new NonBlockingSocket(new ZitiSocket(arrival.end(), arrival.peer()));
            } catch (SocketException e) {
                throw new CompletionException(e);
            }
        });
    }

    /** Accepted connections continue. */
    public void close() {
        arrivals.close();
    }
}
