package io.zitipekko.sdk.device;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.edge.EdgeChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Answers the posture checks of services before the services are used. */
@Internal
public interface Posture {
    /** Answers no checks. The network then refuses services that have posture checks. */
    Posture SILENT = new Posture() {
        @Override
        public CompletionStage<Void> prepare(ServiceDetail service) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Void> tell(EdgeChannel channel, ApiSession session) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Boolean> refused(ServiceDetail service, Throwable refusal) {
            return CompletableFuture.completedStage(false);
        }

        @Override
        public void forget() {}
    };

    /**
     * Sends the answers for a service to a controller, if controllers decide about the posture of this API session.
     *
     * @return completes when the service may be requested
     */
    CompletionStage<Void> prepare(ServiceDetail service);

    /**
     * Sends the answers to the router of a channel, if the router does not have them yet. If the router does not check
     * the posture itself, a controller gets the answers instead.
     *
     * @return completes when the router may be asked for a service
     */
    CompletionStage<Void> tell(EdgeChannel channel, ApiSession session);

    /**
     * Call this after a refused dial or bind. If the posture may be the cause and a check of the service wants a new
     * one-time password, asks the application for it.
     *
     * @return whether there is a new one-time password, so that the service may be requested again. Fails with
     *     {@link io.zitipekko.sdk.login.LoginException} when the application has none
     */
    CompletionStage<Boolean> refused(ServiceDetail service, Throwable refusal);

    /**
     * Forgets who has the answers, so that the next use of a service sends them again. Call this after a refusal,
     * because the answers may have been lost.
     */
    void forget();
}
