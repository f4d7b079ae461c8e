package io.zitipekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.controller.settings.GatewaySettings;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.WebKey;
import io.zitipekko.actors.model.id.GroupId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.TrustedNames;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.memory.SharedMemory;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class VisitorsTest {
    private static final IdentityId ALICE = new IdentityId("alice");

    private Instant now = Samples.THEN;
    private int logins;
    private final SharedMemory memory = SharedMemory.of(16 << 20);
    private final Visitors visitors = new Visitors(
            new GatewaySettings(new WebDomain("example.com", 443, Set.of()), 1_000, 10, Duration.ofHours(1), 0, true),
            _ -> {
                logins++;
                return CompletableFuture.failedStage(new ZitiException("no leader"));
            },
            () -> now,
            memory);

    @Test
    void whileSlowReadersFillTheMemoryNobodyGetsANewConnection() throws BadMessageException {
        Visitor before = visitors.enter(ALICE, Optional.empty());
        memory.add(40 << 20);

        assertThatThrownBy(() -> visitors.enter(ALICE, Optional.empty())).hasMessageContaining("memory is full");

        memory.add(-(40 << 20));
        assertThat(memory.taken()).isPositive();
        visitors.leave(before);
        assertThat(memory.taken()).isZero();
    }

    @Test
    void onePersonCannotTakeAllConnections() throws BadMessageException {
        for (int i = 0; i < Visitors.MAX_CONNECTIONS_OF_PERSON; i++) {
            visitors.enter(ALICE, Optional.empty());
        }

        assertThatThrownBy(() -> visitors.enter(ALICE, Optional.empty())).hasMessageContaining("256 connections");
        assertThat(visitors.enter(new IdentityId("bob"), Optional.empty())
                        .device()
                        .value())
                .isEqualTo("bob");
    }

    @Test
    void onlySomebodyWithoutAConnectionIsForgottenAfterTenMinutes() throws BadMessageException {
        Visitor stays = visitors.enter(ALICE, Optional.empty());
        visitors.leave(visitors.enter(new IdentityId("bob"), Optional.empty()));

        now = now.plus(Duration.ofMinutes(9));
        assertThat(visitors.withoutIdle()).hasSize(2);
        now = now.plus(Duration.ofMinutes(2));
        assertThat(visitors.withoutIdle()).containsExactly(stays);
    }

    @Test
    void aFailedLoginIsRetriedAtMostOnceASecond() throws BadMessageException {
        Visitor alice = visitors.enter(ALICE, Optional.empty());

        for (int request = 0; request < 10; request++) {
            assertThat(alice.contextFor(Samples.service("wiki"))).isCompletedExceptionally();
            now = now.plusMillis(200);
        }

        assertThat(logins).isEqualTo(2);
    }

    @Test
    void anAssertionFollowsARenamedGroupAtOnceAndHasNoForeignAddress() throws Exception {
        InMemoryModel model = InMemoryModel.create();
        SsoProvider company = SampleProviders.named("company");
        Group admins = new Group(new GroupId("g"), Samples.META, "company", "admins", "admins", null);
        Person alice = Samples.person("alice", "admins").withEmail("alice@partner.example");
        model.propose(Samples.proposal(
                        Samples.put(SsoProviders.TYPE, company),
                        Samples.put(Groups.TYPE, admins),
                        Samples.put(People.TYPE, alice)))
                .toCompletableFuture()
                .join();
        Assertions signer = new Assertions(
                new WebKey(
                        new ServiceId("wiki"),
                        Samples.META,
                        Pem.write(KeyPairs.p256().getPrivate())),
                "iss",
                "aud",
                true);
        Visitor visitor = visitors.enter(ALICE, Optional.empty());
        assertThat(SignedJWT.parse(visitor.assertion(signer, () -> TrustedNames.of(model.view(), alice), model.view()))
                        .getJWTClaimsSet()
                        .getClaims())
                .containsEntry("groups", List.of("admins"))
                .containsKey("email");

        model.propose(Samples.proposal(
                        Samples.replace(Groups.TYPE, admins, admins.withName("former-admins")),
                        Samples.put(
                                SsoProviders.TYPE,
                                SampleProviders.named("partner")
                                        .withGroupPrefix("partner")
                                        .withDomains(List.of("partner.example")))))
                .toCompletableFuture()
                .join();

        assertThat(SignedJWT.parse(visitor.assertion(signer, () -> TrustedNames.of(model.view(), alice), model.view()))
                        .getJWTClaimsSet()
                        .getClaims())
                .containsEntry("groups", List.of("former-admins"))
                .doesNotContainKey("email");
    }
}
