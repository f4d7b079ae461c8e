package io.zitipekko.actors.controller.oidc.grant;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcClaimsBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetiredTokensTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final InMemoryModel model = InMemoryModel.create();
    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final ActorRef<RetiredTokens.Command> retired = kit.spawn(RetiredTokens.create(model, now::get));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static OidcClaims token(String id, Instant issuedAt) {
        return OidcClaimsBuilder.builder()
                .type(OidcClaims.Type.REFRESH)
                .tokenId(id)
                .issuer("i")
                .identityId(new IdentityId("alice"))
                .apiSessionId(new ApiSessionId("s"))
                .clientId("openziti")
                .authTime(issuedAt)
                .issuedAt(issuedAt)
                .expiresAt(issuedAt.plus(Duration.ofDays(1)))
                .build();
    }

    private void pass(Duration duration) {
        now.updateAndGet(last -> last.plus(duration));
        time.timePasses(duration);
    }

    private Collection<Revocation> revocations() {
        return model.view().all(Revocations.TYPE);
    }

    @Test
    void aTokenWorksOnForAMinuteAfterAnotherTookItsPlace() {
        OidcClaims first = token(RefreshChain.begin(), START);
        retired.tell(new RetiredTokens.Retire(first, token(RefreshChain.next(first), START.plusSeconds(600))));

        pass(Duration.ofSeconds(650));
        assertThat(revocations()).isEmpty();

        pass(Duration.ofSeconds(20));
        Awaitility.await()
                .untilAsserted(() -> assertThat(revocations()).singleElement().satisfies(written -> {
                    assertThat(written.id().value()).isEqualTo(first.tokenId());
                    assertThat(written.ends(START)).isTrue();
                    assertThat(written.ends(START.plusSeconds(600))).isFalse();
                }));
    }

    @Test
    void aClientThatRefreshesForDaysLeavesOneRevocation() {
        OidcClaims last = token(RefreshChain.begin(), START);
        for (int i = 1; i <= 20; i++) {
            OidcClaims next = token(RefreshChain.next(last), START.plusSeconds(600L * i));
            retired.tell(new RetiredTokens.Retire(last, next));
            last = next;
        }

        pass(Duration.ofSeconds(600 * 20 + 70));
        Instant newest = last.issuedAt();
        Awaitility.await()
                .untilAsserted(() -> assertThat(revocations()).singleElement().satisfies(written -> {
                    assertThat(written.ends(newest.minusSeconds(600))).isTrue();
                    assertThat(written.ends(newest)).isFalse();
                }));
    }

    @Test
    void aTokenThatWasReplacedStaysRevokedWhenAnOlderOneIsSentAgain() {
        OidcClaims first = token(RefreshChain.begin(), START);
        OidcClaims second = token(RefreshChain.next(first), START.plusSeconds(30));
        OidcClaims third = token(RefreshChain.next(second), START.plusSeconds(40));
        retired.tell(new RetiredTokens.Retire(first, second));
        retired.tell(new RetiredTokens.Retire(second, third));
        retired.tell(new RetiredTokens.Retire(first, token(RefreshChain.next(first), START.plusSeconds(45))));

        pass(Duration.ofSeconds(120));

        Awaitility.await()
                .untilAsserted(() -> assertThat(revocations()).singleElement().satisfies(written -> assertThat(
                                written.ends(second.issuedAt()))
                        .isTrue()));
    }

    @Test
    void aTokenThatAnotherControllerReplacedStaysRevoked() {
        OidcClaims first = token(RefreshChain.begin(), START);
        OidcClaims second = token(RefreshChain.next(first), START.plusSeconds(600));
        ActorRef<RetiredTokens.Command> other = kit.spawn(RetiredTokens.create(model, now::get));
        other.tell(new RetiredTokens.Retire(second, token(RefreshChain.next(second), START.plusSeconds(610))));
        pass(Duration.ofSeconds(690));
        Awaitility.await().until(() -> revocations().size() == 1);

        retired.tell(new RetiredTokens.Retire(first, token(RefreshChain.next(first), START.plusSeconds(620))));
        pass(Duration.ofSeconds(20));

        Awaitility.await()
                .untilAsserted(() -> assertThat(revocations()).singleElement().satisfies(written -> {
                    assertThat(written.meta().createdAt()).isAfterOrEqualTo(START.plusSeconds(700));
                    assertThat(written.ends(second.issuedAt())).isTrue();
                }));
    }

    @Test
    void veryManyLogInsOfOneIdentityDoNotFillTheModel() {
        List<Change> many = new ArrayList<>();
        many.add(Samples.put(Samples.identity("alice")));
        for (int i = 0; i < RetiredTokens.MOST_OF_ONE; i++) {
            many.add(new Change.Put<>(
                    Revocations.TYPE,
                    new Revocation(
                            new RevocationId("chain" + i),
                            Entity.Meta.created(START, Map.of()),
                            Revocation.Type.JTI,
                            START.plus(Duration.ofDays(1)),
                            START.plusSeconds(i),
                            new IdentityId("alice")),
                    null));
        }
        model.propose(new Proposal(many, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        OidcClaims first = token(RefreshChain.begin(), START.plusSeconds(20_000));
        retired.tell(new RetiredTokens.Retire(first, token(RefreshChain.next(first), START.plusSeconds(20_600))));

        pass(Duration.ofSeconds(20_670));

        Awaitility.await().untilAsserted(() -> assertThat(revocations()).hasSize(RetiredTokens.MOST_OF_ONE / 2 + 2));
        assertThat(model.view().get(Revocations.TYPE, new RevocationId("alice")))
                .hasValueSatisfying(joined -> {
                    assertThat(joined.type()).isEqualTo(Revocation.Type.IDENTITY);
                    assertThat(joined.ends(START.plusSeconds(4_999))).isTrue();
                    assertThat(joined.ends(START.plusSeconds(5_000))).isFalse();
                });
    }

    @Test
    void whatWasRevokedForGoodStaysSo() {
        OidcClaims first = token(RefreshChain.begin(), START);
        Revocation forGood = new Revocation(
                new RevocationId(first.tokenId()),
                Entity.Meta.created(START, Map.of()),
                Revocation.Type.JTI,
                first.expiresAt(),
                null);
        model.propose(new Proposal(
                        List.of(new Change.Put<>(Revocations.TYPE, forGood, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        retired.tell(new RetiredTokens.Retire(first, token(RefreshChain.next(first), START.plusSeconds(600))));

        pass(Duration.ofSeconds(670));
        Awaitility.await()
                .untilAsserted(() -> assertThat(revocations()).singleElement().satisfies(written -> {
                    assertThat(written.meta().createdAt()).isAfter(START);
                    assertThat(written.issuedBefore()).isNull();
                }));
    }
}
