package io.zitipekko.api.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.controller.session.token.TokenRevocations;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.token.ServiceSessionClaims;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.actors.token.oidc.OidcClaimsBuilder;
import io.zitipekko.actors.token.oidc.OidcTokens;
import io.zitipekko.api.client.ClientWorld.Answer;
import io.zitipekko.api.client.ClientWorld.Client;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Access tokens in place of stored API sessions, over HTTPS (protocol/05 section 4). */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessTokenTest {
    private ClientWorld world;
    private OidcTokens tokens;
    private Client nobody;

    @BeforeAll
    void start() {
        world = new ClientWorld();
        world.service("echo", List.of());
        world.router("online", true);
        world.servicePolicy("dial", PolicyType.DIAL, "#clients", "@echo");
        world.routersForAll();
        tokens = signer(world.signingKey);
        nobody = world.anonymous();
    }

    @AfterAll
    void stop() {
        world.close();
    }

    private static OidcTokens signer(SigningKey key) {
        return new OidcTokens(new SignedTokens(() -> key, TrustedKeys.only(() -> key), Clock.systemUTC()));
    }

    private String identity() {
        String id = "identity-" + UUID.randomUUID();
        world.identity(id, "clients");
        return id;
    }

    private static OidcClaims access(String identity) {
        Instant now = Instant.ofEpochSecond(Instant.now().getEpochSecond());
        return OidcClaimsBuilder.builder()
                .type(OidcClaims.Type.ACCESS)
                .tokenId(UUID.randomUUID().toString())
                .issuer("https://localhost:1280/oidc")
                .identityId(new IdentityId(identity))
                .apiSessionId(new ApiSessionId(UUID.randomUUID().toString()))
                .clientId("native")
                .authTime(now)
                .issuedAt(now)
                .expiresAt(now.plus(Duration.ofMinutes(30)))
                .methods(List.of("password"))
                .sessionKey(OidcClaims.NO_KEY_YET)
                .authenticatorId("updb-" + identity)
                .configTypes(List.of("all"))
                .remoteAddress("127.0.0.1")
                .build();
    }

    private Answer get(String token, String path) {
        return get(nobody, token, path);
    }

    private static Answer get(Client client, String token, String path) {
        return client.get(path, "authorization", "Bearer " + token);
    }

    private Identity stored(String id) {
        return world.model.view().get(Identities.TYPE, new IdentityId(id)).orElseThrow();
    }

    @Test
    void aTokenIsASessionOfWhichNothingIsStored() throws Exception {
        OidcClaims claims = access(identity());
        String token = tokens.sign(claims);
        long index = world.model.view().index();

        JsonNode session = get(token, "/current-api-session").data();
        Answer opened = nobody.post("/sessions", "{\"serviceId\":\"echo\"}", "authorization", "Bearer " + token);

        assertThat(session.get("token").asText()).isEqualTo(token);
        assertThat(session.get("id").asText()).isEqualTo(claims.apiSessionId().value());
        assertThat(session.get("expirationSeconds").asInt()).isBetween(1700, 1800);
        assertThat(Instant.parse(session.get("expiresAt").asText())).isEqualTo(claims.expiresAt());
        assertThat(get(token, "/current-identity").data().get("id").asText())
                .isEqualTo(claims.identityId().value());
        assertThat(get(token, "/services").data()).hasSize(1);
        assertThat(get(token, "/current-api-session/service-updates").status()).isEqualTo(200);
        assertThat(opened.status()).isEqualTo(201);
        ServiceSessionClaims granted = world.sessions
                .serviceSessionTokens()
                .verify(opened.data().get("token").asText());
        assertThat(granted.legacy()).isFalse();
        assertThat(opened.data().get("service").isNull()
                        && opened.data().get("createdAt").isNull())
                .isTrue();
        assertThat(granted.apiSessionId()).isEqualTo(claims.apiSessionId());
        assertThat(get(token, "/sessions").data()).isEmpty();
        assertThat(world.model.view().index()).isEqualTo(index);
        assertThat(world.model.view().count(ApiSessions.TYPE)).isZero();
        assertThat(world.model.view().count(Sessions.TYPE)).isZero();
    }

    @Test
    void theServiceListKnowsTheDeviceThatHasReportedHere() {
        world.service("guarded", List.of());
        world.guardedPolicy("guards", "#guests", "@guarded");
        String guest = "guest-" + UUID.randomUUID();
        world.identity(guest, "guests");
        String token = tokens.sign(access(guest));
        String passing = "/0/postureQueries/0/postureQueries/0/isPassing";
        assertThat(get(token, "/services").data().at(passing).asBoolean(true)).isFalse();

        nobody.post(
                "/posture-response-bulk",
                "[{\"id\":\"guards-check\",\"typeId\":\"DOMAIN\",\"domain\":\"corp.example\"}]",
                "authorization",
                "Bearer " + token);

        assertThat(get(token, "/services").data().at(passing).asBoolean()).isTrue();
    }

    /** The C SDK asks so after each change of its routers, and otherwise dials over the old ones only. */
    @Test
    void aServiceSessionOfATokenIsFoundByItsIdWithThePresentRouters() throws Exception {
        String owner = identity();
        String token = tokens.sign(access(owner));
        JsonNode opened = nobody.post("/sessions", "{\"serviceId\":\"echo\"}", "authorization", "Bearer " + token)
                .data();
        String path = "/sessions/" + opened.get("id").asText();
        String stranger = "stranger-" + UUID.randomUUID();
        world.identity(stranger, "nobody");

        world.router("later", true);
        JsonNode found = get(token, path).data();

        assertThat(path).hasSizeLessThan(128);
        assertThat(found.get("id")).isEqualTo(opened.get("id"));
        assertThat(found.get("serviceId").asText()).isEqualTo("echo");
        assertThat(found.get("edgeRouters").findValuesAsText("name")).contains("router later");
        assertThat(opened.get("edgeRouters").findValuesAsText("name")).doesNotContain("router later");
        assertThat(world.sessions
                        .serviceSessionTokens()
                        .verify(found.get("token").asText())
                        .identityId()
                        .value())
                .isEqualTo(owner);
        assertThat(get(tokens.sign(access(stranger)), path).status())
                .as("without the right")
                .isEqualTo(404);
        assertThat(get(token, "/sessions/" + UUID.randomUUID()).status()).isEqualTo(404);
    }

    /** The C SDK then keeps the routers that it knows. */
    @Test
    void aServiceSessionOfATokenIsNotFoundWhileNoRouterServesIt() {
        world.service("cut-off", List.of());
        world.servicePolicy("reaches", PolicyType.DIAL, "#cut-off", "@cut-off");
        String guest = "guest-" + UUID.randomUUID();
        world.identity(guest, "cut-off");
        String token = tokens.sign(access(guest));

        assertThat(get(token, "/services/cut-off").status()).isEqualTo(200);
        assertThat(get(token, "/sessions/" + UUID.randomUUID() + ".d.cut-off").status())
                .isEqualTo(404);
    }

    @Test
    void aServiceSessionOfATokenIsGoodForThatTokenOnly() {
        String token = tokens.sign(access(identity()));
        String other = tokens.sign(access(identity()));
        String session = nobody.post("/sessions", "{\"serviceId\":\"echo\"}", "authorization", "Bearer " + token)
                .data()
                .get("token")
                .asText();

        assertThat(nobody.get(
                                "/services/echo/edge-routers",
                                "authorization",
                                "Bearer " + token,
                                "session-token",
                                session)
                        .status())
                .isEqualTo(200);
        assertThat(nobody.get(
                                "/services/echo/edge-routers",
                                "authorization",
                                "Bearer " + other,
                                "session-token",
                                session)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void aRunningAppLearnsOfARenewalThatWasRequestedAfterItsLogin() {
        String identity = identity();
        world.enrolled(identity);
        String token = tokens.sign(access(identity).withAuthenticatorId("cert-" + identity));
        assertThat(get(token, "/current-api-session")
                        .data()
                        .get("isCertExtendRequested")
                        .asBoolean())
                .isFalse();
        Authenticator before = world.model
                .view()
                .get(Authenticators.TYPE, new AuthenticatorId("cert-" + identity))
                .orElseThrow();
        Authenticator.Certificate requested = ((Authenticator.Certificate) before.credential())
                .withExtendRequest(new Authenticator.ExtendRequest(Instant.now(), false));

        world.put(new Change.Put<>(
                Authenticators.TYPE,
                new Authenticator(before.id(), before.meta(), before.identityId(), requested),
                before));

        assertThat(get(token, "/current-api-session")
                        .data()
                        .get("isCertExtendRequested")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void loggingOutEndsEveryTokenOfTheSession() {
        OidcClaims claims = access(identity());
        String token = tokens.sign(claims);
        String renewed = tokens.sign(claims.with()
                .tokenId("another-" + UUID.randomUUID())
                .issuedAt(claims.issuedAt().plusSeconds(1))
                .build());

        Answer out =
                nobody.call("DELETE", ClientWorld.API + "/current-api-session", "", "authorization", "Bearer " + token);

        assertThat(out.status()).isEqualTo(200);
        assertThat(get(token, "/current-identity").status()).isEqualTo(401);
        assertThat(get(renewed, "/current-identity").status()).isEqualTo(401);
    }

    @Test
    void aTokenIsWorthNothingOnceItsIdentityIsDisabledNorAfterwards() {
        String id = identity();
        String token = tokens.sign(access(id));
        assertThat(get(token, "/current-identity").status()).isEqualTo(200);
        Identity before = stored(id);
        Identity disabled = before.withDisabled(Instant.now(), null);
        world.put(new Change.Put<>(Identities.TYPE, disabled, before));
        assertThat(get(token, "/current-identity").status()).isEqualTo(401);

        world.put(new Change.Put<>(Identities.TYPE, disabled.withDisabled(null, null), disabled));

        assertThat(get(token, "/current-identity").status()).isEqualTo(401);
        OidcClaims later = access(id);
        assertThat(get(
                                tokens.sign(later.withIssuedAt(later.issuedAt().plusSeconds(1))
                                        .withExpiresAt(later.expiresAt())),
                                "/current-identity")
                        .status())
                .isIn(200, 401);
    }

    @Test
    void tokensThatAreNotGoodAreRefusedAndTheAnswerSaysWhy() {
        OidcClaims claims = access(identity());
        String expired = tokens.sign(claims.with()
                .issuedAt(claims.issuedAt().minusSeconds(7200))
                .expiresAt(claims.issuedAt().minusSeconds(3600))
                .build());
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = world.root.issueServer(
                CertificateSubject.of("other", keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
        String strange = signer(SigningKey.of(leaf, keys.getPrivate())).sign(claims);
        String refresh = tokens.sign(claims.withType(OidcClaims.Type.REFRESH));

        assertThat(get(expired, "/current-identity").header("www-authenticate"))
                .isEqualTo("Bearer realm=\"openziti-oidc\" error=\"expired\" error_description=\"token expired\"");
        for (String bad : List.of(strange, "nonsense", tokens.sign(claims) + "x")) {
            Answer answer = get(bad, "/current-identity");
            assertThat(answer.status()).isEqualTo(401);
            assertThat(answer.header("www-authenticate"))
                    .isEqualTo(
                            "Bearer realm=\"openziti-oidc\" error=\"invalid\" error_description=\"token is invalid\"");
        }
        assertThat(get(refresh, "/current-identity").header("www-authenticate"))
                .as("a token of another kind")
                .isEqualTo(nobody.get("/current-identity").header("www-authenticate"))
                .contains("zt-session", "Bearer", "missing");
    }

    @Test
    void theAccessTokenIsFoundAmongOtherBearers() {
        String token = tokens.sign(access(identity()));

        assertThat(nobody.get(
                                "/current-identity",
                                "authorization",
                                "Bearer eyJhbGciOiJub25lIn0.e30.",
                                "authorization",
                                "Bearer " + token)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aPolicyThatTakesTheMethodAwayEndsItsTokens() {
        String id = identity();
        AuthPolicy policy = world.model
                .view()
                .get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                .orElseThrow()
                .with()
                .id(new AuthPolicyId("of-" + id))
                .meta(ClientWorld.meta())
                .name("of-" + id)
                .build();
        world.add(AuthPolicies.TYPE, policy);
        Identity before = stored(id);
        world.put(new Change.Put<>(Identities.TYPE, before.withAuthPolicyId(policy.id()), before));
        String token = tokens.sign(access(id));
        assertThat(get(token, "/current-identity").status())
                .as("the policy is as strict as the last")
                .isEqualTo(200);
        AuthPolicy strict = policy.with()
                .updbAllowed(false)
                .meta(policy.meta().touched(Instant.now()))
                .build();

        world.put(new Change.Put<>(AuthPolicies.TYPE, strict, policy));

        assertThat(get(token, "/current-identity").status()).isEqualTo(401);
        Awaitility.await("routers are told, too")
                .until(() -> world.model
                        .view()
                        .get(Revocations.TYPE, new RevocationId(id))
                        .isPresent());
    }

    /** C tunnelers send no newer token of the provider before they renew their access token. */
    @Test
    void theProvidersTokenCountsForTheWholeLogInUntilItsSignerIsDisabled() {
        ExternalJwtSigner signer = new TokenIssuer("vouching").signer();
        world.add(ExternalJwtSigners.TYPE, signer);
        AuthPolicy usual =
                world.model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
        AuthPolicy vouched = usual.with()
                .id(new AuthPolicyId("vouched"))
                .meta(ClientWorld.meta())
                .name("vouched")
                .secondary(new AuthPolicy.SecondFactors(false, signer.id()))
                .build();
        world.add(AuthPolicies.TYPE, vouched);
        String id = identity();
        world.put(new Change.Put<>(Identities.TYPE, stored(id).withAuthPolicyId(vouched.id()), stored(id)));
        // The stricter policy has ended the log-ins of this second.
        OidcClaims claims = access(id).withAuthTime(Instant.now().plusSeconds(2));
        String complete = tokens.sign(claims.withMethods(List.of("password", "ejs:vouching")));
        String another = tokens.sign(claims.withMethods(List.of("password", "ejs:another")));

        assertThat(get(complete, "/current-identity").status()).isEqualTo(200);
        assertThat(get(complete, "/services").status()).isEqualTo(200);
        assertThat(get(tokens.sign(claims), "/services").status()).isEqualTo(401);
        assertThat(get(another, "/services").status()).isEqualTo(401);

        world.put(new Change.Put<>(ExternalJwtSigners.TYPE, signer.withEnabled(false), signer));

        assertThat(get(complete, "/services").status()).isEqualTo(401);
        OidcClaims later = claims.withAuthTime(Instant.now().plusSeconds(5));
        assertThat(get(tokens.sign(later.withMethods(List.of("password", "ejs:vouching"))), "/services")
                        .status())
                .as("a log-in at a controller that did not know the change")
                .isEqualTo(401);
    }

    @Test
    void aOneTimePasswordGivesATokenForRouters() throws Exception {
        OidcClaims claims = access(identity());
        String token = tokens.sign(claims);
        String[] bearer = {"authorization", "Bearer " + token};
        String path = "/current-api-session/totp-token";
        assertThat(nobody.post(path, "{\"code\":\"123456\"}", bearer).code()).isEqualTo("MFA_NOT_ENROLLED");
        nobody.post("/current-identity/mfa", "", bearer);
        JsonNode mfa = nobody.get("/current-identity/mfa", bearer).data();
        AuthenticatorApp app =
                AuthenticatorApp.reading(mfa.get("provisioningUrl").asText());
        assertThat(nobody.post("/current-identity/mfa/verify", "{\"code\":\"" + app.code() + "\"}", bearer)
                        .status())
                .isEqualTo(200);

        assertThat(nobody.post(
                                path,
                                "{\"code\":\"" + mfa.get("recoveryCodes").get(0).asText() + "\"}",
                                bearer)
                        .code())
                .isEqualTo("MFA_INVALID_TOKEN");
        JsonNode given = nobody.post(path, "{\"code\":\"" + app.nextCode() + "\"}", bearer)
                .data();

        JWTClaimsSet said = SignedJWT.parse(given.get("token").asText()).getJWTClaimsSet();
        assertThat(said.getStringClaim("z_asid"))
                .isEqualTo(claims.apiSessionId().value());
        assertThat(said.getIssueTime().toInstant())
                .isEqualTo(Instant.parse(given.get("issuedAt").asText()));
    }

    @Test
    void theOneTimePasswordOfTheLoginAlsoGivesATokenForRouters() throws Exception {
        OidcClaims claims = access(identity());
        String[] bearer = {"authorization", "Bearer " + tokens.sign(claims)};
        nobody.post("/current-identity/mfa", "", bearer);
        JsonNode mfa = nobody.get("/current-identity/mfa", bearer).data();
        String code = "{\"code\":\""
                + AuthenticatorApp.reading(mfa.get("provisioningUrl").asText()).code() + "\"}";
        assertThat(nobody.post("/current-identity/mfa/verify", code, bearer).status())
                .isEqualTo(200);
        String path = "/current-api-session/totp-token";
        assertThat(nobody.post(path, code, bearer).status()).isEqualTo(200);
        assertThat(nobody.post(path, code, bearer).code()).isEqualTo("MFA_INVALID_TOKEN");
        OidcClaims login = claims.withMethods(List.of("cert", "totp")).withAuthTime(Instant.now());

        assertThat(nobody.post(path, code, "authorization", "Bearer " + tokens.sign(login))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aTokenForACertificateNeedsIt() {
        String id = identity();
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = world.signing.issueClient(
                CertificateSubject.of(id, keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
        Client owner = world.with(world.signing.presented(leaf), keys);
        Client thief = world.enrolled(identity());
        OidcClaims claims = access(id).withCertFingerprints(List.of(Fingerprint.of(leaf)));
        String token = tokens.sign(claims);

        assertThat(get(owner, token, "/current-identity").status()).isEqualTo(200);
        assertThat(get(thief, token, "/current-identity").status()).isEqualTo(401);
        assertThat(get(nobody, token, "/current-identity").status()).isEqualTo(401);
    }

    @Test
    void aCertificateOfTheSessionWillDoInPlaceOfTheListedOneAndIsNotStored() {
        String id = identity();
        OidcClaims claims = access(id);
        KeyPair keys = KeyPairs.p256();
        String csr = Csr.create(CertificateSubject.commonName("x"), AlternativeNames.NONE, keys)
                .pem()
                .replace("\n", "\\n");
        JsonNode issued = nobody.post(
                        "/current-api-session/certificates",
                        "{\"csr\":\"" + csr + "\"}",
                        "authorization",
                        "Bearer " + tokens.sign(claims))
                .data();
        List<X509Certificate> chain = Pem.certificates(issued.get("certificate").asText());
        String bound = tokens.sign(claims.withCertFingerprints(List.of(new Fingerprint("ab".repeat(20)))));

        assertThat(get(world.with(chain, keys), bound, "/current-identity").status())
                .isEqualTo(200);
        assertThat(get(tokens.sign(claims), "/current-api-session/certificates").data())
                .isEmpty();
        // The same of another API session of the identity.
        KeyPair others = KeyPairs.p256();
        X509Certificate other = world.signing.issueClient(
                CertificateSubject.of(
                        id,
                        others.getPublic(),
                        AlternativeNames.of(new SpiffeId("test", "/identity/" + id + "/apiSession/other"))),
                Duration.ofHours(1));
        assertThat(get(world.with(world.signing.presented(other), others), bound, "/current-identity")
                        .status())
                .isEqualTo(401);
    }

    @Test
    void whoLogsOutAgainAndAgainDoesNotFillTheModel() {
        IdentityId identity = new IdentityId(identity());
        OidcClaims claims = access(identity.value());
        Proposal.Author author = Proposal.Author.CONTROLLER;
        TokenRevocations revocations = world.sessions.revocations();
        for (int i = 0; i < 500; i++) {
            revocations
                    .end(new ApiSessionId(UUID.randomUUID().toString()), identity, author)
                    .toCompletableFuture()
                    .join();
            revocations
                    .endToken(UUID.randomUUID().toString(), identity, author)
                    .toCompletableFuture()
                    .join();
        }
        assertThat(get(tokens.sign(claims), "/current-identity").status()).isEqualTo(200);

        world.sessions
                .revocations()
                .end(new ApiSessionId(UUID.randomUUID().toString()), identity, author)
                .toCompletableFuture()
                .join();

        assertThat(get(tokens.sign(claims), "/current-identity").status()).isEqualTo(401);
        assertThat(world.model.view().findAll(Revocations.TYPE, Revocations.BY_IDENTITY, identity.value()))
                .isEmpty();
    }

    @Test
    void aRevokedTokenDoesNotTakeOthersAlong() {
        OidcClaims claims = access(identity());
        OidcClaims other = claims.withTokenId(UUID.randomUUID().toString());

        world.sessions
                .revocations()
                .revoke(Revocation.Type.JTI, claims.tokenId(), Map.of(), Proposal.Author.CONTROLLER)
                .toCompletableFuture()
                .join();

        assertThat(get(tokens.sign(claims), "/current-identity").status()).isEqualTo(401);
        assertThat(get(tokens.sign(other), "/current-identity").status()).isEqualTo(200);
        assertThat(world.model.view().all(Revocations.TYPE))
                .anyMatch(revocation -> revocation.id().value().equals(claims.tokenId()));
    }
}
