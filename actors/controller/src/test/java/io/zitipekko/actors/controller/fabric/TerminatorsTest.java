package io.zitipekko.actors.controller.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.session.DialDecision;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceEdgeRouterPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.proto.CircuitRequest;
import io.zitipekko.transport.control.proto.CreateTerminatorRequest;
import io.zitipekko.transport.control.proto.RemoveTerminatorRequest;
import io.zitipekko.transport.control.proto.RemoveTerminatorsRequest;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.control.proto.RouterTerminatorState;
import io.zitipekko.transport.control.proto.TerminatorInvalidReason;
import io.zitipekko.transport.control.proto.UpdateTerminatorRequest;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Request;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Response;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Response;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorRequestV2;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorResponseV2;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TerminatorsTest {
    private final TestFabric network = new TestFabric();
    private final FakeRouter router = network.connect("r1");
    private final Identity host = Samples.identity("host");
    private final Identity other = Samples.identity("other");
    private final Service service = Samples.service("web");
    private volatile Identity binding = host;

    @BeforeEach
    void arrange() {
        network.change(
                Samples.put(host),
                Samples.put(other),
                Samples.put(service),
                Samples.put(Samples.servicePolicy(
                        "bind", PolicyType.BIND, Semantic.ANY_OF, List.of("@host", "@other"), List.of("@web"))),
                Samples.put(Samples.serviceEdgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                Samples.put(Samples.edgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        TrustedRouters.add(network.model.view(), network.router("r1"), "", Samples.THEN)
                .forEach(network::change);
        network.authorizer =
                (_, _, _, _) -> TestFabric.allowed(Samples.apiSession("as1", "host", "a1"), binding, service, "s1");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void hostedTerminatorIsSoftAndAnnouncingItAgainUpdatesIt() {
        long index = network.model.view().index();
        assertThat(announce("t1", "", 5).getResult()).isEqualTo(CreateTerminatorResult.SUCCESS);

        CreateTerminatorV2Response again = announce("t1", "", 9);

        assertThat(again.getResult()).isEqualTo(CreateTerminatorResult.SUCCESS);
        assertThat(again.getTerminatorId()).isEqualTo("t1");
        TerminatorStatus status =
                network.directory().terminator(new TerminatorId("t1")).orElseThrow();
        assertThat(status.soft()).isTrue();
        assertThat(status.terminator().cost()).isEqualTo(9);
        assertThat(status.terminator().hostId()).isEqualTo(host.id());
        assertThat(network.model.view().index()).as("no write of the log").isEqualTo(index);
        assertThat(network.directory().hostsAnything(host.id())).isTrue();
    }

    /** They repeat the configured cost after each change of leader. */
    @Test
    void aRepeatedAnnouncementOfAnOpenZitiRouterKeepsTheResultOfAHealthCheck() {
        TerminatorId id = new TerminatorId("t1");
        announce("t1", "", 5);
        network.directory().updateSoftTerminator(id, 7, Precedence.FAILED);
        network.clock.advance(Duration.ofSeconds(11));

        announce("t1", "", 5);

        Terminator kept = network.directory().terminator(id).orElseThrow().terminator();
        assertThat(kept.cost()).isEqualTo(7);
        assertThat(kept.precedence()).isEqualTo(Precedence.FAILED);
    }

    @Test
    void idOfAnotherHostAndInstanceOfAnotherIdentityAreRefused() {
        announce("t1", "inst", 0);
        binding = other;

        CreateTerminatorV2Response taken = announce("t1", "", 0);
        assertThat(taken.getResult()).isEqualTo(CreateTerminatorResult.FAILED_OTHER);
        assertThat(taken.getErrorCode()).isEqualTo(1);
        assertThat(taken.getRetryHint()).isEqualTo(3);
        assertThat(announce("t2", "inst", 0).getErrorCode()).isEqualTo(13);
        assertThat(announce("t3", "", 65536).getErrorCode()).isEqualTo(10);
        assertThat(announce(" ", "", 0).getResult()).isEqualTo(CreateTerminatorResult.FAILED_OTHER);
    }

    @Test
    void aTerminatorWithAVeryLongInstanceIdIsRefused() {
        CreateTerminatorV2Response refused = announce("t1", "i".repeat(70_000), 0);

        assertThat(refused.getResult()).isEqualTo(CreateTerminatorResult.FAILED_OTHER);
        assertThat(network.directory().terminators()).isEmpty();
    }

    @Test
    @DisplayName("ziti#3927, ziti#3912: hosted terminators outlived the right to host")
    void aHostWithoutItsRightLosesItsTerminators() {
        announce("t1", "", 0);

        network.change(Samples.delete(ServicePolicies.TYPE, "bind"));

        await().until(() -> network.directory().terminators().isEmpty());
    }

    @Test
    void removesATerminatorCreatedDuringTheLossOfTheRight() {
        network.confirmation = _ -> new DialDecision.Denied(
                DialDecision.Refusal.INVALID_SESSION,
                "no policy allows the service session anymore",
                false,
                Parties.UNKNOWN);
        List<AccessRefused> audit = new CopyOnWriteArrayList<>();
        network.events.subscribe(AccessRefused.class, audit::add);

        CreateTerminatorV2Response refused = announce("t1", "", 0);

        assertThat(audit).singleElement().satisfies(event -> {
            assertThat(event.subject()).startsWith("identity ");
            assertThat(event.object()).startsWith("BIND service ").doesNotContain("unknown");
        });
        assertThat(refused.getResult()).isEqualTo(CreateTerminatorResult.FAILED_OTHER);
        assertThat(refused.getErrorCode()).isEqualTo(EdgeErrorCode.INVALID_SESSION.code());
        assertThat(network.directory().terminators()).isEmpty();
    }

    @Test
    void aRouterChangesOnlyItsOwnTerminators() {
        FakeRouter stranger = network.connect("r2");
        announce("t1", "", 0);

        Message update = stranger.ask(
                ControlContentType.UPDATE_TERMINATOR,
                UpdateTerminatorRequest.newBuilder()
                        .setTerminatorId("t1")
                        .setUpdateCost(true)
                        .setCost(7)
                        .build());
        Message remove = stranger.ask(
                ControlContentType.REMOVE_TERMINATORS,
                RemoveTerminatorsRequest.newBuilder()
                        .addTerminatorIds("t1")
                        .addTerminatorIds("unknown")
                        .build());

        assertThat(Results.isSuccess(update)).isFalse();
        assertThat(Results.isSuccess(remove)).as("without a word").isTrue();
        assertThat(network.directory().terminator(new TerminatorId("t1"))).isPresent();
    }

    @Test
    void aRouterHostsNoServiceThatNoPolicyAllowsOnIt() {
        network.change(Samples.put(Samples.service("secret")));
        network.change(new Change.Delete(ServiceEdgeRouterPolicies.TYPE, new ServiceEdgeRouterPolicyId("all")));

        Message refused = router.ask(
                ControlContentType.CREATE_TERMINATOR,
                CreateTerminatorRequest.newBuilder()
                        .setServiceId("secret")
                        .setBinding("probe")
                        .setAddress("probe:echo")
                        .build());

        assertThat(Results.isSuccess(refused)).isFalse();
        assertThat(refused.bodyText()).contains("no service edge router policy", "secret");
        assertThat(network.model.view().all(Terminators.TYPE)).isEmpty();
    }

    @Test
    void aTerminatorWithVeryLongDetailsIsNotStored() {
        Message refused = router.ask(
                ControlContentType.CREATE_TERMINATOR,
                CreateTerminatorRequest.newBuilder()
                        .setServiceId("web")
                        .setBinding("probe")
                        .setAddress("x".repeat(5000))
                        .build());

        assertThat(Results.isSuccess(refused)).isFalse();
        assertThat(refused.bodyText()).contains("expected: at most 4096");
    }

    @Test
    void fabricTerminatorIsStoredUpdatedAndRemoved() {
        Message created = router.ask(
                ControlContentType.CREATE_TERMINATOR,
                CreateTerminatorRequest.newBuilder()
                        .setServiceId("web")
                        .setBinding("probe")
                        .setAddress("probe:echo")
                        .build());
        TerminatorId id = new TerminatorId(created.bodyText());
        assertThat(network.model.view().get(Terminators.TYPE, id)).isPresent();

        Message updated = router.ask(
                ControlContentType.UPDATE_TERMINATOR,
                UpdateTerminatorRequest.newBuilder()
                        .setTerminatorId(id.value())
                        .setUpdateCost(true)
                        .setCost(77)
                        .build());
        assertThat(updated.bodyText()).isEmpty();
        assertThat(network.model.view().get(Terminators.TYPE, id).orElseThrow().cost())
                .isEqualTo(77);

        router.ask(
                ControlContentType.REMOVE_TERMINATORS,
                RemoveTerminatorsRequest.newBuilder()
                        .addTerminatorIds(id.value())
                        .build());
        assertThat(network.model.view().get(Terminators.TYPE, id)).isEmpty();
        assertThat(router.ask(
                                ControlContentType.REMOVE_TERMINATOR,
                                RemoveTerminatorRequest.newBuilder()
                                        .setTerminatorId(id.value())
                                        .build())
                        .bodyText())
                .isEqualTo("terminator with id " + id + " not found");
    }

    @Test
    void usesAQuiescedRouterOnlyAsALastResort() {
        announce("t1", "", 0);
        Message request = Message.of(ControlContentType.QUIESCE_ROUTER, Headers.EMPTY, new byte[0]);
        assertThat(router.ask(request).bodyText()).isEqualTo("router quiesced");
        assertThat(router.ask(Message.of(ControlContentType.DEQUIESCE_ROUTER, Headers.EMPTY, new byte[0]))
                        .bodyText())
                .isEqualTo("router dequiesced");
        assertThat(network.directory()
                        .terminator(new TerminatorId("t1"))
                        .orElseThrow()
                        .terminator()
                        .precedence())
                .isEqualTo(Precedence.DEFAULT);
    }

    @Test
    void validatesNewTerminatorsAndRemovesInvalidOnes() {
        announce("t1", "", 0);
        announce("t2", "", 0);
        network.clock.advance(Duration.ofSeconds(6));

        ValidateTerminatorsV2Request asked = router.expect(
                ControlContentType.VALIDATE_TERMINATORS_V2,
                ValidateTerminatorsV2Request.parser(),
                v -> v.getTerminatorsCount() == 2);
        assertThat(asked.getFixInvalid()).isTrue();
        assertThat(asked.getPostCreate()).isTrue();
        ValidateTerminatorsV2Response.Builder answer = ValidateTerminatorsV2Response.newBuilder();
        asked.getTerminatorsList()
                .forEach(t -> answer.putStates(
                        t.getId(),
                        RouterTerminatorState.newBuilder()
                                .setValid(t.getId().equals("t1"))
                                .setReason(TerminatorInvalidReason.UNKNOWN_TERMINATOR)
                                .setMarker(t.getMarker())
                                .build()));
        router.tell(ControlContentType.VALIDATE_TERMINATORS_V2_RESPONSE, answer.build());

        await().until(() -> network.directory().terminators().size() == 1);
        assertThat(network.directory().terminator(new TerminatorId("t1"))).isPresent();
    }

    @Test
    void aFailedRouteDoesNotRemoveATerminatorThatItsHostHasBoundAgain() {
        announce("t1", "", 0);
        router.silent = true;
        CompletableFuture<Message> dialed = CompletableFuture.supplyAsync(this::dial);
        Route route = router.expect(ControlContentType.ROUTE, Route.parser(), _ -> true);

        announce("t1", "", 0);
        router.silent = false;
        router.channel()
                .receive(RouteResult.failure(route.getCircuitId(), 0, RouteErrorCode.INVALID_TERMINATOR, "not hosted")
                        .toMessage());
        dialed.join();

        await().during(Duration.ofMillis(300))
                .until(() -> network.directory().terminators().size() == 1);
    }

    @Test
    void aFailedRouteRemovesATerminatorOnceItsRouterConfirmsThat() {
        announce("t1", "", 0);
        router.refuse = RouteErrorCode.INVALID_TERMINATOR;

        dial();
        deny(question(_ -> true));

        await().until(() -> network.directory().terminators().isEmpty());
    }

    @Test
    void aVerdictOnAnEarlierBindLeadsToANewQuestion() {
        announce("t1", "", 0);
        network.clock.advance(Duration.ofSeconds(6));
        long first = question(_ -> true);

        announce("t1", "", 0);
        deny(first);

        long second = question(marker -> marker != first);
        assertThat(network.directory().terminators()).hasSize(1);
        deny(second);
        await().until(() -> network.directory().terminators().isEmpty());
    }

    /** Waits until the router is asked about its terminator, and returns the marker. */
    private long question(LongPredicate marker) {
        return router.expect(
                        ControlContentType.VALIDATE_TERMINATORS_V2,
                        ValidateTerminatorsV2Request.parser(),
                        asked -> marker.test(asked.getTerminators(0).getMarker()))
                .getTerminators(0)
                .getMarker();
    }

    private void deny(long marker) {
        router.tell(
                ControlContentType.VALIDATE_TERMINATORS_V2_RESPONSE,
                ValidateTerminatorsV2Response.newBuilder()
                        .putStates(
                                "t1",
                                RouterTerminatorState.newBuilder()
                                        .setReason(TerminatorInvalidReason.BAD_STATE)
                                        .setMarker(marker)
                                        .build())
                        .build());
    }

    @Test
    void asksAReconnectedRouterForItsTerminators() {
        announce("t1", "", 0);
        router.channel().close("lost");
        await().until(() -> network.directory().routers().isEmpty());
        assertThat(network.directory().terminators(new ServiceId("web"))).hasSize(1);

        router.connect();

        router.expect(
                ControlContentType.VALIDATE_TERMINATORS_V2,
                ValidateTerminatorsV2Request.parser(),
                v -> !v.getPostCreate() && v.getTerminators(0).getId().equals("t1"));
    }

    @Test
    void tunnelerHostsOnlyWithItsOwnBindPolicy() {
        FakeRouter tunneler = network.enroll("r3", true);
        tunneler.connect();
        CreateTunnelTerminatorRequestV2 request = CreateTunnelTerminatorRequestV2.newBuilder()
                .setServiceId("web")
                .setAddress("tun1")
                .setStartTime(123)
                .build();

        CreateTunnelTerminatorResponseV2 denied = tunnel(tunneler, request);
        network.change(Samples.put(
                Samples.servicePolicy("tb", PolicyType.BIND, Semantic.ANY_OF, List.of("@r3"), List.of("@web"))));
        CreateTunnelTerminatorResponseV2 granted = tunnel(tunneler, request);

        assertThat(denied.getResult()).isEqualTo(CreateTerminatorResult.FAILED_OTHER);
        assertThat(denied.getErrorCode()).isEqualTo(6);
        assertThat(denied.getMsg()).isEqualTo("invalid service");
        assertThat(denied.getStartTime()).isZero();
        assertThat(granted.getResult()).isEqualTo(CreateTerminatorResult.SUCCESS);
        assertThat(granted.getStartTime()).isEqualTo(123);
        assertThat(tunneler.ask(Message.of(ControlContentType.REMOVE_TUNNEL_TERMINATOR_REQUEST, Headers.EMPTY, "tun1"))
                        .contentType())
                .isEqualTo(ControlContentType.REMOVE_TUNNEL_TERMINATOR_RESPONSE);
    }

    @Test
    void aRepeatedAnnouncementOfATunnelerKeepsAnOperatorsChange() {
        FakeRouter tunneler = network.enroll("r3", true);
        tunneler.revision = "ziti-pekko-0.8.0";
        tunneler.connect();
        network.change(Samples.put(
                Samples.servicePolicy("tb", PolicyType.BIND, Semantic.ANY_OF, List.of("@r3"), List.of("@web"))));
        TerminatorId id = new TerminatorId("tun1");
        Headers repeated =
                Headers.builder().bool(ControlHeader.TERMINATOR_REPEATED, true).build();
        announceTunnel(tunneler, Headers.EMPTY);
        network.directory().updateSoftTerminator(id, 7, Precedence.FAILED);

        announceTunnel(tunneler, repeated);
        Terminator kept = network.directory().terminator(id).orElseThrow().terminator();
        announceTunnel(tunneler, Headers.EMPTY);
        Terminator renewed = network.directory().terminator(id).orElseThrow().terminator();

        assertThat(kept.cost()).isEqualTo(7);
        assertThat(kept.precedence()).isEqualTo(Precedence.FAILED);
        assertThat(renewed.cost()).as("a rank that the controllers do not have").isEqualTo(5);
        assertThat(renewed.precedence()).isEqualTo(Precedence.DEFAULT);
    }

    private static void announceTunnel(FakeRouter tunneler, Headers headers) {
        Message answer = tunneler.ask(Message.of(
                ControlContentType.CREATE_TUNNEL_TERMINATOR_V2_REQUEST,
                headers,
                CreateTunnelTerminatorRequestV2.newBuilder()
                        .setServiceId("web")
                        .setAddress("tun1")
                        .setCost(5)
                        .build()
                        .toByteArray()));
        assertThat(FakeRouter.parse(CreateTunnelTerminatorResponseV2.parser(), answer)
                        .getResult())
                .isEqualTo(CreateTerminatorResult.SUCCESS);
    }

    @Test
    void aTunnelersTerminatorServesAgainWhenItsRouterIsAllowedAgain() {
        FakeRouter tunneler = network.enroll("r3", true);
        tunneler.egressData = PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, new byte[32]);
        tunneler.connect();
        network.change(Samples.put(
                Samples.servicePolicy("tb", PolicyType.BIND, Semantic.ANY_OF, List.of("@r3"), List.of("@web"))));
        router.reportLink("l3", "r3", 1, true);
        await().until(() -> network.directory()
                .link(new LinkId("l3"))
                .filter(LinkStatus::usable)
                .isPresent());
        tunnel(
                tunneler,
                CreateTunnelTerminatorRequestV2.newBuilder()
                        .setServiceId("web")
                        .setAddress("tun1")
                        .build());

        network.change(
                Samples.delete(ServiceEdgeRouterPolicies.TYPE, "all"),
                Samples.put(Samples.serviceEdgeRouterPolicy("r1", Semantic.ANY_OF, List.of("#all"), List.of("@r1"))));
        assertThat(dial().bodyText())
                .as("the dialer learns nothing of the host")
                .endsWith("service 'web' has no terminators allowed by policy");
        assertThat(refusal("r3"))
                .startsWith("router 'r3' may not be used for service 'web'")
                .endsWith("no service-edge-router policy allows the router to carry the service");

        network.change(Samples.put(
                Samples.serviceEdgeRouterPolicy("again", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        assertThat(dial().contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
    }

    /** The text for operators about the only terminator of the router. */
    private String refusal(String routerId) {
        return network.directory().terminators(new RouterId(routerId)).stream()
                .flatMap(status -> network.directory().refusal(status.terminator()).stream())
                .collect(Collectors.joining());
    }

    private Message dial() {
        return router.ask(
                ControlContentType.CIRCUIT_REQUEST,
                CircuitRequest.newBuilder()
                        .setIngressId("r1")
                        .setService("web")
                        .putPeerData(EdgeHeader.PUBLIC_KEY, ByteString.copyFrom(new byte[32]))
                        .build());
    }

    private static CreateTunnelTerminatorResponseV2 tunnel(
            FakeRouter tunneler, CreateTunnelTerminatorRequestV2 request) {
        return FakeRouter.parse(
                CreateTunnelTerminatorResponseV2.parser(),
                tunneler.ask(ControlContentType.CREATE_TUNNEL_TERMINATOR_V2_REQUEST, request));
    }

    private CreateTerminatorV2Response announce(String id, String instance, int cost) {
        Message answer = router.ask(
                ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                CreateTerminatorV2Request.newBuilder()
                        .setAddress(id)
                        .setInstanceId(instance)
                        .setCost(cost)
                        .build());
        return FakeRouter.parse(CreateTerminatorV2Response.parser(), answer);
    }
}
