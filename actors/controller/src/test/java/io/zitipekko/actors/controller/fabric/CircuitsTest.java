package io.zitipekko.actors.controller.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.fabric.circuit.CircuitActor;
import io.zitipekko.actors.controller.session.DialDecision;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.CreateCircuitResponse;
import io.zitipekko.transport.control.CreateCircuitV2Request;
import io.zitipekko.transport.control.CreateCircuitV3Request;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.proto.CircuitConfirmation;
import io.zitipekko.transport.control.proto.CircuitRequest;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.control.proto.Unroute;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Response;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CircuitsTest {
    private final TestFabric network = new TestFabric();
    private final FakeRouter ingress = network.connect("r1");
    private final FakeRouter egress = network.connect("r2");
    private final Service plain = ServiceBuilder.builder()
            .id(new ServiceId("plain"))
            .meta(Samples.META)
            .name("plain")
            .terminatorStrategy("smartrouting")
            .build();

    @BeforeEach
    void arrange() {
        Terminator terminator = Samples.terminator("t1", "plain", "r2");
        network.change(
                Samples.put(plain),
                Samples.put(terminator),
                Samples.put(Samples.serviceEdgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                Samples.put(Samples.edgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));
        ingress.reportLink("l1", "r2", 1, true);
        awaitLink("l1");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void circuitOverTwoRoutersIsRoutedOnBothAndAnswered() {
        egress.egressData = PeerData.EMPTY
                .with(ControlHeader.TERMINATOR_LOCAL_ADDRESS, "tcp:1")
                .with(EdgeHeader.APP_DATA, "hello");

        Message answer = dial("plain");

        assertThat(answer.contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
        String address = answer.headers().string(ControlHeader.CIRCUIT_ADDRESS).orElseThrow();
        assertThat(answer.headers().string(EdgeHeader.APP_DATA)).contains("hello");
        assertThat(answer.headers().has(ControlHeader.TERMINATOR_LOCAL_ADDRESS)).isFalse();
        Route first = route(ingress, 0);
        Route last = route(egress, 0);
        String id = answer.bodyText();
        assertThat(first.getCircuitId()).isEqualTo(id);
        assertThat(first.getForwardsList())
                .extracting(Route.Forward::getSrcAddress, Route.Forward::getDstAddress, Route.Forward::getDstType)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(address, "l1", Route.DestType.LINK),
                        org.assertj.core.groups.Tuple.tuple("l1", address, Route.DestType.START));
        assertThat(first.hasEgress()).isFalse();
        assertThat(last.getEgress().getDestination()).isEqualTo("tcp:localhost:80");
        assertThat(last.getEgress().getBinding()).isEqualTo("transport");
        assertThat(last.getForwardsList())
                .extracting(Route.Forward::getDstType)
                .containsExactly(Route.DestType.LINK, Route.DestType.END);
        assertThat(last.getTagsMap()).containsEntry("serviceId", "plain").containsEntry("hostId", "");
        assertThat(last.getTagsMap()).doesNotContainKey("clientId");
        assertThat(last.getContext().getFieldsMap()).containsEntry("attemptNumber", "1");
        assertThat(last.getTimeout()).isPositive();
        CircuitStatus status = network.directory().circuit(new CircuitId(id)).orElseThrow();
        assertThat(status.nodes()).extracting(r -> r.value()).containsExactly("r1", "r2");
        assertThat(network.directory()
                        .terminator(new TerminatorId("t1"))
                        .orElseThrow()
                        .dynamicCost())
                .isEqualTo(2);
    }

    @Test
    void aDialStaysOnTheEventLoopUnlessItMustVerifyASignature() {
        Map<String, String> threads = new ConcurrentHashMap<>();
        TestFabric.Decisions usual = network.authorizer;
        network.authorizer = (api, session, type, router) -> {
            threads.put(api, Thread.currentThread().getName());
            return usual.decide(api, session, type, router);
        };

        for (String token : List.of("ey-known", TestFabric.UNVERIFIED)) {
            ingress.ask(new CreateCircuitV3Request("client", "plain", token, List.of(), "", "", PeerData.EMPTY)
                    .toMessage());
        }

        assertThat(threads.get("ey-known")).contains(EventLoopConfigurator.DISPATCHER);
        assertThat(threads.get(TestFabric.UNVERIFIED)).contains("default-dispatcher");
    }

    @Test
    void aServiceWithManyTerminatorsIsSearchedOffTheEventLoop() {
        Queue<String> threads = new ConcurrentLinkedQueue<>();
        network.events.subscribe(
                CircuitEvent.class, _ -> threads.add(Thread.currentThread().getName()));
        network.change(IntStream.range(0, 1000)
                .mapToObj(i -> Samples.put(Samples.terminator("many" + i, "plain", "r2")))
                .toArray(Change[]::new));

        dial("plain");

        assertThat(threads).singleElement().asString().contains("default-dispatcher");
    }

    @Test
    void theEventsOfACircuitTellItsSockets() {
        Queue<CircuitEvent> events = new ConcurrentLinkedQueue<>();
        network.events.subscribe(CircuitEvent.class, events::add);
        egress.egressData = PeerData.EMPTY
                .with(ControlHeader.TERMINATOR_LOCAL_ADDRESS, "10.0.0.1:4000")
                .with(ControlHeader.TERMINATOR_REMOTE_ADDRESS, "10.0.0.2:80");

        egress.fault(FaultSubject.EGRESS_FAULT, dial("plain").bodyText());
        await().until(() -> events.size() == 2);

        assertThat(events).allSatisfy(event -> {
            assertThat(event.route().sockets().terminatorLocal()).isEqualTo("10.0.0.1:4000");
            assertThat(event.route().sockets().terminatorRemote()).isEqualTo("10.0.0.2:80");
            assertThat(event.route().ingressId()).isNotEmpty();
        });
        assertThat(events.remove().route().cost()).isPositive();
        assertThat(events.remove().route().duration()).isGreaterThanOrEqualTo(Duration.ZERO);
    }

    @Test
    void aClosingEndUnroutesEachHopAfterItsDataHasDrained() {
        String id = dial("plain").bodyText();

        egress.fault(FaultSubject.EGRESS_FAULT, id);

        assertThat(unrouted(ingress, id).getNow()).isFalse();
        assertThat(unrouted(egress, id).getNow()).isFalse();
        await().until(() -> network.directory().circuits().isEmpty());
    }

    @Test
    void aCircuitWhoseActorFailsIsUnroutedAndOthersStillOpen() {
        CircuitId id = new CircuitId(dial("plain").bodyText());
        FabricState state = ((LiveFabricDirectory) network.directory()).state();

        // No router can send this message.
        state.circuits().owner(id).orElseThrow().tell(new CircuitActor.ForwardFault(null));

        assertThat(unrouted(ingress, id.value()).getNow()).isTrue();
        assertThat(unrouted(egress, id.value()).getNow()).isTrue();
        assertThat(network.directory().circuit(id)).isEmpty();
        assertThat(dial("plain").contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
    }

    @Test
    void aTransitRouterCannotCloseACircuit() {
        FakeRouter stranger = network.connect("r3");
        String id = dial("plain").bodyText();

        stranger.fault(FaultSubject.INGRESS_FAULT, id);
        stranger.fault(FaultSubject.FORWARD_FAULT, id);

        assertThat(unrouted(stranger, id).getNow()).isTrue();
        assertThat(network.directory().circuits()).hasSize(1);
    }

    @Test
    void triesARefusingHostTwiceAndReportsItsReason() {
        egress.refuse = RouteErrorCode.REJECTED_BY_APPLICATION;

        Message answer = dial("plain");

        assertThat(answer.contentType()).isEqualTo(ControlContentType.CIRCUIT_FAILED);
        assertThat(answer.bodyText())
                .contains("exceeded maximum [2] retries creating circuit")
                .contains("on [r/r2] (refused by the test)");
        assertThat(egress.all(ControlContentType.ROUTE, Route.parser()))
                .extracting(Route::getAttempt)
                .containsExactly(0, 1);
        String id = route(ingress, 0).getCircuitId();
        assertThat(unrouted(ingress, id).getNow()).isTrue();
        assertThat(network.directory()
                        .terminator(new TerminatorId("t1"))
                        .orElseThrow()
                        .dynamicCost())
                .isEqualTo(40);
        assertThat(network.directory().circuits()).isEmpty();
    }

    @Test
    void eachFailedAttemptHasAnEventWithItsOwnReason() {
        Queue<CircuitEvent> events = new ConcurrentLinkedQueue<>();
        network.events.subscribe(CircuitEvent.class, events::add);
        network.events.subscribe(CircuitEvent.class, _ -> egress.refuse = RouteErrorCode.DIAL_TIMED_OUT);
        egress.refuse = RouteErrorCode.REJECTED_BY_APPLICATION;

        dial("plain");

        await().until(() -> events.size() == 2);
        assertThat(events)
                .extracting(CircuitEvent::failureCause)
                .containsExactly("ROUTER_ERR_REJECTED_BY_APPLICATION", "ROUTER_ERR_DIAL_TIMED_OUT");
        assertThat(events).extracting(CircuitEvent::triedAgain).containsExactly(true, false);
        assertThat(events).extracting(CircuitEvent::failureText).containsOnly("refused by the test");
    }

    @Test
    void aHostThatTimesOutAtOneRouterIsTriedAtAnotherWhateverThatCosts() {
        FakeRouter spare = network.connect("r3");
        network.change(Samples.put(
                Samples.terminator("t2", "plain", "r3").withRank(5000, Precedence.DEFAULT, Samples.META.createdAt())));
        ingress.reportLink("l2", "r3", 1, false);
        awaitLink("l2");
        egress.refuse = RouteErrorCode.DIAL_TIMED_OUT;

        assertThat(dial("plain").contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
        assertThat(route(spare, 0).getAttempt()).isEqualTo(1);
    }

    @Test
    void unroutesARouterThatHasNotAnsweredYet() {
        ingress.silent = true;
        egress.refuse = RouteErrorCode.REJECTED_BY_APPLICATION;

        Message answer = dial("plain");

        assertThat(answer.contentType()).isEqualTo(ControlContentType.CIRCUIT_FAILED);
        String id = route(ingress, 0).getCircuitId();
        assertThat(unrouted(ingress, id).getNow()).isTrue();
    }

    @Test
    void aTerminatorThatItsRouterDoesNotKnowBecomesFailed() {
        egress.refuse = RouteErrorCode.INVALID_TERMINATOR;

        dial("plain");

        await().until(() -> network.model
                        .view()
                        .get(Terminators.TYPE, new TerminatorId("t1"))
                        .orElseThrow()
                        .precedence()
                == Precedence.FAILED);
    }

    @Test
    void impossibleDialsReportTheReason() {
        assertThat(dial("nothing").bodyText()).contains("service 'nothing' not found");
        assertThat(dial("inst@plain").bodyText()).contains("has no terminators for instanceId 'inst'");

        egress.channel().close("lost");
        await().until(() -> network.directory().routers().size() == 1);
        assertThat(dial("plain").bodyText()).contains("has no online terminators");
    }

    @Test
    void lateResultOfAnUnknownCircuitIsUnrouted() {
        ingress.channel()
                .receive(io.zitipekko.transport.control.RouteResult.success("gone", 0, PeerData.EMPTY)
                        .toMessage());
        assertThat(unrouted(ingress, "gone").getNow()).isTrue();

        ingress.tell(
                ControlContentType.CIRCUIT_CONFIRMATION,
                CircuitConfirmation.newBuilder().addCircuitIds("idle").build());
        assertThat(unrouted(ingress, "idle").getNow()).isTrue();

        ingress.fault(FaultSubject.FORWARD_FAULT, "a b");
        assertThat(unrouted(ingress, "b").getNow()).isTrue();
    }

    @Test
    void aDearerLinkMovesOpenCircuitsAndLeavesThoseBeingOpenedAlone() {
        ingress.reportLink("l2", "r2", 1, false);
        awaitLink("l2");
        String open = dial("plain").bodyText();
        assertThat(links(open)).containsExactly(new LinkId("l1"));
        egress.silent = true;
        ingress.tell(
                ControlContentType.CIRCUIT_REQUEST,
                CircuitRequest.newBuilder()
                        .setIngressId("r1")
                        .setService("plain")
                        .build());
        egress.expect(
                ControlContentType.ROUTE,
                Route.parser(),
                route -> !route.getCircuitId().equals(open));

        network.directory()
                .updateLink(new LinkId("l1"), 100, null)
                .toCompletableFuture()
                .join();

        Route moved = egress.expect(ControlContentType.ROUTE, Route.parser(), r -> r.getAttempt() == 99969996);
        assertThat(moved.getCircuitId()).isEqualTo(open);
        assertThat(egress.all(ControlContentType.ROUTE, Route.parser()))
                .as("no second attempt for the circuit that is being opened")
                .allMatch(route -> route.getAttempt() != 1);
    }

    @Test
    void aRouterThatDrainsLosesItsDialsAndTheCircuitsThatPassThroughIt() {
        FakeRouter middle = network.connect("r3");
        FakeRouter spare = network.connect("r4");
        ingress.reportLink("l13", "r3", 1, false);
        middle.reportLink("l32", "r2", 1, true);
        awaitLink("l13");
        awaitLink("l32");
        egress.fault(FaultSubject.LINK_FAULT, "l1");
        awaitNoLink("l1");
        String id = dial("plain").bodyText();
        ingress.reportLink("l14", "r4", 1, false);
        spare.reportLink("l42", "r2", 1, true);
        awaitLink("l14");
        awaitLink("l42");
        network.change(Samples.put(Samples.terminator("t3", "plain", "r3")));
        Message drain = Message.of(ControlContentType.DRAIN_ROUTER, Headers.EMPTY, "");

        assertThat(Results.isSuccess(middle.ask(drain))).isTrue();

        List<LinkId> around = List.of(new LinkId("l14"), new LinkId("l42"));
        await().until(() -> links(id).equals(around));
        assertThat(links(dial("plain").bodyText())).isEqualTo(around);
        ingress.ask(drain);
        egress.ask(drain);
        assertThat(Results.isSuccess(spare.ask(drain)))
                .as("the last router has nowhere to send its clients")
                .isFalse();
    }

    @Test
    void circuitMovesToAnotherLinkWhenItsOwnIsLost() {
        ingress.reportLink("l2", "r2", 1, false);
        awaitLink("l2");
        network.directory()
                .updateLink(new LinkId("l2"), 100, null)
                .toCompletableFuture()
                .join();
        await().until(() ->
                network.directory().link(new LinkId("l2")).orElseThrow().staticCost() == 100);
        String id = dial("plain").bodyText();
        assertThat(links(id)).containsExactly(new LinkId("l1"));

        egress.fault(FaultSubject.LINK_FAULT, "l1");

        await().until(() -> links(id).equals(List.of(new LinkId("l2"))));
        Route rerouted = ingress.expect(ControlContentType.ROUTE, Route.parser(), r -> r.getAttempt() == 99969996);
        assertThat(rerouted.getTagsMap()).isEmpty();
        assertThat(rerouted.hasContext()).isFalse();
        assertThat(rerouted.getForwards(0).getSrcAddress())
                .as("the ends keep their addresses")
                .isEqualTo(route(ingress, 0).getForwards(0).getSrcAddress());
        assertThat(egress.expect(ControlContentType.ROUTE, Route.parser(), r -> r.getAttempt() == 99969996)
                        .hasEgress())
                .isFalse();
    }

    @Test
    void aCircuitWaitsForALinkWhileBothEndsAreConnected() {
        String id = dial("plain").bodyText();

        egress.fault(FaultSubject.LINK_FAULT, "l1");
        awaitNoLink("l1");
        ingress.reportLink("l9", "r2", 1, false);

        await().until(() -> links(id).equals(List.of(new LinkId("l9"))));
    }

    @Test
    void removesACircuitWithoutAPathWhenItsEndIsGone() {
        String id = dial("plain").bodyText();

        egress.channel().close("killed");
        await().until(() -> network.directory().routers().size() == 1);
        ingress.fault(FaultSubject.LINK_FAULT, "l1");

        assertThat(unrouted(ingress, id).getNow()).isTrue();
        await().until(() -> network.directory().circuits().isEmpty());
    }

    @Test
    void circuitsContinueWhenTheControllerStops() {
        String id = dial("plain").bodyText();

        network.close();

        assertThat(ingress.all(ControlContentType.UNROUTE, Unroute.parser())).isEmpty();
        assertThat(egress.all(ControlContentType.UNROUTE, Unroute.parser())).isEmpty();
        assertThat(id).isNotEmpty();
    }

    @Test
    void idleCircuitEndsAtTheServicesLimit() {
        network.change(Samples.replace(
                Services.TYPE,
                plain,
                ServiceBuilder.builder()
                        .id(plain.id())
                        .meta(plain.meta())
                        .name("plain")
                        .terminatorStrategy("smartrouting")
                        .maxIdleTimeMillis(60_000)
                        .build()));
        String id = dial("plain").bodyText();

        ingress.tell(ControlContentType.CIRCUIT_CONFIRMATION, idle(id, Duration.ofSeconds(59)));
        egress.tell(ControlContentType.CIRCUIT_CONFIRMATION, idle(id, Duration.ofSeconds(60)));

        assertThat(unrouted(ingress, id)).isNotNull();
    }

    private static CircuitConfirmation idle(String id, Duration time) {
        return CircuitConfirmation.newBuilder()
                .addCircuitIds(id)
                .putIdleTimes(id, time.toNanos())
                .build();
    }

    @Test
    void operatorRemovesACircuit() {
        String id = dial("plain").bodyText();

        assertThat(network.directory()
                        .removeCircuit(new CircuitId(id), true)
                        .toCompletableFuture()
                        .join())
                .isTrue();
        assertThat(unrouted(egress, id).getNow()).isTrue();
        assertThat(network.directory()
                        .removeCircuit(new CircuitId(id), true)
                        .toCompletableFuture()
                        .join())
                .isFalse();
    }

    @Test
    void removedServiceEndsItsCircuits() {
        String id = dial("plain").bodyText();

        network.change(Samples.delete(Services.TYPE, "plain"));

        assertThat(unrouted(ingress, id).getNow()).isTrue();
    }

    @Test
    @DisplayName("ziti#3927, ziti#3912: circuits outlived the right that opened them")
    void aDialedCircuitEndsWithItsPolicy() {
        Identity dialer = dialerWithASession();
        ApiSession session = Samples.apiSession("as1", "dialer", "a1");
        network.authorizer = (api, _, _, _) -> api.equals("good")
                ? TestFabric.allowed(session, dialer, plain, "s1")
                : new DialDecision.Denied(
                        DialDecision.Refusal.INVALID_SESSION, "no such session", false, Parties.UNKNOWN);

        EdgeError refused = EdgeError.from(ingress.ask(sessionDial("bad")));
        assertThat(refused.code()).isEqualTo(EdgeErrorCode.INVALID_SESSION);
        assertThat(refused.retryHint()).isEqualTo(RetryHint.START_OVER);

        CreateCircuitResponse opened = CreateCircuitResponse.from(ingress.ask(sessionDial("good")));
        assertThat(opened.tags()).containsEntry("clientId", "dialer").containsEntry("serviceId", "plain");
        Map<Integer, com.google.protobuf.ByteString> told =
                route(egress, 0).getEgress().getPeerDataMap();
        assertThat(told.get(ControlHeader.DIALER_IDENTITY_ID).toStringUtf8()).isEqualTo("dialer");

        ModelView without = Draft.assuming(network.model.view(), Samples.delete(ServicePolicies.TYPE, "p1"));
        assertThat(network.directory().circuitsLost(network.model.view(), without, network.clock.instant()))
                .hasSize(1);
        assertThat(network.directory().circuitsLost(without, without, network.clock.instant()))
                .as("a later change is not blamed for it")
                .isEmpty();

        network.change(Samples.delete(ServicePolicies.TYPE, "p1"));
        assertThat(unrouted(egress, opened.circuitId()).getNow()).isTrue();
    }

    @Test
    void aDialWhoseSessionIsDeletedWhileItIsRoutedIsToldToStartOver() {
        Identity dialer = dialerWithASession();
        network.authorizer = (_, _, _, _) -> network.model.view().count(Sessions.TYPE) > 0
                ? TestFabric.allowed(Samples.apiSession("as1", "dialer", "a1"), dialer, plain, "s1")
                : new DialDecision.Denied(
                        DialDecision.Refusal.INVALID_SESSION, "no such session", false, Parties.UNKNOWN);
        egress.silent = true;
        CompletableFuture<Message> answer = CompletableFuture.supplyAsync(() -> ingress.ask(sessionDial("any")));
        egress.expect(ControlContentType.ROUTE, Route.parser(), _ -> true);

        network.change(Samples.delete(Sessions.TYPE, "s1"));

        EdgeError refused = EdgeError.from(answer.join());
        assertThat(refused.text()).isEqualTo("its session was deleted");
        assertThat(refused.code()).isEqualTo(EdgeErrorCode.INVALID_SESSION);
        assertThat(refused.retryHint()).isEqualTo(RetryHint.START_OVER);
    }

    @Test
    void theEventOfADialWithoutAHostNamesTheDialer() {
        Identity dialer = Samples.identity("dialer");
        network.change(
                Samples.put(dialer),
                Samples.delete(Terminators.TYPE, "t1"),
                Samples.put(Samples.certificate("a1", "dialer")),
                Samples.put(Samples.apiSession("as1", "dialer", "a1")),
                Samples.put(Samples.servicePolicy(
                        "p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("@dialer"), List.of("@plain"))),
                Samples.put(Samples.session("s1", "as1", "dialer", "plain")));
        network.authorizer =
                (_, _, _, _) -> TestFabric.allowed(Samples.apiSession("as1", "dialer", "a1"), dialer, plain, "s1");
        Queue<CircuitEvent> events = new ConcurrentLinkedQueue<>();
        network.events.subscribe(CircuitEvent.class, events::add);

        ingress.ask(sessionDial("good"));

        await().until(() -> !events.isEmpty());
        assertThat(events).singleElement().satisfies(event -> {
            assertThat(event.failureCause()).isEqualTo("NO_TERMINATORS");
            assertThat(event.creationTime()).isNotNull();
            assertThat(event.tags()).containsOnly(Map.entry("serviceId", "plain"), Map.entry("clientId", "dialer"));
        });
    }

    private Identity dialerWithASession() {
        Identity dialer = Samples.identity("dialer");
        network.change(
                Samples.put(dialer),
                Samples.put(Samples.servicePolicy(
                        "p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("@dialer"), List.of("@plain"))),
                Samples.put(Samples.certificate("a1", "dialer")),
                Samples.put(Samples.apiSession("as1", "dialer", "a1")),
                Samples.put(Samples.session("s1", "as1", "dialer", "plain")));
        return dialer;
    }

    private static Message sessionDial(String apiToken) {
        return new CreateCircuitV2Request("session", apiToken, List.of(), "", PeerData.EMPTY).toMessage();
    }

    @Test
    void encryptionNeedsAPublicKeyOfBothSides() {
        Identity dialer = Samples.identity("dialer");
        Service encrypted = Samples.service("secret");
        network.change(
                Samples.put(dialer),
                Samples.put(encrypted),
                Samples.put(Samples.terminator("t2", "secret", "r2")),
                Samples.put(Samples.servicePolicy(
                        "p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("@dialer"), List.of("@secret"))),
                Samples.put(Samples.certificate("a1", "dialer")),
                Samples.put(Samples.apiSession("as1", "dialer", "a1")),
                Samples.put(Samples.session("s1", "as1", "dialer", "secret")));
        network.authorizer =
                (_, _, _, _) -> TestFabric.allowed(Samples.apiSession("as1", "dialer", "a1"), dialer, encrypted, "s1");

        EdgeError without = EdgeError.from(ingress.ask(sessionDial("any")));
        assertThat(without.code()).isEqualTo(EdgeErrorCode.ENCRYPTION_DATA_MISSING);
        Message withKey = new CreateCircuitV2Request(
                        "s", "a", List.of(), "", PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, new byte[32]))
                .toMessage();
        EdgeError hostWithout = EdgeError.from(ingress.ask(withKey));
        assertThat(hostWithout.code()).isEqualTo(EdgeErrorCode.ENCRYPTION_DATA_MISSING);
        assertThat(unrouted(egress, hostWithout.circuitId()).getNow()).isTrue();
    }

    @Test
    void aRouterThatReturnsWithoutACircuitEndsThisCircuitOnly() {
        network.authorizer = (_, _, _, _) ->
                TestFabric.allowed(Samples.apiSession("as1", "dialer", "a1"), Samples.identity("dialer"), plain, "s1");
        network.change(
                Samples.put(Samples.identity("dialer")),
                Samples.put(Samples.servicePolicy(
                        "p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("@dialer"), List.of("@plain"))),
                Samples.put(Samples.certificate("a1", "dialer")),
                Samples.put(Samples.apiSession("as1", "dialer", "a1")),
                Samples.put(Samples.session("s1", "as1", "dialer", "plain")));
        for (String id : List.of("abc", "abcd")) {
            ingress.ask(new CreateCircuitV3Request("dialer", "plain", "token", List.of(), "", id, PeerData.EMPTY)
                    .toMessage());
        }
        assertThat(network.directory().circuits()).hasSize(2);
        egress.channel().close("cut");
        egress.lose("abc");
        network.clock.advance(Duration.ofSeconds(1));

        egress.connect();

        assertThat(unrouted(ingress, "abc").getNow()).isTrue();
        assertThat(network.directory().circuits())
                .extracting(circuit -> circuit.id().value())
                .containsExactly("abcd");
    }

    @Test
    void accessTokenDialIsRefusedUntilThereAreAccessTokens() {
        for (String token : List.of("", "eyJhbGciOiJub25lIn0.e30.")) {
            EdgeError refused = EdgeError.from(
                    ingress.ask(new CreateCircuitV3Request("dialer", "plain", token, List.of(), "", "", PeerData.EMPTY)
                            .toMessage()));
            assertThat(refused.code()).isEqualTo(EdgeErrorCode.INVALID_API_SESSION);
            assertThat(refused.retryHint()).isEqualTo(RetryHint.START_OVER);
        }
    }

    @Test
    void tunnelerDialsWithItsOwnIdentityAndPolicy() {
        Message request = Message.of(
                ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST,
                io.zitipekko.transport.channel.message.Headers.EMPTY,
                CreateTunnelCircuitV2Request.newBuilder()
                        .setServiceName("plain")
                        .build()
                        .toByteArray());
        assertThat(EdgeError.from(ingress.ask(request)).code()).isEqualTo(EdgeErrorCode.TUNNELING_NOT_ENABLED);

        FakeRouter tunneler = network.enroll("r4", true);
        tunneler.connect();
        tunneler.reportLink("l4", "r2", 1, true);
        awaitLink("l4");
        Message again = Message.of(request.contentType(), request.headers(), request.body());
        List<AccessRefused> audit = new CopyOnWriteArrayList<>();
        network.events.subscribe(AccessRefused.class, audit::add);
        assertThat(EdgeError.from(tunneler.ask(again)).code()).isEqualTo(EdgeErrorCode.INVALID_SERVICE);
        await().untilAsserted(() -> assertThat(audit)
                .extracting(event -> event.subject() + ", " + event.object() + ", " + event.reason())
                .contains("identity r4, DIAL service plain, invalid service (at router r4)"));

        network.change(Samples.put(
                Samples.servicePolicy("tp", PolicyType.DIAL, Semantic.ANY_OF, List.of("@r4"), List.of("@plain"))));
        Message third = Message.of(request.contentType(), request.headers(), request.body());
        CreateTunnelCircuitV2Response opened =
                FakeRouter.parse(CreateTunnelCircuitV2Response.parser(), tunneler.ask(third));
        assertThat(opened.getTagsMap()).containsEntry("clientId", "r4");

        Identity enabled =
                network.model.view().get(Identities.TYPE, new IdentityId("r4")).orElseThrow();
        network.change(Samples.replace(Identities.TYPE, enabled, enabled.withDisabled(network.clock.instant(), null)));
        Message disabled = Message.of(request.contentType(), request.headers(), request.body());
        assertThat(EdgeError.from(tunneler.ask(disabled)).code()).isEqualTo(EdgeErrorCode.ACCESS_DENIED);
    }

    @Test
    void tunnelersAreToldToAskBeforeTheyGoOnWithoutTheProofThatADialOffers() {
        FakeRouter tunneler = network.enroll("r4", true);
        tunneler.connect();
        tunneler.reportLink("l4", "r2", 1, true);
        awaitLink("l4");
        network.change(
                Samples.put(plain.with()
                        .id(new ServiceId("auto"))
                        .name("auto")
                        .encryptionRequired(true)
                        .build()),
                Samples.put(new Terminator(
                        new TerminatorId("t2"),
                        Samples.META,
                        new ServiceId("auto"),
                        new RouterId("r2"),
                        "tunnel",
                        "t2",
                        "",
                        new byte[0],
                        0,
                        Precedence.DEFAULT,
                        Map.of(),
                        null)),
                Samples.put(Samples.servicePolicy(
                        "tp", PolicyType.DIAL, Semantic.ANY_OF, List.of("@r4"), List.of("@auto"))));
        egress.egressData = PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, new byte[32]);

        for (int offers = 0; offers < 2; offers++) {
            PeerData dial = offers == 1 ? Verification.offeredIn(egress.egressData) : egress.egressData;
            Message answer = tunneler.ask(
                    ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST,
                    CreateTunnelCircuitV2Request.newBuilder()
                            .setServiceName("auto")
                            .putAllPeerData(dial.values())
                            .build());

            assertThat(Verification.isAuto(new PeerData(FakeRouter.parse(CreateTunnelCircuitV2Response.parser(), answer)
                            .getPeerDataMap())))
                    .isEqualTo(offers == 1);
            assertThat(Verification.isAuto(
                            new PeerData(route(egress, offers).getEgress().getPeerDataMap())))
                    .isEqualTo(offers == 1);
        }
    }

    @Test
    void aSilentHostLeavesPlacesForDialsToOthers() {
        network.connect("r3");
        network.change(
                Samples.put(
                        plain.with().id(new ServiceId("other")).name("other").build()),
                Samples.put(Samples.terminator("t2", "other", "r3")));
        ingress.reportLink("l2", "r3", 1, false);
        awaitLink("l2");
        egress.silent = true;
        CircuitRequest toTheSilentHost = CircuitRequest.newBuilder()
                .setIngressId("r1")
                .setService("plain")
                .build();
        for (int i = 0; i < 2500; i++) {
            ingress.tell(ControlContentType.CIRCUIT_REQUEST, toTheSilentHost);
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(egress.all(ControlContentType.ROUTE, Route.parser()))
                        .hasSize(2500));

        assertThat(dial("plain").bodyText()).contains("circuits of 'plain' are already pending there");
        assertThat(dial("other").contentType()).isEqualTo(ControlContentType.CIRCUIT_SUCCESS);
    }

    private Message dial(String service) {
        return ingress.ask(
                ControlContentType.CIRCUIT_REQUEST,
                CircuitRequest.newBuilder()
                        .setIngressId("r1")
                        .setService(service)
                        .build());
    }

    private static Route route(FakeRouter at, int index) {
        return at.all(ControlContentType.ROUTE, Route.parser()).get(index);
    }

    private static Unroute unrouted(FakeRouter at, String id) {
        return at.expect(
                ControlContentType.UNROUTE,
                Unroute.parser(),
                u -> u.getCircuitId().equals(id));
    }

    private List<LinkId> links(String id) {
        return network.directory()
                .circuit(new CircuitId(id))
                .map(CircuitStatus::links)
                .orElse(List.of());
    }

    private void awaitLink(String id) {
        await().until(() -> network.directory()
                .link(new LinkId(id))
                .filter(LinkStatus::usable)
                .isPresent());
    }

    private void awaitNoLink(String id) {
        await().until(() -> network.directory()
                .link(new LinkId(id))
                .filter(LinkStatus::usable)
                .isEmpty());
    }
}
