package io.zitipekko.rule;

import static io.zitipekko.rule.RuleScene.CIRCUIT;
import static io.zitipekko.rule.RuleScene.assertShutOut;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.Relay;
import io.zitipekko.overlay.SdkByHand;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.identity.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The session rule without a connection between controller and router: routers that are disconnected, restarted,
 * disabled or deleted. Also checks that each channel needs a certificate of its API session, on every router and at all
 * times.
 */
@Tag("slow")
@Tag("long")
final class RuleAcrossFaultsIT {
    private static final int DISABLED_ROUTER = 2;
    private static final int DELETED_ROUTER = 3;
    private static final int DISABLED_WHILE_AWAY = 4;
    private static final int LIMITED = 5;

    private static MiniOverlay overlay;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.wired(6);
        // Until the direct link's latency is known, a circuit that must stay could lead through a router that a test
        // disables.
        List.of("router-c", "router-d", "router-e", "router-f").forEach(router -> set(router, "noTraversal"));
    }

    /** An earlier test may have cut them off a moment ago. */
    @BeforeEach
    void awaitRouters() {
        for (int router : List.of(MiniOverlay.CLIENT_ROUTER, MiniOverlay.HOST_ROUTER)) {
            await().atMost(MiniOverlay.PATIENCE).until(() -> {
                var running = overlay.network().router(router).running();
                return !running.connections().connected().isEmpty()
                        && running.model().position().index() > 0
                        && running.links().size() > 0;
            });
        }
    }

    @AfterAll
    static void stop() {
        if (overlay != null) {
            overlay.close();
        }
    }

    @Test
    void aReconnectedRouterLearnsOfEndedSessions() {
        try (RuleScene stays = RuleScene.open(overlay);
                RuleScene disabled = RuleScene.open(overlay);
                RuleScene noApiSession = RuleScene.open(overlay)) {
            cutOff();
            disabled.disable(disabled.clientId());
            noApiSession.delete("api-sessions", noApiSession.client.apiSessionId());
            stays.client.assertEchoes(CIRCUIT, "without a controller");

            overlay.controllerWire().heal(Relay.CONTROL);

            assertShutOut(disabled.client);
            assertShutOut(noApiSession.client);
            stays.client.assertEchoes(CIRCUIT, "still here");
            stays.assertStillHosted();
        }
    }

    @Test
    void aReconnectedRouterLearnsOfLostRights() {
        try (RuleScene stays = RuleScene.open(overlay);
                RuleScene noPolicy = RuleScene.open(overlay);
                RuleScene noDialSession = RuleScene.open(overlay);
                RuleScene noBindSession = RuleScene.open(overlay)) {
            cutOff();
            noPolicy.delete("service-policies", noPolicy.policyId("service-policies", "dial"));
            noDialSession.delete(
                    "sessions", noDialSession.dialSession.path("id").asText());
            noBindSession.delete(
                    "sessions", noBindSession.bindSession.path("id").asText());
            stays.client.assertEchoes(CIRCUIT, "without a controller");

            overlay.controllerWire().heal(Relay.CONTROL);

            noPolicy.client.awaitEnd(CIRCUIT);
            noDialSession.client.awaitEnd(CIRCUIT);
            noBindSession.client.awaitEnd(CIRCUIT);
            stays.client.assertEchoes(CIRCUIT, "still here");
            stays.assertStillHosted();
        }
    }

    @Test
    void aReconnectedRouterEndsCircuitsThatItMayNotCarryAnyMore() {
        try (RuleScene stays = RuleScene.byToken(overlay);
                RuleScene noRouter = RuleScene.byToken(overlay)) {
            cutOff();
            noRouter.delete("edge-router-policies", noRouter.policyId("edge-router-policies", "client"));
            noRouter.client.assertEchoes(CIRCUIT, "without a controller");

            overlay.controllerWire().heal(Relay.CONTROL);

            noRouter.client.awaitEnd(CIRCUIT);
            stays.client.assertEchoes(CIRCUIT, "still here");
        }
    }

    @Test
    void aRestartedControllerEndsCircuitsFromBefore() {
        try (RuleScene stays = RuleScene.byToken(overlay);
                RuleScene noRouter = RuleScene.byToken(overlay)) {
            overlay.network().stopController();
            overlay.network().startController();
            noRouter.client.assertEchoes(CIRCUIT, "after the restart");

            noRouter.delete("edge-router-policies", noRouter.policyId("edge-router-policies", "client"));

            noRouter.client.awaitEnd(CIRCUIT);
            stays.client.assertEchoes(CIRCUIT, "still here");
        }
    }

    @Test
    void aRouterThatWasDisabledWhileItWasAwayLosesItsSdks() {
        try (RuleScene stays = RuleScene.open(overlay);
                RuleScene dials = RuleScene.open(overlay, DISABLED_WHILE_AWAY, DISABLED_WHILE_AWAY)) {
            cutOff();
            disable("router-e");
            dials.client.assertEchoes(CIRCUIT, "without a controller");

            overlay.controllerWire().heal(Relay.CONTROL);

            dials.client.awaitChannelClosed();
            stays.client.assertEchoes(CIRCUIT, "still here");
            awaitStopped(DISABLED_WHILE_AWAY);
        }
    }

    private static void awaitStopped(int router) {
        await().atMost(MiniOverlay.PATIENCE)
                .until(() -> overlay.management().get("unconfirmed-routers").isEmpty());
        assertThat(overlay.network().router(router).running().forwarder().circuitCount())
                .isZero();
    }

    private static JsonNode revoke(String identity) {
        return overlay.management().create("identities/" + identity + "/revoke", new ObjectMapper().createObjectNode());
    }

    private static void awaitAllRouters() {
        await().atMost(MiniOverlay.PATIENCE).until(() -> {
            var controller = overlay.network().controller().context();
            return controller.model().view().all(EdgeRouters.TYPE).stream()
                    .allMatch(router -> !router.active()
                            || controller.fabric().router(router.id()).isPresent());
        });
    }

    @Test
    void aReceiptComesOnlyAfterTheRoutersHaveClosedTheConnections() {
        awaitAllRouters();
        try (RuleScene stays = RuleScene.byToken(overlay);
                RuleScene legacy = RuleScene.open(overlay);
                RuleScene token = RuleScene.byToken(overlay)) {
            for (RuleScene scene : List.of(legacy, token)) {
                boolean host = scene == token;
                String identity = host ? scene.hostId() : scene.clientId();

                JsonNode receipt = revoke(identity);

                for (int router : List.of(MiniOverlay.CLIENT_ROUTER, MiniOverlay.HOST_ROUTER)) {
                    var running = overlay.network().router(router).running();
                    assertThat(running.edge().orElseThrow().channels(new IdentityId(identity)))
                            .isEmpty();
                    assertThat(running.forwarder().describe()).noneMatch(circuit -> circuit.contains(scene.circuitId));
                }
                assertThat(receipt.path("complete").asBoolean())
                        .as(receipt.toString())
                        .isTrue();
                assertThat(receipt.path("connections").toString())
                        .isEqualTo(
                                "[{'circuit':'%s','service':'%s','hosted':%s,'identity':'%s','peer':'%s','router':'%s','closed':true,'identityDisplayName':'%4$s','peerDisplayName':'%5$s'}]"
                                        .formatted(
                                                scene.circuitId,
                                                scene.name,
                                                host,
                                                scene.name + (host ? "-host" : "-client"),
                                                scene.name + (host ? "-client" : "-host"),
                                                host ? "router-b" : "router-a")
                                        .replace('\'', '"'));
            }
            stays.client.assertEchoes(CIRCUIT, "still here");
        }
    }

    @Test
    void aRouterWithMaxStalenessStopsServingWithoutAQuorumAndRecovers() throws IOException {
        overlay.network().stopRouter(LIMITED);
        Files.writeString(
                overlay.network().home().routerFile(LIMITED), "\nmaxStaleness: 30s\n", StandardOpenOption.APPEND);
        var limited = overlay.network().startRouter(LIMITED).running();
        await().atMost(MiniOverlay.PATIENCE)
                .until(() -> limited.lease().refusal().isEmpty());
        try (RuleScene unlimited = RuleScene.open(overlay);
                RuleScene scene = RuleScene.open(overlay, LIMITED, LIMITED)) {
            cutOff();
            try {
                await().atMost(MiniOverlay.PATIENCE)
                        .until(() -> limited.connections().connected().isEmpty());
                JsonNode receipt = revoke(scene.hostId());
                assertThat(receipt.path("complete").asBoolean()).isFalse();
                assertThat(receipt.at("/connections/0/closed").asBoolean(true)).isFalse();

                overlay.clock().advance(Duration.ofSeconds(30));

                assertThatThrownBy(() -> scene.client.open(scene.client.apiToken(), scene.client.identity()))
                        .hasStackTraceContaining("is stale");
                scene.client.awaitChannelClosed();
                unlimited.client.assertEchoes(CIRCUIT, "without a controller");
            } finally {
                overlay.controllerWire().heal(Relay.CONTROL);
            }
            await().atMost(MiniOverlay.PATIENCE)
                    .until(() -> limited.lease().refusal().isEmpty());
            assertThat(limited.forwarder().circuitCount()).isZero();
            assertAdmitted(scene.client, scene.client.identity());
        }
    }

    private static void disable(String router) {
        set(router, "disabled");
    }

    private static void set(String router, String flag) {
        overlay.management()
                .patch(
                        "edge-routers",
                        overlay.management().resolve("edge-routers", "name:" + router),
                        new ObjectMapper().createObjectNode().put(flag, true));
    }

    private static void cutOff() {
        overlay.controllerWire().cut(Relay.CONTROL);
        for (int router : List.of(MiniOverlay.CLIENT_ROUTER, MiniOverlay.HOST_ROUTER, DISABLED_WHILE_AWAY)) {
            await().atMost(MiniOverlay.PATIENCE)
                    .until(() -> overlay.network()
                            .router(router)
                            .running()
                            .connections()
                            .connected()
                            .isEmpty());
        }
    }

    @Test
    void aChannelNeedsACertificateOfItsApiSession() {
        try (RuleScene scene = RuleScene.open(overlay)) {
            Identity stranger = scene.host.identity();
            assertRefused(scene.client, stranger);
            assertAdmitted(scene.client, scene.client.identity());

            overlay.network().stopRouter(MiniOverlay.CLIENT_ROUTER);
            overlay.network().startRouter(MiniOverlay.CLIENT_ROUTER);
            await().atMost(MiniOverlay.PATIENCE)
                    .until(() -> overlay.network()
                                    .router(MiniOverlay.CLIENT_ROUTER)
                                    .running()
                                    .model()
                                    .position()
                                    .index()
                            > 0);

            assertRefused(scene.client, stranger);
            assertAdmitted(scene.client, scene.client.identity());
        }
        await().atMost(MiniOverlay.PATIENCE)
                .until(() -> overlay.network()
                                .router(MiniOverlay.CLIENT_ROUTER)
                                .running()
                                .links()
                                .size()
                        > 0);
    }

    @Test
    void anApiSessionCertificateOpensChannelsUntilItIsRevoked() {
        try (RuleScene scene = RuleScene.open(overlay)) {
            SdkByHand.SessionCertificate issued = scene.client.sessionCertificate();
            Identity own = issued.identity();
            Channel channel = assertAdmitted(scene.client, own);
            assertRefused(scene.host, own);

            scene.client.delete("/current-api-session/certificates/" + issued.id());

            assertThat(channel.closed().toCompletableFuture()).succeedsWithin(MiniOverlay.PATIENCE);
            assertRefused(scene.client, own);
            scene.client.assertEchoes(CIRCUIT, "the log-in's own certificate is untouched");
        }
    }

    @Test
    void aDisabledRouterLosesItsCircuitsAndADeletedOneTheTerminatorsToo() {
        try (RuleScene stays = RuleScene.open(overlay);
                RuleScene dials = RuleScene.open(overlay, DISABLED_ROUTER, MiniOverlay.HOST_ROUTER);
                RuleScene hosts = RuleScene.open(overlay, MiniOverlay.CLIENT_ROUTER, DELETED_ROUTER)) {
            disable("router-c");
            overlay.management().delete("edge-routers", overlay.management().resolve("edge-routers", "name:router-d"));

            dials.client.awaitEnd(CIRCUIT);
            hosts.client.awaitEnd(CIRCUIT);
            hosts.assertNothingIsHosted();
            dials.client.awaitChannelClosed();
            hosts.host.awaitChannelClosed();
            assertRefused(dials.client, dials.client.identity());
            awaitStopped(DELETED_ROUTER);
            stays.client.assertEchoes(CIRCUIT, "still here");
            stays.assertStillHosted();
        }
    }

    private static void assertRefused(SdkByHand sdk, Identity shown) {
        assertThat(sdk.open(sdk.apiToken(), shown).closed().toCompletableFuture())
                .succeedsWithin(MiniOverlay.PATIENCE);
    }

    /** Opens a channel and sends a request. Only an authenticated channel stays open and answers. */
    private static Channel assertAdmitted(SdkByHand sdk, Identity shown) {
        Channel channel = sdk.open(sdk.apiToken(), shown);
        assertThat(SdkByHand.ask(channel).contentType()).isEqualTo(EdgeContentType.STATE_CLOSED);
        assertThat(channel.isClosed()).isFalse();
        return channel;
    }
}
