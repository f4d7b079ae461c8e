package io.zitipekko.actors.controller.login.external;

import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.SampleRules;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.InvalidTokenException.Reason;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.provider.SigningKeys;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.thread.Timers;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks of tokens from signers and from the platforms of jobs, at a fixed time. */
final class ForeignTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final BoundedWork DIRECT = new BoundedWork(Runnable::run, 10, "test");
    private static final KeyPair KEYS = KeyPairs.p256();
    private static final ECKey KEY = new ECKey.Builder(Curve.P_256, (ECPublicKey) KEYS.getPublic())
            .privateKey(KEYS.getPrivate())
            .keyID("key")
            .build();
    private static final X509Certificate CA = CertificateAuthority.selfSignedRoot(
                    CertificateSubject.commonName("ca"), KEYS, "test", Duration.ofDays(1))
            .certificate();
    private static final SigningKey OWN = SigningKey.of(CA, KEYS.getPrivate());
    private static final SignedTokens SIGNED =
            new SignedTokens(() -> OWN, TrustedKeys.only(() -> OWN), Clock.fixed(NOW, ZoneOffset.UTC));
    private static final ExternalJwtSigner SIGNER = signer("company");
    private static final JoinRule RULE = SampleRules.rule("ci", JoinRule.Preset.OIDC, "sub=alice")
            .withIssuer(SIGNER.issuer())
            .withAudience(SIGNER.audience())
            .withJwksEndpoint(null)
            .withJwks(new JWKSet(KEY).toString());
    private static final Identity ALICE = Samples.identity("alice");

    private final InMemoryModel model = InMemoryModel.create();
    private final Set<String> keysOfControllers = new HashSet<>();
    private final ExternalTokens tokens = new ExternalTokens(
            model,
            kid -> Optional.of(KEYS.getPublic()).filter(_ -> keysOfControllers.contains(kid.hex())),
            SIGNED,
            () -> List.of(CA),
            LoopbackKeys.LOOPBACK,
            DIRECT,
            () -> NOW,
            Timers.withoutSystem());
    private final JobTokens jobs = new JobTokens(LoopbackKeys.LOOPBACK, DIRECT, DIRECT, () -> NOW);

    @BeforeEach
    void aSignerAndAnIdentity() {
        commit(put(ExternalJwtSigners.TYPE, SIGNER), put(ALICE));
    }

    static Stream<Arguments> badTokens() {
        String good = token(c -> c);
        String other = token(c -> c.subject("bob"));
        return Stream.of(
                Arguments.of("issuer", token(c -> c.issuer("https://other"))),
                Arguments.of("audience is", token(c -> c.audience("other"))),
                Arguments.of("no exp", token(c -> c.expirationTime(null))),
                Arguments.of("expired", token(c -> c.expirationTime(Date.from(NOW)))),
                Arguments.of("not valid before", token(c -> c.notBeforeTime(Date.from(NOW.plusSeconds(31))))),
                Arguments.of("no kid", SigningKeys.sign(KEY, null, claims().build())),
                Arguments.of("key 'other'", SigningKeys.sign(KEY, "other", claims().build())),
                Arguments.of(
                        "signature",
                        good.substring(0, good.lastIndexOf('.')) + other.substring(other.lastIndexOf('.'))),
                Arguments.of("signed JWT", "bnVsbA.bnVsbA.c2ln"),
                Arguments.of("signed JWT", "a".repeat(ExternalTokens.MAX_LENGTH)),
                Arguments.of("at most", "a".repeat(ExternalTokens.MAX_LENGTH + 1)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badTokens")
    void aBadTokenNeitherLogsInNorJoins(String reason, String token) {
        assertThatThrownBy(() -> get(tokens.verify(token)))
                .hasMessageContaining(reason)
                .cause()
                .isInstanceOfSatisfying(
                        InvalidTokenException.class,
                        refusal -> assertThat(refusal.reason())
                                .isEqualTo(reason.equals("expired") ? Reason.EXPIRED : Reason.INVALID));
        assertThatThrownBy(() -> get(jobs.verify(RULE, token, model.view())))
                .hasMessageContaining(reason)
                .hasCauseInstanceOf(JobTokens.Refusal.class);
    }

    @Test
    void anIssuersClockMayBeThirtySecondsAhead() {
        String token = token(c -> c.notBeforeTime(Date.from(NOW.plusSeconds(30))));

        assertThat(get(tokens.verify(token)).claims().getSubject()).isEqualTo("alice");
        assertThat(get(jobs.verify(RULE, token, model.view())).getSubject()).isEqualTo("alice");
    }

    @Test
    void aJobNeedsEachClaimOfItsRule() {
        assertThatThrownBy(() -> get(jobs.verify(RULE, token(c -> c.subject("bob")), model.view())))
                .hasMessageContaining("its claim 'sub' is 'bob'");
        assertThatThrownBy(() -> get(jobs.verify(RULE, token(c -> c.subject(null)), model.view())))
                .hasMessageContaining("it lacks the claim 'sub'");
    }

    @Test
    void aSignerThatIsNotStoredVerifiesOnlyTheTokensOfItsIssuer() {
        ExternalJwtSigner trial = signer("trial");

        assertThat(get(tokens.verify(token(c -> c.issuer(trial.issuer())), trial))
                        .signer())
                .isEqualTo(trial);
        assertThatThrownBy(() -> get(tokens.verify(token(c -> c), trial))).hasMessageContaining("issuer");
    }

    @Test
    void aSignerCannotUseTheKeyIdOfAController() {
        commit(Samples.replace(ExternalJwtSigners.TYPE, SIGNER, SIGNER.withKid("ab".repeat(20))));
        String token = SigningKeys.sign(KEY, "ab".repeat(20), claims().build());
        get(tokens.verify(token));

        keysOfControllers.add("ab".repeat(20));

        assertThatThrownBy(() -> get(tokens.verify(token))).hasMessageContaining("key id of a controller");
    }

    @Test
    void theFirstGoodTokenLogsInAndOtherwiseTheMostTellingRefusalCounts() {
        String expired = token(c -> c.expirationTime(Date.from(NOW)));

        assertThat(get(tokens.logIn(List.of("garbage", expired, token(c -> c)))))
                .isInstanceOfSatisfying(
                        LoginCheck.Passed.class,
                        passed -> assertThat(passed.identity()).isEqualTo(ALICE));
        assertThat(refusal(expired, "garbage")).contains("expired");
        assertThat(refusal("garbage")).contains("signed JWT");
        assertThat(refusal(token(c -> c.subject(null)))).contains("no string claim");
        assertThat(refusal(token(c -> c.subject("bob")))).contains("no identity has the id 'bob'");
    }

    @Test
    void aSignerOfExternalIdsNamesNoIdentityByItsId() {
        commit(
                Samples.replace(ExternalJwtSigners.TYPE, SIGNER, SIGNER.withUseExternalId(true)),
                put(Samples.identity("bob").withExternalId("external")));

        assertThat(refusal(token(c -> c))).contains("no identity has the external id 'alice'");
        assertThat(get(tokens.logIn(List.of(token(c -> c.subject("external"))))))
                .isInstanceOf(LoginCheck.Passed.class);
    }

    @Test
    void aGoodTokenOpensNoIdentityThatIsDisabledOrMayNotUseItOrBelongsToAProvider() {
        AuthPolicy strict = Samples.authPolicy("strict", "strict", "company");
        Person carol = Samples.person("carol").withProviderId("sso");
        commit(
                put(Samples.identity("disabled").withDisabled(NOW, null)),
                put(AuthPolicies.TYPE, strict),
                put(Samples.identity("strict").withAuthPolicyId(strict.id())),
                put(SsoProviders.TYPE, SampleProviders.named("sso")),
                put(People.TYPE, carol));
        commit(Devices.create(carol, new IdentityId("laptop"), "", AuthPolicies.DEFAULT, null, NOW)
                .toArray(Change[]::new));

        assertThat(refusal(token(c -> c.subject("disabled")))).contains("is disabled");
        assertThat(refusal(token(c -> c.subject("strict")))).contains("does not allow tokens");
        assertThat(refusal(token(c -> c.subject("laptop")))).contains("belongs to a person");
    }

    @Test
    void aSecondFactorMustComeFromItsSignerAndNameTheSameIdentity() {
        String good = token(c -> c);
        String expired = token(c -> c.expirationTime(Date.from(NOW)));

        assertThat(second("company", expired, good)).isEqualTo(TokenAnswer.GOOD);
        assertThat(second("company", expired, "garbage")).isEqualTo(TokenAnswer.EXPIRED);
        assertThat(second("company", token(c -> c.subject("bob")))).isEqualTo(TokenAnswer.INVALID);
        assertThat(second("partner", expired, good)).isEqualTo(TokenAnswer.MISSING);
    }

    @Test
    void anSsoTokenLogsInOnlyAnAdministratorAndIsNoSecondFactor() {
        try (FakeProvider issuer = new FakeProvider()) {
            issuer.keys.addEc("ec");
            Discovery found = get(tokens.discover(issuer.issuer()));
            SsoProvider provider = SampleProviders.named("sso")
                    .withIssuer(issuer.issuer())
                    .withEndpoints(new SsoProvider.Endpoints(
                            found.keys(),
                            found.authorization().orElseThrow(),
                            found.token().orElseThrow()))
                    .withAdminGroup("admins");
            commit(put(SsoProviders.TYPE, provider));
            Function<String, String> member = group -> issuer.token(c -> c.subject("alice")
                    .issueTime(Date.from(NOW))
                    .expirationTime(Date.from(NOW.plusSeconds(60)))
                    .claim(
                            "nonce",
                            LoginNonce.of(LoginNonce.Purpose.ADMINISTER, List.of(CA), Optional.empty())
                                    .fresh())
                    .claim("email", "a@example.com")
                    .claim("email_verified", true)
                    .claim("groups", List.of(group)));

            assertThat(second("sso", member.apply("admins"))).isEqualTo(TokenAnswer.INVALID);
            assertThat(refusal(member.apply("staff"))).contains("not in the administrators' group");
            assertThat(get(tokens.logIn(List.of(member.apply("admins")))))
                    .isInstanceOfSatisfying(LoginCheck.Passed.class, passed -> {
                        assertThat(passed.identity().admin()).isTrue();
                        assertThat(passed.identity().id()).isNotEqualTo(ALICE.id());
                    });
            assertThat(get(tokens.redeem(provider, _ -> "1")).path("error").asText())
                    .isEqualTo("invalid_grant");
        }
    }

    @Test
    void userInfoCountsOnlyUnderTheSealForItsToken() {
        String token = token(c -> c);
        JWTClaimsSet userInfo =
                new JWTClaimsSet.Builder().claim("groups", "admins").build();
        String sealed = new UserInfoSeals(SIGNED).attach(token, userInfo);

        assertThat(get(tokens.verify(sealed)).of(SampleProviders.named("sso")).groups())
                .contains(List.of("admins"));
        assertThat(get(tokens.verify(token)).userInfo()).isEmpty();
        assertThat(refusal(sealed.replace(token, token(c -> c.subject("bob"))))).contains("no controller has sealed");
        assertThat(refusal(token + "~e30")).contains("no controller has sealed");
    }

    @Test
    void nothingIsFetchedFromAFile() {
        assertThatThrownBy(() -> get(tokens.discover("file:issuer"))).hasMessageContaining("is not an https URL");
        assertThat(tokens.refusalOfKeysAddress("file:keys.json")).isPresent();
        assertThat(tokens.refusalOfKeysAddress("https://company.test/keys")).isEmpty();
    }

    private String refusal(String... bearers) {
        return ((LoginCheck.Failed) get(tokens.logIn(List.of(bearers)))).reason();
    }

    private TokenAnswer second(String signer, String... bearers) {
        return get(tokens.secondFactor(ALICE, new ExternalJwtSignerId(signer), List.of(bearers)));
    }

    private static ExternalJwtSigner signer(String id) {
        return Samples.signer(id, id)
                .withAudience("ziti")
                .withJwksEndpoint(null)
                .withCertPem(Pem.write(CA))
                .withKid("key");
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(SIGNER.issuer())
                .audience(SIGNER.audience())
                .subject("alice")
                .expirationTime(Date.from(NOW.plusSeconds(1)));
    }

    private static String token(UnaryOperator<JWTClaimsSet.Builder> change) {
        return SigningKeys.sign(KEY, "key", change.apply(claims()).build());
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private void commit(Change... changes) {
        get(model.propose(Samples.proposal(changes)));
    }
}
