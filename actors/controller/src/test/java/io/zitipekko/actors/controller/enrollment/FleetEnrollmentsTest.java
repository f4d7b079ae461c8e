package io.zitipekko.actors.controller.enrollment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.session.SessionWorld;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.entity.FleetBuilder;
import io.zitipekko.actors.model.id.FleetId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class FleetEnrollmentsTest {
    /** Runs an action just before each proposal arrives. */
    private record Interrupted(Model model, Runnable before) implements Model {
        @Override
        public ModelView view() {
            return model.view();
        }

        @Override
        public CompletionStage<Commit> propose(Proposal proposal) {
            before.run();
            return model.propose(proposal);
        }

        @Override
        public Subscription subscribe(Consumer<Commit> listener) {
            return model.subscribe(listener);
        }
    }

    @Test
    void aTokenThatIsRevokedJustBeforeTheRouterIsStoredEnrollsNobody() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            Fleet fleet = FleetBuilder.builder()
                    .id(new FleetId("f1"))
                    .meta(Entity.Meta.created(Instant.EPOCH, Map.of()))
                    .name("west")
                    .roleAttributes(Set.of())
                    .limit(5)
                    .expiresAt(Instant.now().plusSeconds(600))
                    .token("secret")
                    .build();
            world.put(new Change.Put<>(Fleets.TYPE, fleet, null));
            Runnable revocation = () -> world.model
                    .view()
                    .get(Fleets.TYPE, fleet.id())
                    .filter(now -> now.token() != null)
                    .ifPresent(now -> world.replace(
                            Fleets.TYPE, now, now.with().token(null).build()));
            FleetEnrollments enrollments = new FleetEnrollments(
                    new Interrupted(world.model, revocation),
                    world.authority,
                    world.sessions.enrollmentTokens(),
                    new BoundedWork(Runnable::run, 1, "signing"),
                    new RouterNames(List::of, "localhost:1280"),
                    Clock.systemUTC());
            String csr = Csr.create(CertificateSubject.commonName("r1"), AlternativeNames.NONE, KeyPairs.p256())
                    .pem();

            assertThatThrownBy(() -> enrollments
                            .enroll(fleet, "r1", csr, csr, new Proposal.Source("rest", "edge", "", "", ""))
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("The supplied token is not valid");
            assertThat(world.model.view().count(EdgeRouters.TYPE)).isZero();
        }
    }
}
