package io.zitipekko.actors.controller.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.SilentIdentity;
import io.zitipekko.transport.control.proto.CircuitRequest;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.control.proto.Unroute;
import io.zitipekko.transport.control.proto.edge.ConnectEvents;
import io.zitipekko.transport.control.proto.edge.ConnectEvents.IdentityConnectEvents;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Request;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.resume.Protection;
import io.zitipekko.transport.resume.ResumeRequest;
import io.zitipekko.transport.resume.ResumeTarget;
import io.zitipekko.transport.resume.Resumed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A host goes away while somebody dials it. */
class HostChoiceTest {
    private final TestFabric network = new TestFabric();
    private final FakeRouter ingress = network.connect("r1");
    private final FakeRouter near = network.connect("r2");
    private final FakeRouter far = network.connect("r3");
    private final Service service = ServiceBuilder.builder()
            .id(new ServiceId("web"))
            .meta(Samples.META)
            .name("web")
            .terminatorStrategy("smartrouting")
            .build();

    @BeforeEach
    void arrange() {
        network.change(
                Samples.put(service),
                Samples.put(Samples.serviceEdgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                Samples.put(Samples.edgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        ingress.reportLink("l2", "r2", 1, false);
        ingress.reportLink("l3", "r3", 1, false);
        await().until(() -> network.directory().links().size() == 2);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private Message dial() {
        return ingress.ask(
                ControlContentType.CIRCUIT_REQUEST,
                CircuitRequest.newBuilder().setIngressId("in").setService("web").build());
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALID_TERMINATOR", "RESOURCES_NOT_AVAILABLE"})
    void theSecondAttemptLeavesOutAHostThatItsRouterDoesNotKnowOrIsTooBusyToDial(RouteErrorCode refusal) {
        network.change(Samples.put(Samples.terminator("t1", "web", "r2")));
        makeTheFarRouterExpensive();
        network.change(Samples.put(Samples.terminator("t2", "web", "r3")));
        near.refuse = refusal;

        Message answer = dial();

        assertThat(answer.contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
        assertThat(far.circuits()).containsExactly(answer.bodyText());
    }

    @Test
    void terminatorsThatHaveJustGoneDoNotUseUpTheAttempts() {
        addGoneTerminatorsAndALivingOne(3);

        Message answer = dial();

        assertThat(answer.contentType()).as(answer.bodyText()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
        assertThat(far.circuits()).containsExactly(answer.bodyText());
    }

    @Test
    void aDialDoesNotTryEachOfManyTerminatorsThatHaveGone() {
        addGoneTerminatorsAndALivingOne(30);

        assertThat(dial().contentType()).isEqualTo(ControlContentType.CIRCUIT_FAILED);
        assertThat(near.all(ControlContentType.ROUTE, Route.parser())).hasSize(2 + 8);
    }

    @Test
    void theOnlyTerminatorGetsNoMoreAttemptsIfItHasGone() {
        network.change(Samples.put(Samples.terminator("t1", "web", "r2")));
        near.refuse = RouteErrorCode.INVALID_TERMINATOR;

        assertThat(dial().contentType()).isEqualTo(ControlContentType.CIRCUIT_FAILED);
        assertThat(near.all(ControlContentType.ROUTE, Route.parser())).hasSize(2);
    }

    private void addGoneTerminatorsAndALivingOne(int gone) {
        makeTheFarRouterExpensive();
        for (int i = 0; i < gone; i++) {
            network.change(Samples.put(Samples.terminator("gone" + i, "web", "r2")));
        }
        network.change(Samples.put(Samples.terminator("living", "web", "r3")));
        near.refuse = RouteErrorCode.INVALID_TERMINATOR;
    }

    private void makeTheFarRouterExpensive() {
        network.directory()
                .updateLink(new LinkId("l3"), 100_000, null)
                .toCompletableFuture()
                .join();
        await().until(() ->
                network.directory().link(new LinkId("l3")).orElseThrow().staticCost() == 100_000);
    }

    @Test
    void aCircuitEndsSoonAfterItsHostHasReportedARefusal() {
        network.change(Samples.put(Samples.terminator("t1", "web", "r2")));
        String circuit = dial().bodyText();

        near.channel()
                .receive(Message.of(
                        ControlContentType.HOST_REFUSED,
                        Headers.builder()
                                .string(ControlHeader.REFUSED_CIRCUIT, circuit)
                                .build(),
                        "no"));

        assertThat(ingress.expect(
                                ControlContentType.UNROUTE,
                                Unroute.parser(),
                                unroute -> unroute.getCircuitId().equals(circuit))
                        .getNow())
                .isTrue();
    }

    @Test
    void aCircuitEndsIfItsHostsSessionEndedDuringTheDial() {
        network.change(
                Samples.put(Samples.identity("host")),
                Samples.put(Samples.servicePolicy(
                        "bind", PolicyType.BIND, Semantic.ANY_OF, List.of("@host"), List.of("@web"))),
                Samples.put(Samples.certificate("a1", "host")),
                Samples.put(Samples.apiSession("as1", "host", "a1")),
                Samples.put(Samples.session("s1", "as1", "host", "web")));
        network.authorizer = (_, _, _, _) ->
                TestFabric.allowed(Samples.apiSession("as1", "host", "a1"), Samples.identity("host"), service, "s1");
        near.ask(
                ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                CreateTerminatorV2Request.newBuilder().setAddress("hosted").build());
        near.silent = true;
        CompletableFuture<Message> answer = CompletableFuture.supplyAsync(this::dial);
        String circuit =
                near.expect(ControlContentType.ROUTE, Route.parser(), _ -> true).getCircuitId();

        network.change(Samples.delete(Sessions.TYPE, "s1"));
        await().until(() ->
                network.directory().terminator(new TerminatorId("hosted")).isEmpty());
        near.channel().receive(RouteResult.success(circuit, 0, PeerData.EMPTY).toMessage());

        assertThat(answer.join().contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
        near.expect(
                ControlContentType.UNROUTE,
                Unroute.parser(),
                u -> u.getCircuitId().equals(circuit));
    }

    @Test
    void aSilentHostIsTheLastResortButStillGetsItsOwnResumes() {
        allowHost();
        network.change(Samples.put(Samples.terminator("spare", "web", "r3")));
        String mark = "0123456789abcdef";
        near.ask(
                ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                CreateTerminatorV2Request.newBuilder()
                        .setAddress("hosted")
                        .putPeerData(EdgeHeader.RESUME_MARK, ByteString.copyFromUtf8(mark))
                        .build());
        assertThat(chosen("", PeerData.EMPTY)).isEqualTo("hosted");

        reportHost(SilentIdentity.mark(IdentityConnectEvents.newBuilder(), Duration.ofSeconds(10)));
        await().until(() ->
                network.directory().silentSince(new IdentityId("host")).isPresent());
        assertThat(chosen("", PeerData.EMPTY)).isEqualTo("spare");
        assertThat(chosen("", PeerData.EMPTY, new TerminatorId("spare"))).isEqualTo("hosted");
        ResumeRequest resume = new ResumeRequest(
                UUID.randomUUID(),
                1,
                Resumed.PATH_LOST,
                Protection.PLAIN,
                org.apache.pekko.util.ByteString.fromArray(new byte[16]),
                "");
        assertThat(chosen(
                        new ResumeTarget("host", mark, "").text(),
                        PeerData.EMPTY.with(EdgeHeader.CONNECTION_MARKER, resume.text())))
                .isEqualTo("hosted");

        reportHost(IdentityConnectEvents.newBuilder());
        await().until(() -> chosen("", PeerData.EMPTY).equals("hosted"));
    }

    @Test
    void aHostThatIsSilentAtOurRouterIsDialedAtTheRouterThatCannotTell() {
        allowHost();
        network.identities.connectionsReported(
                new RouterId("r3"),
                false,
                ConnectEvents.newBuilder()
                        .addEvents(IdentityConnectEvents.newBuilder()
                                .setIdentityId("host")
                                .setIsConnected(true))
                        .build());
        FakeRouter ours = network.enroll("r4");
        ours.revision = "ziti-pekko-0.8.0";
        ours.connect();
        ingress.reportLink("l4", "r4", 1, false);
        ours.ask(
                ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                CreateTerminatorV2Request.newBuilder().setAddress("cut").build());
        far.ask(
                ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                CreateTerminatorV2Request.newBuilder()
                        .setAddress("unknown")
                        .setCost(1000)
                        .build());
        await().until(() -> chosen("", PeerData.EMPTY).equals("cut"));
        await().until(() -> network.directory().isConnected(new IdentityId("host")));
        network.clock.setForward(Duration.ofSeconds(1));

        network.identities.connectionsReported(
                new RouterId("r4"),
                true,
                ConnectEvents.newBuilder()
                        .addEvents(SilentIdentity.mark(
                                IdentityConnectEvents.newBuilder()
                                        .setIdentityId("host")
                                        .setIsConnected(true),
                                Duration.ZERO))
                        .build());

        await().until(() ->
                network.directory().silentSince(new IdentityId("host")).isPresent());
        assertThat(chosen("", PeerData.EMPTY)).isEqualTo("unknown");
    }

    private String chosenFor(String client, int port, TerminatorId... failed) {
        PeerData data = PeerData.EMPTY.with(EdgeHeader.APP_DATA, "{\"dst_port\":\"" + port + "\"}");
        CircuitDial dial = new CircuitDial(
                service, "", data, "", "", Optional.of(new IdentityId(client)), Optional.empty(), Optional.empty());
        var outcome = network.fabric.trials().select(new RouterId("r1"), dial, Set.of(failed));
        return ((TerminatorSelection.Chosen) outcome).terminator().id().value();
    }

    @Test
    void theDataOfFtpGoesToTheHostOfItsControlConnection() {
        makeTheFarRouterExpensive();
        network.change(Samples.put(Samples.terminator("far", "web", "r3")));
        assertThat(chosenFor("ann", 21)).isEqualTo("far");
        assertThat(chosenFor("bob", 443)).isEqualTo("far");

        network.change(Samples.put(Samples.terminator("near", "web", "r2")));

        assertThat(chosenFor("ann", 30_000)).isEqualTo("far");
        assertThat(chosenFor("bob", 30_000)).isEqualTo("near");
        network.clock.setForward(Duration.ofHours(25));
        assertThat(chosenFor("ann", 30_001)).isEqualTo("near");
    }

    @Test
    void aClientOfFtpStaysWithTheNextHostOnceItsOwnHasFailed() {
        makeTheFarRouterExpensive();
        network.change(
                Samples.put(Samples.terminator("near", "web", "r2")),
                Samples.put(Samples.terminator("far", "web", "r3")));
        assertThat(chosenFor("ann", 21)).isEqualTo("near");

        assertThat(chosenFor("ann", 21, new TerminatorId("near"))).isEqualTo("far");

        assertThat(chosenFor("ann", 30_000)).isEqualTo("far");
    }

    private void allowHost() {
        network.change(
                Samples.put(Samples.identity("host")),
                Samples.put(Samples.servicePolicy(
                        "bind", PolicyType.BIND, Semantic.ANY_OF, List.of("@host"), List.of("@web"))),
                Samples.put(Samples.certificate("a1", "host")),
                Samples.put(Samples.apiSession("as1", "host", "a1")),
                Samples.put(Samples.session("s1", "as1", "host", "web")));
        network.authorizer = (_, _, _, _) ->
                TestFabric.allowed(Samples.apiSession("as1", "host", "a1"), Samples.identity("host"), service, "s1");
    }

    private void reportHost(IdentityConnectEvents.Builder event) {
        network.identities.connectionsReported(
                new RouterId("r2"),
                true,
                ConnectEvents.newBuilder()
                        .addEvents(event.setIdentityId("host").setIsConnected(true))
                        .build());
    }

    private String chosen(String instance, PeerData data, TerminatorId... failed) {
        CircuitDial dial =
                new CircuitDial(service, instance, data, "", "", Optional.empty(), Optional.empty(), Optional.empty());
        var outcome = network.fabric.trials().select(new RouterId("r1"), dial, Set.of(failed));
        return ((TerminatorSelection.Chosen) outcome).terminator().id().value();
    }
}
