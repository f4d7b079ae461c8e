package io.zitipekko.actors.controller.session;

import static io.zitipekko.actors.controller.session.SessionWorld.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.Trial;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.pekko.util.ByteString;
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

    @Test
    void onlyTheIdentityOfThatNameIsTheHostOfAnInstance() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            world.put(Samples.put(Samples.identity("db2", "hosts")));
            PeerQuery db2 =
                    new PeerQuery("service", true, world.certificateFor("db2").chain());

            assertThat(find(world, db2.about("host", ""), () -> true)).isEmpty();
            for (String instance : List.of("db2", "", "no identity", "client")) {
                assertThat(find(world, db2.about(instance, ""), () -> true))
                        .as(instance)
                        .isPresent();
            }
        }
    }

    @Test
    void aTrialNeedsNoProofOnlyWithAControllersTokenForItsTerms() {
        try (SessionWorld world = new SessionWorld(Duration.ofMinutes(30))) {
            world.aServiceNetwork("");
            Service plain = world.model
                    .view()
                    .get(Services.TYPE, new ServiceId("service"))
                    .orElseThrow();
            world.replace(
                    Services.TYPE,
                    plain,
                    plain.with()
                            .encryptionRequired(true)
                            .meta(plain.meta()
                                    .updated(Samples.THEN, Map.of(AutoVerification.TAG, AutoVerification.AUTO)))
                            .build());
            TrialTokens tokens = world.sessions.peers().trials();
            DialTerms terms = new DialTerms("service", "", ByteString.fromString("target"));
            byte[] key = KeyExchange.generate().publicKey();
            String token = tokens.marker(terms, key).substring(Trial.marker("").length());
            String expired = new TrialTokens(
                            tokens.tokens(), () -> Instant.now().minusSeconds(31))
                    .marker(terms, key)
                    .substring(Trial.marker("").length());
            String subject = Trial.subject(terms, key);
            PeerQuery dialer = new PeerQuery("service", false, List.of());

            assertThat(find(world, dialer.about("", subject + " " + token), () -> true))
                    .isPresent();
            for (String shown : List.of(
                    "",
                    subject + " " + expired,
                    subject + " forged",
                    Trial.subject(terms, KeyExchange.generate().publicKey()) + " " + token,
                    Trial.subject(new DialTerms("service", "", ByteString.fromString("other")), key) + " " + token)) {
                assertThat(find(world, dialer.about("", shown), () -> true)).isEmpty();
            }
        }
    }

    private static Optional<VerifiedPeer> find(SessionWorld world, PeerQuery query, BooleanSupplier catchUp) {
        return get(new PeerLookup(
                        world.model,
                        world.authority,
                        world.sessions.peers().trials(),
                        new BoundedWork(Runnable::run, 2, "peer verification"),
                        () -> CompletableFuture.completedStage(catchUp.getAsBoolean()),
                        Clock.systemUTC())
                .find(query));
    }
}
