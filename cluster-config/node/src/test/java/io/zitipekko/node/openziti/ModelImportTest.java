package io.zitipekko.node.openziti;

import static io.zitipekko.node.openziti.BoltWriter.bool;
import static io.zitipekko.node.openziti.BoltWriter.int64;
import static io.zitipekko.node.openziti.BoltWriter.text;
import static io.zitipekko.node.openziti.BoltWriter.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the model in the store of an OpenZiti controller. */
final class ModelImportTest {
    @TempDir
    Path folder;

    private final CertificateAuthority authority = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "existing", Duration.ofDays(1));

    private final StoredNetwork stored = new StoredNetwork();
    private final InMemoryModel model = InMemoryModel.create();

    private X509Certificate certificate() {
        return authority.issueClient(
                CertificateSubject.of("any", KeyPairs.p256().getPublic(), AlternativeNames.NONE), Duration.ofHours(1));
    }

    private ModelImport.Result takeOver() throws Exception {
        Path store = folder.resolve("ctrl-ha.db");
        stored.write(store);
        return ModelImport.run(store, model, folder).toCompletableFuture().get();
    }

    @Test
    void keepsIdsAndSecrets() throws Exception {
        X509Certificate certificate = certificate();
        stored.identity("host-1", "host", certificate, "hosts");
        stored.router("r0.uter", "router", certificate());
        for (int i = 0; i < 30; i++) {
            stored.identity("many-" + i, "identity " + i, certificate(), "clients");
        }

        ModelImport.Result result = takeOver();

        ModelView view = model.view();
        Identity host = view.get(Identities.TYPE, new IdentityId("host-1")).orElseThrow();
        assertThat(host.name()).isEqualTo("host");
        assertThat(host.meta().createdAt()).isEqualTo(StoredNetwork.MADE);
        assertThat(host.meta().tags()).isEqualTo(Map.of("site", "Zürich"));
        assertThat(view.find(
                        Authenticators.TYPE,
                        Authenticators.BY_FINGERPRINT,
                        Fingerprint.of(certificate).hex()))
                .hasValueSatisfying(a -> assertThat(a.identityId()).isEqualTo(host.id()));
        assertThat(view.get(EdgeRouters.TYPE, new RouterId("r0.uter"))
                        .orElseThrow()
                        .roleAttributes())
                .containsExactly("public");
        assertThat(view.get(Identities.TYPE, new IdentityId("r0.uter"))
                        .orElseThrow()
                        .roleAttributes())
                .as("the router's tunneler keeps what policies know it by")
                .containsExactly("of-a-router");
        assertThat(view.count(EdgeRouterPolicies.TYPE)).isEqualTo(2);
        Config config = view.get(Configs.TYPE, new ConfigId("config-1")).orElseThrow();
        assertThat(config.data().toString())
                .isEqualTo("{\"addresses\":[\"echo.ziti\"],\"portRanges\":[{\"high\":7001,\"low\":7000}],"
                        + "\"protocols\":[\"tcp\"]}");
        assertThat(result.counts()).containsEntry("identities", 32).containsEntry("edge routers", 1);
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void keepsRoutersWithoutAnEdge() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.transitRouter("waiting-1", "waiting");
        String fingerprint = Fingerprint.of(certificate()).hex();
        stored.put("routers", "fabric-1", StoredNetwork.entity("of the fabric API", "fingerprint", text(fingerprint)));

        ModelImport.Result result = takeOver();

        ModelView view = model.view();
        EdgeRouter waiting =
                view.get(EdgeRouters.TYPE, new RouterId("waiting-1")).orElseThrow();
        EdgeRouter enrolled =
                view.get(EdgeRouters.TYPE, new RouterId("fabric-1")).orElseThrow();
        assertThat(waiting.transit() && enrolled.transit()).isTrue();
        assertThat(waiting.verified()).isFalse();
        assertThat(enrolled.verified()).isTrue();
        assertThat(view.find(Enrollments.TYPE, Enrollments.BY_TOKEN, "token-waiting-1"))
                .hasValueSatisfying(
                        enrollment -> assertThat(enrollment.routerId()).isEqualTo(waiting.id()));
        assertThat(result.counts()).containsEntry("transit routers", 2);
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void keepsFabricOnlyServicesWithTheirTerminators() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.transitRouter("router-1", "router");
        stored.put(
                "services",
                "fabric-1",
                StoredNetwork.entity("fabric", "isFabricOnly", bool(true), "encryptionRequired", bool(true)));
        stored.put(
                "terminators",
                "terminator-1",
                StoredNetwork.entity(
                        "",
                        "service",
                        text("fabric-1"),
                        "router",
                        text("router-1"),
                        "binding",
                        text("transport"),
                        "address",
                        text("tcp:localhost:1004")));

        ModelImport.Result result = takeOver();

        assertThat(model.view().get(Services.TYPE, new ServiceId("fabric-1"))).hasValueSatisfying(service -> {
            assertThat(service.fabricOnly()).isTrue();
            assertThat(service.encryptionRequired()).isFalse();
        });
        assertThat(model.view().findAll(Terminators.TYPE, Terminators.BY_SERVICE, "fabric-1"))
                .hasSize(1);
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void takesOverEntitiesAboveTodaysLimits() throws Exception {
        String[] many = IntStream.range(0, 10_001).mapToObj(i -> "#a" + i).toArray(String[]::new);
        stored.identity("host-1", "host", certificate());
        stored.put(
                "configTypes",
                "words-1",
                StoredNetwork.entity(
                        "words",
                        "schema",
                        text("{\"type\":\"object\",\"required\":[\"" + String.join("\",\"", many) + "\"]}")));
        stored.put(
                "servicePolicies",
                "many-1",
                StoredNetwork.entity(
                        "many",
                        "type",
                        BoltWriter.int32(1),
                        "semantic",
                        text("AnyOf"),
                        "identityRoles",
                        BoltWriter.texts(many)));

        takeOver();

        assertThat(model.view().get(ConfigTypes.TYPE, new ConfigTypeId("words-1")))
                .hasValueSatisfying(
                        type -> assertThat(type.schema().path("required")).hasSize(many.length));
        assertThat(model.view().get(ServicePolicies.TYPE, new ServicePolicyId("many-1")))
                .hasValueSatisfying(policy -> assertThat(policy.identityRoles()).hasSize(many.length));
    }

    @Test
    void anIdentityKeepsTheCertificatesOfAllItsDevicesAndALongName() throws Exception {
        stored.identity("host-1", "host".repeat(200), certificate());
        stored.certificate("second", "host-1", certificate());

        takeOver();

        assertThat(model.view().findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, "host-1"))
                .hasSize(2);
    }

    @Test
    void whatOpenZitiIgnoresIsLeftOut() throws Exception {
        Map<String, Object> host = StoredNetwork.entity("host", "roleAttributes", BoltWriter.texts("hosts", ""));
        host.put("serviceHostingCosts", StoredNetwork.fields("service-1", int64(7), "gone-1", int64(9)));
        host.put("serviceHostingPrecedences", StoredNetwork.fields("gone-1", int64(1)));
        stored.put("identities", "host-1", host);

        ModelImport.Result result = takeOver();

        assertThat(model.view().get(Identities.TYPE, new IdentityId("host-1"))).hasValueSatisfying(identity -> {
            assertThat(identity.serviceHostingCosts()).isEqualTo(Map.of("service-1", 7));
            assertThat(identity.serviceHostingPrecedences()).isEmpty();
            assertThat(identity.roleAttributes()).containsExactly("hosts");
        });
        assertThat(result.notes())
                .singleElement()
                .asString()
                .contains("'host' (host-1)")
                .contains("gone-1");
    }

    @Test
    void aRequestedRenewalAndThePrecedenceBehindAQuiescedRouterStay() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.put(
                "authenticators",
                "asked",
                StoredNetwork.fields(
                        "method",
                        text("cert"),
                        "identity",
                        text("host-1"),
                        "certFingerprint",
                        text("ab".repeat(20)),
                        "isKeyRollRequested",
                        bool(true),
                        "extendRequestedAt",
                        time(StoredNetwork.MADE)));
        stored.router("r1", "router", certificate());
        Map<String, Object> terminator = StoredNetwork.entity("", "service", text("service-1"), "router", text("r1"));
        terminator.putAll(StoredNetwork.fields("binding", text("transport"), "address", text("tcp:localhost:80")));
        terminator.putAll(StoredNetwork.fields("precedence", text("failed"), "savedPrecedence", text("required")));
        stored.put("terminators", "quiesced", terminator);

        takeOver();

        assertThat(model.view().get(Authenticators.TYPE, new AuthenticatorId("asked")))
                .hasValueSatisfying(
                        asked -> assertThat(((Authenticator.Certificate) asked.credential()).extendRequest())
                                .isEqualTo(new Authenticator.ExtendRequest(StoredNetwork.MADE, true)));
        assertThat(model.view().findAll(Terminators.TYPE, Terminators.BY_SERVICE, "service-1"))
                .extracting(Terminator::precedence)
                .containsExactly(Precedence.REQUIRED);
    }

    /** OpenZiti's command line leaves an empty claim when it changes an authority without one. */
    @Test
    void anEmptyClaimOfAnAuthorityIsNone() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.put(
                "cas",
                "ca-1",
                StoredNetwork.entity(
                        "partner",
                        "fingerprint",
                        text(Fingerprint.of(authority.certificate()).hex()),
                        "certPem",
                        text(Pem.write(authority.certificate())),
                        "verificationToken",
                        text("token"),
                        "externalIdClaim",
                        StoredNetwork.fields()));

        takeOver();

        assertThat(model.view().get(Cas.TYPE, new CaId("ca-1")))
                .hasValueSatisfying(ca -> assertThat(ca.externalIdClaim()).isNull());
    }

    @Test
    void policiesAndSecondFactorsComeWhole() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.put(
                "mfas",
                "mfa-1",
                StoredNetwork.fields(
                        "identity",
                        text("host-1"),
                        "isVerified",
                        bool(true),
                        "secret",
                        text("JBSWY3DPEHPK3PXP"),
                        "recoveryCodes",
                        BoltWriter.texts("ABC234", "DEF567")));
        stored.put(
                "authPolicies",
                "strict",
                StoredNetwork.entity(
                        "strict",
                        "secondary.requireTotp",
                        bool(true),
                        "primary.updb.requireNumberChar",
                        bool(true),
                        "primary.updb.maxAttempts",
                        int64(3)));

        ModelImport.Result result = takeOver();

        Identity host =
                model.view().get(Identities.TYPE, new IdentityId("host-1")).orElseThrow();
        assertThat(host.disabled(Instant.now())).isFalse();
        assertThat(Mfas.demanded(model.view(), host)).isTrue();
        assertThat(model.view().find(Mfas.TYPE, Mfas.BY_IDENTITY, "host-1"))
                .hasValueSatisfying(mfa -> assertThat(mfa.recoveryCodes()).containsExactly("ABC234", "DEF567"));
        assertThat(model.view().get(AuthPolicies.TYPE, new AuthPolicyId("strict")))
                .hasValueSatisfying(policy -> {
                    assertThat(policy.certAllowed()).isTrue();
                    assertThat(policy.secondary().totp()).isTrue();
                    assertThat(policy.updbComplexity().numberChar()).isTrue();
                    assertThat(policy.updbMaxAttempts()).isEqualTo(3);
                });
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void signersAndThePoliciesThatNameThemComeTogether() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.put(
                "externalJwtSigners",
                "signer-1",
                StoredNetwork.entity(
                        "company",
                        "enabled",
                        bool(true),
                        "issuer",
                        text("https://idp"),
                        "audience",
                        text("ziti"),
                        "jwksEndpoint",
                        text("https://idp/keys"),
                        "claimsProperty",
                        text("email"),
                        "useExternalId",
                        bool(true),
                        "scopes",
                        BoltWriter.texts("openid"),
                        "enrollAuthPolicyId",
                        text("by-token")));
        stored.put(
                "authPolicies",
                "by-token",
                StoredNetwork.entity(
                        "by token",
                        "primary.cert.allowed",
                        bool(false),
                        "primary.extJwt.allowedSigners",
                        BoltWriter.texts("signer-1"),
                        "secondary.requireExtJwtSigner",
                        text("signer-1")));

        ModelImport.Result result = takeOver();

        ExternalJwtSignerId id = new ExternalJwtSignerId("signer-1");
        assertThat(model.view().get(ExternalJwtSigners.TYPE, id)).hasValueSatisfying(signer -> {
            assertThat(signer.enabled()).isTrue();
            assertThat(signer.claimsProperty()).isEqualTo("email");
            assertThat(signer.scopes()).containsExactly("openid");
            assertThat(signer.enrollAuthPolicyId()).isEqualTo(new AuthPolicyId("by-token"));
        });
        assertThat(model.view().get(AuthPolicies.TYPE, new AuthPolicyId("by-token")))
                .hasValueSatisfying(policy -> {
                    assertThat(policy.extJwt().allowedSigners()).containsExactly(id);
                    assertThat(policy.secondary().requiredSigner()).isEqualTo(id);
                    assertThat(policy.certAllowed()).isFalse();
                });
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void whoNeedsASignerThatDidNotComeDoesNotGetInWithoutIt() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.put(
                "authPolicies",
                "vouched",
                StoredNetwork.entity("vouched", "secondary.requireExtJwtSigner", text("gone")));

        takeOver();

        assertThat(model.view().get(AuthPolicies.TYPE, new AuthPolicyId("vouched")))
                .hasValueSatisfying(policy -> {
                    assertThat(policy.certAllowed()).isFalse();
                    assertThat(policy.updbAllowed()).isFalse();
                    assertThat(policy.extJwt().allowed()).isFalse();
                });
    }

    @Test
    void revokedTokensStayRevoked() throws Exception {
        stored.identity("host-1", "host", certificate());
        Instant now = Instant.now();
        revocation("session-1", "API_SESSION", now.plusSeconds(3600));
        revocation("token-1", "JTI", now.plusSeconds(3600));
        revocation("token-2", "JTI", now.minusSeconds(1));
        revocation("adm.in-1", "IDENTITY", now.plusSeconds(3600));

        takeOver();

        assertThat(model.view().all(Revocations.TYPE))
                .extracting(revocation -> revocation.id().value(), Revocation::type, Revocation::issuedBefore)
                .containsExactlyInAnyOrder(
                        tuple("session-1", Revocation.Type.API_SESSION, null),
                        tuple("token-1", Revocation.Type.JTI, null),
                        tuple("adm.in-1", Revocation.Type.IDENTITY, StoredNetwork.MADE));
    }

    private void revocation(String id, String type, Instant end) {
        Instant never = Instant.parse("0001-01-01T00:00:00Z");
        stored.put(
                "revocations",
                id,
                StoredNetwork.entity("", "type", text(type), "expiresAt", time(end), "issuedBefore", time(never)));
    }

    @Test
    void namesAllRefusedEntitiesAndChangesNothing() throws Exception {
        stored.identity("host-1", "host", certificate());
        stored.put("services", "bad-1", StoredNetwork.entity("bad one", "terminatorStrategy", text("guess")));
        stored.put("services", "bad-2", StoredNetwork.entity("bad two", "configs", BoltWriter.texts("gone")));

        assertThatThrownBy(this::takeOver)
                .hasMessageContaining("'bad one' (bad-1)")
                .hasMessageContaining("'bad two' (bad-2)");
        assertThat(model.view().count(Identities.TYPE)).isZero();
    }

    @Test
    void refusesToMixTwoModels() throws Exception {
        stored.identity("host-1", "host", certificate());
        takeOver();

        assertThatThrownBy(this::takeOver).hasMessageContaining("already has a model");
    }

    @Test
    void refusesOtherFilesWithAReason() throws Exception {
        Path store = folder.resolve("some.db");
        assertThatThrownBy(() -> read(store))
                .hasMessageContaining("there is no OpenZiti controller database")
                .hasMessageContaining("some.db");

        Files.write(store, new byte[10_000]);
        assertThatThrownBy(() -> read(store)).hasMessageContaining("is not an OpenZiti controller database");

        Map<String, Object> old = new LinkedHashMap<>(Map.of("versions", Map.of("edge", int64(30))));
        BoltWriter.write(store, Map.of("ziti", old));
        assertThatThrownBy(() -> read(store)).hasMessageContaining("version 30").hasMessageContaining("2.1");

        stored.write(store);
        byte[] whole = Files.readAllBytes(store);
        for (int i = 2 * 4096; i < whole.length; i += 7) {
            whole[i] = (byte) 0xff;
        }
        Files.write(store, whole);
        assertThatThrownBy(() -> read(store)).hasMessageContaining("corrupt");
    }

    private void read(Path store) throws Exception {
        ModelImport.run(store, model, folder).toCompletableFuture().get();
    }
}
