package io.zitipekko.actors.controller.session;

import static io.zitipekko.actors.controller.session.SessionWorld.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class PeerLookupTest {
    @Test
    void aControllerThatLagsDoesNotRefuseANewPeer() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            PresentedCertificates enrolled =
                    new PresentedCertificates(world.intermediate.presented(world.intermediate.issueClient(
                            CertificateSubject.of("client", KeyPairs.p256().getPublic(), AlternativeNames.NONE),
                            Duration.ofDays(1))));
            PeerQuery query = new PeerQuery("service", false, enrolled.chain());

            assertThat(find(world, query, () -> true)).isEmpty();
            assertThatThrownBy(() -> find(world, query, () -> false)).hasMessageContaining("may be out of date");
            assertThat(find(world, query, () -> {
                        world.authenticatorOf("client", enrolled);
                        return true;
                    }))
                    .map(VerifiedPeer::identityId)
                    .contains("client");
        }
    }

    private static Optional<VerifiedPeer> find(SessionWorld world, PeerQuery query, BooleanSupplier catchUp) {
        return get(new PeerLookup(
                        world.model,
                        world.authority,
                        new BoundedWork(Runnable::run, 2, "peer verification"),
                        () -> CompletableFuture.completedStage(catchUp.getAsBoolean()),
                        Clock.systemUTC())
                .find(query));
    }
}
