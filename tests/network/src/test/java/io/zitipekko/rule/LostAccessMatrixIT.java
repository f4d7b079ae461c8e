package io.zitipekko.rule;

import static io.zitipekko.rule.RuleScene.CIRCUIT;
import static io.zitipekko.rule.RuleScene.assertRefused;
import static io.zitipekko.rule.RuleScene.assertShutOut;
import static io.zitipekko.rule.RuleScene.assertStillLoggedIn;
import static io.zitipekko.rule.RuleScene.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.local.ThirdPartyCa;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.SdkByHand;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.identity.Identity;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each event that ends a right, with its effects: the matrix of the session rule. All rows share one network. Each row
 * has its own client, host and service. Each one must leave another identity's circuit open.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class LostAccessMatrixIT {
    private static MiniOverlay overlay;
    private static RuleScene bystanders;
    private static RuleScene bystandersOfAnotherAuthority;

    /** The effect on the client or host that lost its right. */
    enum Loser {
        /** The client cannot connect again. */
        CLIENT_SHUT_OUT,
        /** The client stays logged in, but loses its circuit. */
        CLIENT_LOST_THE_CIRCUIT,
        /** The client loses its circuit, but keeps its session, because it may use another router. */
        CLIENT_LOST_THE_ROUTER,
        HOST_SHUT_OUT,
        HOST_LOST_THE_LISTENER,
        /** Client and host lose the service. */
        BOTH_LOST_THE_SERVICE
    }

    /** One row of the matrix. */
    record Row(String event, Loser loser, Consumer<RuleScene> happens) {
        @Override
        public String toString() {
            return event;
        }
    }

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.start();
        overlay.network().turnDirectPaths(true);
        // Each scene decides which routers may carry its service.
        overlay.management()
                .delete("service-edge-router-policies", overlay.policyId("service-edge-router-policies", "all"));
        bystanders = RuleScene.open(overlay);
        ThirdPartyCa another = ThirdPartyCa.register(overlay.network(), "another");
        bystandersOfAnotherAuthority = RuleScene.under(overlay, another, another);
    }

    @AfterAll
    static void stop() {
        if (overlay != null) {
            overlay.close();
        }
    }

    @AfterEach
    void whatStillHasItsRightIsUntouched() {
        // Tests run side by side, and an echo must reach the one that asked.
        synchronized (LostAccessMatrixIT.class) {
            bystanders.client.assertEchoes(CIRCUIT, "still here");
            bystanders.assertStillHosted();
            bystandersOfAnotherAuthority.client.assertEchoes(CIRCUIT, "still here as well");
            bystandersOfAnotherAuthority.assertStillHosted();
        }
    }

    /** An event of an authority, and whether the client or the host has its certificate. */
    record CaRow(String event, Loser loser, BiConsumer<RuleScene, ThirdPartyCa> happens) {
        @Override
        public String toString() {
            return event;
        }
    }

    static Stream<CaRow> authorityRows() {
        return Stream.of(
                new CaRow("client's CA removed", Loser.CLIENT_SHUT_OUT, LostAccessMatrixIT::remove),
                new CaRow("client's CA no longer allows log-in", Loser.CLIENT_SHUT_OUT, LostAccessMatrixIT::forbid),
                new CaRow("host's CA removed", Loser.HOST_SHUT_OUT, LostAccessMatrixIT::remove),
                new CaRow("host's CA no longer allows log-in", Loser.HOST_SHUT_OUT, LostAccessMatrixIT::forbid));
    }

    private static void remove(RuleScene scene, ThirdPartyCa authority) {
        scene.delete("cas", authority.id());
    }

    private static void forbid(RuleScene scene, ThirdPartyCa authority) {
        scene.overlay
                .management()
                .patch(
                        "cas",
                        authority.id(),
                        new ObjectMapper().createObjectNode().put("isAuthEnabled", false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("authorityRows")
    void aWithdrawnAuthorityEndsOnlyItsOwnSessions(CaRow row) {
        boolean ofClient = row.loser() == Loser.CLIENT_SHUT_OUT;
        ThirdPartyCa authority = ThirdPartyCa.register(overlay.network(), "authority of " + row.event());
        try (RuleScene scene = RuleScene.under(overlay, ofClient ? authority : null, ofClient ? null : authority)) {
            row.happens().accept(scene, authority);

            assertLost(scene, row.loser(), RuleScene::assertShutOutInTheHandshake);
            assertLogInRefused(scene, ofClient ? scene.clientFile : scene.hostFile);
        }
    }

    static Stream<CaRow> externalIdRows() {
        return Stream.of(
                new CaRow(
                        "client's external id taken away",
                        Loser.CLIENT_SHUT_OUT,
                        (scene, _) -> externalId(scene, scene.clientId(), "")),
                new CaRow(
                        "client's external id changed",
                        Loser.CLIENT_SHUT_OUT,
                        (scene, _) -> externalId(scene, scene.clientId(), "other than " + scene.name)),
                new CaRow(
                        "client, logged in by external id, disabled",
                        Loser.CLIENT_SHUT_OUT,
                        (scene, _) -> scene.disable(scene.clientId())),
                new CaRow("client's CA claims otherwise", Loser.CLIENT_SHUT_OUT, LostAccessMatrixIT::claimOtherwise),
                new CaRow(
                        "host's external id taken away",
                        Loser.HOST_SHUT_OUT,
                        (scene, _) -> externalId(scene, scene.hostId(), "")),
                new CaRow("host's CA claims otherwise", Loser.HOST_SHUT_OUT, LostAccessMatrixIT::claimOtherwise));
    }

    private static void externalId(RuleScene scene, String identity, String externalId) {
        scene.overlay
                .management()
                .patch(
                        "identities",
                        identity,
                        new ObjectMapper().createObjectNode().put("externalId", externalId));
    }

    private static void claimOtherwise(RuleScene scene, ThirdPartyCa authority) {
        authority.claim("SAN_EMAIL");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("externalIdRows")
    void aRemovedExternalIdEndsOnlyItsOwnSessions(CaRow row) {
        boolean ofClient = row.loser() == Loser.CLIENT_SHUT_OUT;
        ThirdPartyCa authority = ThirdPartyCa.register(overlay.network(), "authority of " + row.event());
        authority.claim("COMMON_NAME");
        RuleScene.Enroller byExternalId = authority::identityByExternalId;
        try (RuleScene scene =
                RuleScene.enrolled(overlay, ofClient ? byExternalId : null, ofClient ? null : byExternalId)) {
            row.happens().accept(scene, authority);

            assertLost(scene, row.loser(), RuleScene::assertShutOut);
            assertLogInRefused(scene, ofClient ? scene.clientFile : scene.hostFile);
        }
    }

    /** An event that concerns an external signer, and whom its token logged in. */
    record SignerRow(String event, Loser loser, BiConsumer<RuleScene, TokenSigner> happens) {
        @Override
        public String toString() {
            return event;
        }
    }

    static Stream<SignerRow> signerRows() {
        return Stream.of(
                new SignerRow("client's signer deleted", Loser.CLIENT_SHUT_OUT, (_, signer) -> signer.delete()),
                new SignerRow(
                        "client's signer disabled",
                        Loser.CLIENT_SHUT_OUT,
                        (_, signer) -> signer.change(json().put("enabled", false))),
                new SignerRow(
                        "client's signer is for another audience",
                        Loser.CLIENT_SHUT_OUT,
                        (_, signer) -> signer.change(json().put("audience", "another"))),
                new SignerRow(
                        "external id taken away from the client of a signer",
                        Loser.CLIENT_SHUT_OUT,
                        (scene, _) -> externalId(scene, scene.clientId(), "")),
                new SignerRow(
                        "client, logged in by a token, disabled",
                        Loser.CLIENT_SHUT_OUT,
                        (scene, _) -> scene.disable(scene.clientId())),
                new SignerRow(
                        "host's signer disabled",
                        Loser.HOST_SHUT_OUT,
                        (_, signer) -> signer.change(json().put("enabled", false))),
                new SignerRow(
                        "external id of the host of a signer changed",
                        Loser.HOST_SHUT_OUT,
                        (scene, _) -> externalId(scene, scene.hostId(), "other than " + scene.name)));
    }

    private static ObjectNode json() {
        return new ObjectMapper().createObjectNode();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("signerRows")
    void aSignerThatIsWithdrawnEndsWhatItsTokensOpenedAndNothingElse(SignerRow row) {
        boolean ofClient = row.loser() == Loser.CLIENT_SHUT_OUT;
        TokenSigner signer = new TokenSigner(overlay, "signer of " + row.event());
        try (RuleScene scene = RuleScene.enrolled(overlay, ofClient ? signer : null, ofClient ? null : signer)) {
            row.happens().accept(scene, signer);

            assertLost(scene, row.loser(), RuleScene::assertShutOut);
            assertThatThrownBy(() -> signer.connect(
                            overlay, ofClient ? scene.clientFile : scene.hostFile, MiniOverlay.CLIENT_ROUTER))
                    .hasMessageContaining("login refused: 401");
        }
    }

    @Test
    void aLogInByExternalIdAllowsChannelsOnlyWithItsCertificate() {
        ThirdPartyCa authority = ThirdPartyCa.register(overlay.network(), "authority of two certificates");
        authority.claim("COMMON_NAME");
        SdkByHand sdk = SdkByHand.connect(
                overlay, authority.identityByExternalId("two-certificates"), MiniOverlay.CLIENT_ROUTER);
        Identity another = Identity.load(
                authority.stranger("two-certificates").identityConfig().orElseThrow());

        SdkByHand.ask(sdk.channel());
        Channel refused = sdk.open(sdk.apiToken(), another);

        assertThat(refused.closed().toCompletableFuture()).succeedsWithin(MiniOverlay.PATIENCE);
        assertStillLoggedIn(sdk);
        sdk.close();
    }

    @Test
    void certificatesOfTheSessionEndWithTheAuthority() {
        ThirdPartyCa authority = ThirdPartyCa.register(overlay.network(), "authority of a session with a certificate");
        SdkByHand sdk =
                SdkByHand.connect(overlay, authority.identity("with-session-certificate"), MiniOverlay.CLIENT_ROUTER);
        Identity own = sdk.sessionCertificate().identity();
        Channel channel = sdk.open(sdk.apiToken(), own);
        SdkByHand.ask(channel);

        remove(bystanders, authority);

        assertThat(channel.closed().toCompletableFuture()).succeedsWithin(MiniOverlay.PATIENCE);
        assertThat(sdk.httpStatus()).isEqualTo(401);
        assertThat(sdk.open(sdk.apiToken(), own).closed().toCompletableFuture()).succeedsWithin(MiniOverlay.PATIENCE);
        sdk.close();
    }

    private static void assertLogInRefused(RuleScene scene, ZitiIdentityFile file) {
        assertThatThrownBy(() -> SdkByHand.connect(scene.overlay, file, MiniOverlay.CLIENT_ROUTER))
                .satisfies(refusal -> assertThat(ZitiException.unwrapped(refusal))
                        .isInstanceOfSatisfying(
                                ApiException.class,
                                refused -> assertThat(refused.status()).isEqualTo(401)));
    }

    static Stream<Row> rows() {
        return Stream.of(
                new Row(
                        "API session deleted",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.delete("api-sessions", s.client.apiSessionId())),
                new Row("logged out", Loser.CLIENT_SHUT_OUT, s -> s.client.delete("/current-api-session")),
                new Row(
                        "SCIM user deactivated",
                        Loser.CLIENT_SHUT_OUT,
                        s -> ProvisionedClient.of(s).deactivate()),
                new Row(
                        "SCIM user deleted",
                        Loser.CLIENT_SHUT_OUT,
                        s -> ProvisionedClient.of(s).delete()),
                new Row(
                        "SCIM user leaves the group",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> ProvisionedClient.of(s).leaveGroup()),
                new Row(
                        "SCIM group deleted",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> ProvisionedClient.of(s).deleteGroup()),
                new Row("identity disabled", Loser.CLIENT_SHUT_OUT, s -> s.disable(s.clientId())),
                new Row("identity deleted", Loser.CLIENT_SHUT_OUT, s -> s.delete("identities", s.clientId())),
                new Row("identity deleted that has hundreds of older API sessions", Loser.CLIENT_SHUT_OUT, s -> {
                    s.manyOlderApiSessions(s.clientId());
                    s.delete("identities", s.clientId());
                }),
                new Row(
                        "authenticator deleted that opened hundreds of API sessions before",
                        Loser.CLIENT_SHUT_OUT,
                        s -> {
                            s.manyOlderApiSessions(s.clientId());
                            s.delete("authenticators", s.authenticatorOf(s.clientId()));
                        }),
                new Row("identity disabled that has hundreds of older API sessions", Loser.CLIENT_SHUT_OUT, s -> {
                    s.manyOlderApiSessions(s.clientId());
                    s.disable(s.clientId());
                }),
                new Row(
                        "authenticator deleted",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.delete("authenticators", s.authenticatorOf(s.clientId()))),
                new Row(
                        "service session deleted",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.delete("sessions", s.dialSession.path("id").asText())),
                new Row(
                        "dial policy deleted",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.delete("service-policies", s.policyId("service-policies", "dial"))),
                new Row(
                        "dial policy names another identity",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.patch(
                                "service-policies",
                                s.policyId("service-policies", "dial"),
                                "identityRoles",
                                "#nobody")),
                new Row(
                        "dial policy names another service",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.patch(
                                "service-policies",
                                s.policyId("service-policies", "dial"),
                                "serviceRoles",
                                "#nothing")),
                new Row("dial policy wants a posture that nobody proved", Loser.CLIENT_LOST_THE_CIRCUIT, s -> {
                    postureCheck(s);
                    s.patch(
                            "service-policies",
                            s.policyId("service-policies", "dial"),
                            "postureCheckRoles",
                            "#" + s.role("p"));
                }),
                new Row("posture check appears that the dial policy wants", Loser.CLIENT_LOST_THE_CIRCUIT, s -> {
                    s.patch(
                            "service-policies",
                            s.policyId("service-policies", "dial"),
                            "postureCheckRoles",
                            "#" + s.role("p"));
                    s.client.assertEchoes(CIRCUIT, "no such check yet");
                    postureCheck(s);
                }),
                new Row("client's device does not pass a posture check any more", Loser.CLIENT_LOST_THE_CIRCUIT, s -> {
                    s.wantDomain("dial", s.client);
                    s.client.assertEchoes(CIRCUIT, "in the right domain");
                    s.answerDomain(s.client, "home");
                }),
                new Row("client's second factor has held for its time", Loser.CLIENT_LOST_THE_CIRCUIT, s -> {
                    s.giveOneTimePassword(s.clientId(), s.client);
                    s.wantSecondFactor("dial", 3);
                    s.client.assertEchoes(CIRCUIT, "with a fresh second factor");
                }),
                new Row(
                        "client's policy admits no certificates any more",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.authPolicy(s.clientId(), false, false)),
                new Row(
                        "client's policy wants a one-time password",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.authPolicy(s.clientId(), true, true)),
                new Row(
                        "host's policy wants a one-time password",
                        Loser.HOST_SHUT_OUT,
                        s -> s.authPolicy(s.hostId(), true, true)),
                new Row(
                        "client loses its role",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.patch("identities", s.clientId(), "roleAttributes", "other")),
                new Row(
                        "client's edge-router policy deleted",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.delete("edge-router-policies", s.policyId("edge-router-policies", "client"))),
                new Row(
                        "client's edge-router policy names another router",
                        Loser.CLIENT_LOST_THE_ROUTER,
                        s -> s.patch(
                                "edge-router-policies",
                                s.policyId("edge-router-policies", "client"),
                                "edgeRouterRoles",
                                "#b")),
                new Row(
                        "host's API session deleted",
                        Loser.HOST_SHUT_OUT,
                        s -> s.delete("api-sessions", s.host.apiSessionId())),
                new Row("host disabled", Loser.HOST_SHUT_OUT, s -> s.disable(s.hostId())),
                new Row("host deleted that has hundreds of older API sessions", Loser.HOST_SHUT_OUT, s -> {
                    s.manyOlderApiSessions(s.hostId());
                    s.delete("identities", s.hostId());
                }),
                new Row("host deleted", Loser.HOST_SHUT_OUT, s -> s.delete("identities", s.hostId())),
                new Row(
                        "host's authenticator deleted",
                        Loser.HOST_SHUT_OUT,
                        s -> s.delete("authenticators", s.authenticatorOf(s.hostId()))),
                new Row(
                        "host's service session deleted",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.delete("sessions", s.bindSession.path("id").asText())),
                new Row(
                        "bind policy deleted",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.delete("service-policies", s.policyId("service-policies", "bind"))),
                new Row(
                        "bind policy changed",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.patch(
                                "service-policies",
                                s.policyId("service-policies", "bind"),
                                "identityRoles",
                                "#nobody")),
                new Row("bind policy wants a posture that nobody proved", Loser.HOST_LOST_THE_LISTENER, s -> {
                    postureCheck(s);
                    s.patch(
                            "service-policies",
                            s.policyId("service-policies", "bind"),
                            "postureCheckRoles",
                            "#" + s.role("p"));
                }),
                new Row("host's device does not pass a posture check any more", Loser.HOST_LOST_THE_LISTENER, s -> {
                    s.wantDomain("bind", s.host);
                    s.client.assertEchoes(CIRCUIT, "in the right domain");
                    s.answerDomain(s.host, "home");
                }),
                new Row(
                        "host loses its role",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.patch("identities", s.hostId(), "roleAttributes", "other")),
                new Row(
                        "host's edge-router policy deleted",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.delete("edge-router-policies", s.policyId("edge-router-policies", "host"))),
                new Row(
                        "host's edge-router policy names another router",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.patch(
                                "edge-router-policies",
                                s.policyId("edge-router-policies", "host"),
                                "edgeRouterRoles",
                                "#a")),
                new Row("service deleted", Loser.BOTH_LOST_THE_SERVICE, s -> s.delete("services", s.serviceId)),
                new Row(
                        "service loses its role",
                        Loser.BOTH_LOST_THE_SERVICE,
                        s -> s.patch("services", s.serviceId, "roleAttributes", "other")),
                new Row(
                        "service-edge-router policy deleted",
                        Loser.BOTH_LOST_THE_SERVICE,
                        s -> s.delete(
                                "service-edge-router-policies", s.policyId("service-edge-router-policies", "reach"))),
                new Row(
                        "service-edge-router policy changed",
                        Loser.BOTH_LOST_THE_SERVICE,
                        s -> s.patch(
                                "service-edge-router-policies",
                                s.policyId("service-edge-router-policies", "reach"),
                                "edgeRouterRoles",
                                "#nowhere")));
    }

    @Test
    void aSessionThatLackedAOneTimePasswordDialsAgainOnceItWasGiven() {
        try (RuleScene scene = RuleScene.open(overlay)) {
            scene.authPolicy(scene.clientId(), true, true);
            assertShutOut(scene.client);

            scene.giveOneTimePassword(scene.clientId(), scene.client);

            Channel again = scene.client.open(scene.client.apiToken(), scene.client.identity());
            assertThat(scene.client.httpStatus()).isEqualTo(200);
            SdkByHand.ask(again);
            again.close("done");
        }
    }

    private static void postureCheck(RuleScene scene) {
        var body = new ObjectMapper()
                .createObjectNode()
                .put("name", scene.name + "-domain")
                .put("typeId", "DOMAIN");
        body.putArray("domains").add("example.com");
        body.putArray("roleAttributes").add(scene.role("p"));
        scene.overlay.management().create("posture-checks", body);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void endsOnlyTheAffectedConnections(Row row) {
        try (RuleScene scene = RuleScene.open(overlay)) {
            row.happens().accept(scene);

            assertLost(scene, row.loser(), RuleScene::assertShutOut);
        }
    }

    static Stream<Row> tokenRows() {
        return Stream.of(
                new Row("client logs out", Loser.CLIENT_SHUT_OUT, s -> s.client.delete("/current-api-session")),
                new Row("client's token revoked", Loser.CLIENT_SHUT_OUT, s -> s.revoke("JTI", s.client.tokenId())),
                new Row(
                        "client's API session revoked",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.revoke("API_SESSION", s.client.apiSessionId())),
                new Row("client revoked", Loser.CLIENT_SHUT_OUT, s -> s.revoke("IDENTITY", s.clientId())),
                new Row("client disabled", Loser.CLIENT_SHUT_OUT, s -> s.disable(s.clientId())),
                new Row("client disabled and enabled again", Loser.CLIENT_SHUT_OUT, s -> {
                    s.disable(s.clientId());
                    s.overlay
                            .management()
                            .create("identities/" + s.clientId() + "/enable", new ObjectMapper().createObjectNode());
                }),
                new Row("client deleted", Loser.CLIENT_SHUT_OUT, s -> s.delete("identities", s.clientId())),
                new Row(
                        "client's authenticator deleted",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.delete("authenticators", s.authenticatorOf(s.clientId()))),
                new Row(
                        "client's policy admits no certificates any more",
                        Loser.CLIENT_SHUT_OUT,
                        s -> s.authPolicy(s.clientId(), false, false)),
                new Row(
                        "dial policy deleted",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.delete("service-policies", s.policyId("service-policies", "dial"))),
                new Row(
                        "client loses its role",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.patch("identities", s.clientId(), "roleAttributes", "other")),
                new Row("dial policy wants a posture that nobody proved", Loser.CLIENT_LOST_THE_CIRCUIT, s -> {
                    postureCheck(s);
                    s.patch(
                            "service-policies",
                            s.policyId("service-policies", "dial"),
                            "postureCheckRoles",
                            "#" + s.role("p"));
                }),
                new Row("client's device does not pass a posture check any more", Loser.CLIENT_LOST_THE_CIRCUIT, s -> {
                    s.wantDomain("dial", s.client);
                    s.client.assertEchoes(CIRCUIT, "in the right domain");
                    s.answerDomain(s.client, "home");
                }),
                new Row(
                        "client's edge-router policy deleted",
                        Loser.CLIENT_LOST_THE_CIRCUIT,
                        s -> s.delete("edge-router-policies", s.policyId("edge-router-policies", "client"))),
                new Row("host's token revoked", Loser.HOST_SHUT_OUT, s -> s.revoke("JTI", s.host.tokenId())),
                new Row("host logs out", Loser.HOST_SHUT_OUT, s -> s.host.delete("/current-api-session")),
                new Row("host disabled", Loser.HOST_SHUT_OUT, s -> s.disable(s.hostId())),
                new Row(
                        "host's authenticator deleted",
                        Loser.HOST_SHUT_OUT,
                        s -> s.delete("authenticators", s.authenticatorOf(s.hostId()))),
                new Row(
                        "host's service session revoked",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.revoke("JTI", s.bindSession.path("id").asText())),
                new Row(
                        "bind policy deleted",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.delete("service-policies", s.policyId("service-policies", "bind"))),
                new Row("host's device does not pass a posture check any more", Loser.HOST_LOST_THE_LISTENER, s -> {
                    s.wantDomain("bind", s.host);
                    s.client.assertEchoes(CIRCUIT, "in the right domain");
                    s.answerDomain(s.host, "home");
                }),
                new Row(
                        "host's edge-router policy deleted",
                        Loser.HOST_LOST_THE_LISTENER,
                        s -> s.delete("edge-router-policies", s.policyId("edge-router-policies", "host"))),
                new Row("service deleted", Loser.BOTH_LOST_THE_SERVICE, s -> s.delete("services", s.serviceId)));
    }

    @ParameterizedTest(name = "by access token: {0}")
    @MethodSource("tokenRows")
    void endsWhatAnAccessTokenCarriedAndNothingElse(Row row) {
        try (RuleScene scene = RuleScene.byToken(overlay)) {
            row.happens().accept(scene);

            assertLost(scene, row.loser(), RuleScene::assertShutOut);
        }
    }

    static Stream<Row> hostRows() {
        return tokenRows()
                .filter(row -> !row.loser().name().startsWith("CLIENT"))
                .filter(row -> !row.event().contains("service session"));
    }

    @ParameterizedTest(name = "bound without a service session: {0}")
    @MethodSource("hostRows")
    void endsAListenerWithoutAServiceSessionAndNothingElse(Row row) {
        try (RuleScene scene = RuleScene.withoutSessions(overlay)) {
            row.happens().accept(scene);

            assertLost(scene, row.loser(), RuleScene::assertShutOut);
        }
    }

    /** Leaves out the rows about one login of the scene, because our SDK has its own, those that only add a load, and those that leave a router. */
    static Stream<Row> directRows() {
        Set<String> seen = new HashSet<>();
        return Stream.concat(rows(), tokenRows())
                .filter(row -> !row.event()
                        .matches(
                                ".*(session|token|logs out|logged out|device does not pass|has held|another router).*"))
                .filter(row -> seen.add(row.event()));
    }

    @ParameterizedTest(name = "on a direct path: {0}")
    @MethodSource("directRows")
    void closesADirectConnectionWithinASecond(Row row) {
        try (RuleScene scene = RuleScene.byToken(overlay);
                DirectScene direct = new DirectScene(scene)) {
            row.happens().accept(scene);
            direct.assertBothEndsClose();
        }
    }

    static Stream<Row> rowsThatLeaveARouter() {
        return rows().filter(row -> row.event().endsWith("another router"));
    }

    @ParameterizedTest(name = "on a direct path: {0}")
    @MethodSource("rowsThatLeaveARouter")
    void resumesThroughTheRouterThatIsLeft(Row row) {
        try (RuleScene scene = RuleScene.byToken(overlay);
                DirectScene direct = new DirectScene(scene)) {
            row.happens().accept(scene);
            direct.assertResumes();
        }
    }

    @ParameterizedTest(name = "of the client: {0}")
    @ValueSource(booleans = {true, false})
    void aRevokedApiSessionClosesADirectConnectionWithinASecond(boolean ofClient) {
        try (RuleScene scene = RuleScene.byToken(overlay);
                DirectScene direct = new DirectScene(scene)) {
            scene.revoke("API_SESSION", direct.apiSessionId(ofClient));
            direct.assertBothEndsClose();
        }
    }

    @ParameterizedTest(name = "on a direct path: {0}")
    @MethodSource("authorityRows")
    void aWithdrawnAuthorityClosesADirectConnectionWithinASecond(CaRow row) {
        boolean ofClient = row.loser() == Loser.CLIENT_SHUT_OUT;
        ThirdPartyCa authority = ThirdPartyCa.register(overlay.network(), "direct: " + row.event());
        try (RuleScene scene = RuleScene.under(overlay, ofClient ? authority : null, ofClient ? null : authority);
                DirectScene direct = new DirectScene(scene)) {
            row.happens().accept(scene, authority);
            direct.assertBothEndsClose();
        }
    }

    private static void assertLost(RuleScene scene, Loser loser, Consumer<SdkByHand> shutOut) {
        scene.assertCircuitIsGoneEverywhere();
        switch (loser) {
            case CLIENT_SHUT_OUT -> {
                shutOut.accept(scene.client);
                assertStillLoggedIn(scene.host);
                scene.assertStillHosted();
            }
            case CLIENT_LOST_THE_CIRCUIT -> {
                assertStillLoggedIn(scene.client);
                scene.assertStillHosted();
                assertDialRefused(scene);
            }
            case CLIENT_LOST_THE_ROUTER -> {
                assertStillLoggedIn(scene.client);
                scene.assertStillHosted();
                assertRefused(scene.client.dial(7, token(scene.dialSession)), 5, 2, "router");
            }
            case HOST_SHUT_OUT -> {
                shutOut.accept(scene.host);
                scene.assertNothingIsHosted();
                assertStillLoggedIn(scene.client);
                assertNobodyHosts(scene);
            }
            case HOST_LOST_THE_LISTENER -> {
                scene.assertNothingIsHosted();
                assertStillLoggedIn(scene.host);
                assertBindRefused(scene);
                assertNobodyHosts(scene);
            }
            case BOTH_LOST_THE_SERVICE -> {
                scene.assertNothingIsHosted();
                assertStillLoggedIn(scene.client);
                assertStillLoggedIn(scene.host);
                assertDialRefused(scene);
                assertBindRefused(scene);
            }
        }
    }

    /**
     * Dials with the old session. The session has ended or may no longer use this router, so the client must start
     * again.
     */
    private static void assertDialRefused(RuleScene scene) {
        Message answer = scene.client.dial(7, token(scene.dialSession));
        assertThat(answer.contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
        if (scene.client.tokenId().isEmpty()) {
            assertRefused(answer, 3, 2, "session");
        } else {
            // The router judges by itself, except over which router a service may be reached.
            assertThat(answer.headers().int32(EdgeHeader.ERROR_CODE).orElse(0)).isIn(5, 14, 15);
            assertThat(scene.client
                            .dialWithoutSession(9, scene.serviceId)
                            .headers()
                            .int32(EdgeHeader.ERROR_CODE)
                            .orElse(0))
                    .isIn(14, 15);
        }
    }

    private static void assertBindRefused(RuleScene scene) {
        Message answer = scene.bind(7);
        assertThat(answer.contentType()).isIn(EdgeContentType.STATE_CLOSED, EdgeContentType.STATE_CONNECTED);
        if (answer.contentType() == EdgeContentType.STATE_CONNECTED) {
            // The router answers a bind before it asks the controller. The refusal follows.
            assertThat(scene.host.next(7).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
        }
        scene.assertNothingIsHosted();
    }

    private static void assertNobodyHosts(RuleScene scene) {
        assertRefused(scene.client.dial(8, token(scene.dialSession)), 1, 0, "terminators");
    }
}
