package io.zitipekko.actors.router.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.router.edge.session.AccessToken;
import io.zitipekko.actors.router.edge.session.AccessTokens;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SignedTokensTest;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTokensTest {
    private final SigningKey key = SignedTokensTest.signingKey(KeyPairs.p256());
    private final TestModel model = new TestModel();

    @Test
    void aTokenDependsOnTheSignersOfBothFactors() throws Exception {
        AccessToken token = verified(claims().claim("z_via", "company")
                .claim("amr", List.of("ext-jwt", "totp", "ejs:partner"))
                .build());

        assertThat(token.credentials()).containsExactly("token", "company", "partner");
    }

    @Test
    void aRevokedLogInStaysRevokedAfterARefreshAtAControllerThatDoesNotKnowIt() throws Exception {
        Instant now = Instant.now();
        AccessToken before =
                verified(claims().claim("auth_time", now.minusSeconds(20).getEpochSecond())
                        .build());
        AccessToken after =
                verified(claims().claim("auth_time", now.minusSeconds(5).getEpochSecond())
                        .build());

        model.revokeIdentity("client", now.minusSeconds(10));

        assertThat(before.endedBy(model, now)).contains("identity revoked");
        assertThat(after.endedBy(model, now)).isEmpty();
    }

    @Test
    void aRevocationByAClockThatWasAheadSparesLaterLogins() throws Exception {
        Instant now = Instant.now();
        Instant ahead = now.plusSeconds(7200);
        InMemoryModel controller = InMemoryModel.create();
        Revocation revocation = new Revocation(
                new RevocationId("client"),
                Entity.Meta.created(ahead, Map.of()),
                Revocation.Type.IDENTITY,
                null,
                ahead);
        controller
                .propose(new Proposal(
                        List.of(new Change.Put<>(Revocations.TYPE, revocation, null)), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        String session = EarlierRevocations.newSession(controller.view(), Stream.of("client"), now)
                .value();
        AccessToken earlier = verified(claims().build());
        AccessToken later = verified(claims().claim("z_asid", session).build());

        model.revokeIdentity("client", ahead);

        assertThat(earlier.endedBy(model, now)).contains("identity revoked");
        assertThat(later.endedBy(model, now)).isEmpty();
        model.revokeIdentity("client", revocation.followedAt(now));
        assertThat(later.endedBy(model, now)).contains("identity revoked");
    }

    @Test
    void aTokenEndsWithTheKeyThatSignedIt() throws Exception {
        AccessToken token = verified(claims().build());
        assertThat(token.endedBy(model, Instant.now())).isEmpty();

        assertThat(token.endedBy(new TestModel(), Instant.now()))
                .contains("the access token's signing key was removed");
    }

    @ParameterizedTest
    @CsvSource({
        "z_t, r, not an access token",
        "aud, other, token audience",
        "sub, , no sub",
        "z_asid, , no sub or z_asid",
        "z_cfs, text, invalid claims"
    })
    void aControllersTokenForSomethingElseIsRefused(String claim, String value, String reason) {
        assertThatThrownBy(() -> verified(claims().claim(claim, value).build()))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aTokenEndsAtItsTimeAndWithItsSession() throws Exception {
        AccessToken token = verified(claims().build());
        assertThat(token.endedBy(model, token.expiresAt())).contains("access token expired");

        model.revokeApiSession("session");

        assertThat(token.endedBy(model, token.since())).contains("API session revoked");
    }

    @ParameterizedTest
    @CsvSource({"company, -1, false", "company, 0, true", "other, 0, false"})
    void aTokenEndsWithACredentialThatWasRevokedInTheSecondOfItsLoginOrLater(String id, long millis, boolean ends)
            throws Exception {
        AccessToken token = verified(claims().claim("z_via", "company").build());

        model.revokeCredential(id, token.since().plusMillis(millis));

        assertThat(token.endedBy(model, token.since()).isPresent()).isEqualTo(ends);
    }

    @Test
    void aTokenNamesItsCertificatesAndItsSecondFactor() throws Exception {
        Fingerprint leaf = new Fingerprint("ab".repeat(20));
        JWTClaimsSet.Builder login = claims().claim("auth_time", 1000).claim("z_cfs", List.of(leaf.hex()));

        assertThat(verified(login.build()).fingerprints()).containsExactly(leaf);
        assertThat(verified(login.claim("amr", List.of("cert")).build()).totpAt())
                .isNull();
        assertThat(verified(login.claim("amr", List.of("cert", "totp")).build()).totpAt())
                .isEqualTo(Instant.ofEpochSecond(1000));
    }

    @Test
    void aTokenWithoutALoginTimeCountsFromItsIssueOrElseFromTheEpoch() throws Exception {
        JWTClaimsSet.Builder claims = claims().claim("auth_time", 0);

        assertThat(verified(claims.issueTime(new Date(5000)).build()).since()).isEqualTo(Instant.ofEpochSecond(5));
        assertThat(verified(claims.issueTime(null).build()).since()).isEqualTo(Instant.EPOCH);
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .jwtID("token")
                .subject("client")
                .audience("openziti")
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(60)))
                .claim("z_asid", "session")
                .claim("z_t", "a");
    }

    private AccessToken verified(JWTClaimsSet claims) throws InvalidTokenException {
        model.jwtKey(key.kid().hex(), key.certificate().getPublicKey());
        String token = new SignedTokens(() -> key, TrustedKeys.only(() -> key), Clock.systemUTC()).sign(claims);
        return new AccessTokens(model, Clock.systemUTC()).verify(token);
    }
}
