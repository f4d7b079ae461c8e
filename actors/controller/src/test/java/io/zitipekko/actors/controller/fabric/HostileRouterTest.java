package io.zitipekko.actors.controller.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.CreateCircuitResponse;
import io.zitipekko.transport.control.CreateCircuitV2Request;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.proto.CircuitRequest;
import io.zitipekko.transport.control.proto.CreateTerminatorRequest;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorResult;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTerminatorV2Response;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.verified.Admission;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.HostingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.Verification;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An app, its host, and an untrusted router that has both their tokens. The controller and the host's check are real. The class of
 * this name in the SDK has the ends that prove themselves.
 */
final class HostileRouterTest {
    private static final IdentityId APP = new IdentityId("app");
    private static final IdentityId HOST = new IdentityId("host");
    private static final Service DB = Samples.service("db");

    private final TestFabric network = new TestFabric();
    private final FakeRouter near = network.connect("near");
    private final FakeRouter far = network.connect("far");
    private final FakeRouter hostile = network.enroll("hostile", true);
    private final byte[] appKey = KeyExchange.generate().publicKey();
    private final byte[] hostKey = KeyExchange.generate().publicKey();
    private final byte[] hostileKey = KeyExchange.generate().publicKey();
    private final PeerData appDial =
            PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, appKey).with(EdgeHeader.APP_DATA, "port 5432");

    /** The only way from one trusted router to the other leads through the hostile one. */
    @BeforeEach
    void arrange() {
        hostile.connect();
        Authenticator own = Samples.certificate("host-key", "host");
        network.change(
                Samples.put(DB),
                Samples.put(Samples.identity("app")),
                Samples.put(Samples.identity("host", "hosts")),
                Samples.put(Samples.certificate("app-key", "app")),
                Samples.put(own),
                Samples.put(Samples.servicePolicy(
                        "dial", PolicyType.DIAL, Semantic.ANY_OF, List.of("@app"), List.of("@db"))),
                Samples.put(Samples.servicePolicy(
                        "bind", PolicyType.BIND, Semantic.ANY_OF, List.of("#hosts"), List.of("@db"))),
                Samples.put(Samples.serviceEdgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                Samples.put(Samples.edgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                Samples.put(Samples.apiSession("login", "app", "app-key")),
                Samples.put(Samples.session("session", "login", "app", "db")));
        change(OwnEnds.after(own, true, view()));
        Stream.of("near", "far")
                .forEach(id -> change(TrustedRouters.add(view(), network.router(id), "", Samples.THEN)));
        network.authorizer = (_, _, _, _) -> TestFabric.allowed(
                Samples.apiSession("login", "app", "app-key"), Samples.identity("app"), DB, "session");
        far.egressData = PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, hostKey);
        hostile.egressData = PeerData.EMPTY.with(EdgeHeader.PUBLIC_KEY, hostileKey);
        hostile.reportLink("in", "near", 1, true);
        hostile.reportLink("out", "far", 1, false);
        await().until(() -> network.directory().links().size() == 2);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private ModelView view() {
        return network.model.view();
    }

    private void change(List<Change> changes) {
        network.change(changes.toArray(Change[]::new));
    }

    private void bind(FakeRouter router, String binding, IdentityId host) {
        network.change(Samples.put(new Terminator(
                new TerminatorId(router.id + binding),
                Samples.META,
                DB.id(),
                new RouterId(router.id),
                binding,
                "address",
                "",
                new byte[0],
                router == hostile ? 0 : 1000,
                Precedence.DEFAULT,
                Map.of(),
                host)));
    }

    private static Message dial(FakeRouter ingress, PeerData data) {
        return ingress.ask(new CreateCircuitV2Request("session", "token", List.of(), "", data).toMessage());
    }

    private static Optional<byte[]> keyIn(Message answer) {
        assertThat(answer.contentType()).as(answer.bodyText()).isEqualTo(ControlContentType.CREATE_CIRCUIT_V2_RESPONSE);
        return CreateCircuitResponse.from(answer).peerData().bytes(EdgeHeader.PUBLIC_KEY);
    }

    private static PeerData toHostAt(FakeRouter egress) {
        return new PeerData(egress.expect(ControlContentType.ROUTE, Route.parser(), Route::hasEgress)
                .getEgress()
                .getPeerDataMap());
    }

    /** What the host makes of a dial that any of its routers delivers. */
    private Admission admit(IdentityId host, PeerData dial) {
        LocalEnd local = new LocalEnd(
                Optional::empty, query -> network.peers.find(host, query), Runnable::run, System::nanoTime);
        HostingEnd.Request request = new HostingEnd.Request(
                new DialTerms(
                        "db",
                        "",
                        ByteString.fromArray(dial.bytes(EdgeHeader.APP_DATA).orElseThrow())),
                dial.bytes(EdgeHeader.PUBLIC_KEY),
                dial.string(EdgeHeader.CONNECTION_MARKER),
                "router");
        return new HostingEnd(local)
                .admit(request, Verification.AUTO, _ -> {
                    throw new AssertionError("no handshake");
                })
                .toCompletableFuture()
                .join();
    }

    private void assertRefused(IdentityId host, PeerData dial) {
        assertThatThrownBy(() -> admit(host, dial)).hasMessageContaining("a verified connection is required");
    }

    @Test
    void inTheMiddleItSeesNeitherKeyNorVoucher() {
        bind(far, "edge", HOST);

        assertThat(keyIn(dial(near, appDial))).hasValue(hostKey);

        assertThat(admit(HOST, toHostAt(far))).isInstanceOf(Admission.Classic.class);
        assertThat(toHostAt(far).bytes(EdgeHeader.PUBLIC_KEY)).hasValue(appKey);
        assertThat(hostile.all(ControlContentType.ROUTE, Route.parser()))
                .singleElement()
                .matches(route -> !route.hasEgress());
    }

    @Test
    void asTheFirstRouterItCannotDialWithTheAppsToken() {
        bind(far, "edge", HOST);

        Message answer = dial(hostile, appDial.with(EdgeHeader.PUBLIC_KEY, hostileKey));

        assertThat(answer.bodyText()).contains("only through a trusted router, and 'hostile' is none");
        assertThat(EdgeError.from(answer).code())
                .as("so that an app with an older list gets a new one")
                .isEqualTo(EdgeErrorCode.INVALID_EDGE_ROUTER_FOR_SESSION);
        assertThat(far.all(ControlContentType.ROUTE, Route.parser())).isEmpty();
    }

    @Test
    void anOfferThatItCannotProveGetsItNoVoucher() {
        bind(far, "edge", HOST);

        dial(hostile, Verification.offeredIn(appDial.with(EdgeHeader.PUBLIC_KEY, hostileKey)));

        assertRefused(HOST, toHostAt(far));
    }

    @Test
    void theAppIsNotToldOfItSoItCannotAnswerInTheHostsPlace() {
        assertThat(Vouching.routers(view(), APP, DB.id(), PolicyType.DIAL))
                .extracting(RouterId::value)
                .containsExactlyInAnyOrder("near", "far");
        assertThat(Vouching.routers(view(), HOST, DB.id(), PolicyType.BIND)).hasSize(3);
    }

    @Test
    void asTheLastRouterItGetsNoDialEvenWhileTheHostIsAway() {
        bind(hostile, "edge", HOST);

        assertThat(dial(near, appDial).bodyText()).contains("has no terminators at a trusted router");
        bind(far, "edge", HOST);
        assertThat(keyIn(dial(near, appDial)))
                .as("although its terminator is cheaper")
                .hasValue(hostKey);
        assertThat(hostile.all(ControlContentType.ROUTE, Route.parser())).noneMatch(Route::hasEgress);
    }

    @Test
    void asOneOfTheHostsRoutersItCannotMakeUpADial() {
        bind(far, "edge", HOST);
        dial(near, appDial);
        PeerData vouched = toHostAt(far);

        assertRefused(HOST, appDial);
        assertRefused(HOST, vouched.with(EdgeHeader.PUBLIC_KEY, hostileKey));
        assertRefused(HOST, vouched.with(EdgeHeader.APP_DATA, "port 22"));
    }

    @Test
    void asAHostItselfItCannotPassTheDialOnToAnother() {
        IdentityId tunneler = new IdentityId("hostile");
        network.change(Samples.put(
                Samples.servicePolicy("own", PolicyType.BIND, Semantic.ANY_OF, List.of("@hostile"), List.of("@db"))));
        change(OwnEnds.after(network.router("hostile"), true, view()));
        bind(hostile, "tunnel", tunneler);

        assertThat(keyIn(dial(near, appDial))).hasValue(hostileKey);

        assertThat(Verification.isAuto(toHostAt(hostile))).isFalse();
        assertRefused(HOST, toHostAt(hostile));
    }

    @Test
    void itDoesNotInheritTrustByEnrollingInATrustedRoutersPlace() {
        bind(far, "edge", HOST);
        EdgeRouter before = network.router("near");
        network.change(Samples.replace(EdgeRouters.TYPE, before, before.withoutCertificate(Samples.THEN)));

        assertThat(TrustedRouters.has(view(), before.id())).isFalse();
    }

    @Test
    void withoutTrustedRoutersTheAppIsServedButTheHostStillRefusesAllOthers() {
        Stream.of("near", "far").forEach(id -> change(TrustedRouters.remove(view(), network.router(id))));
        bind(far, "edge", HOST);

        assertThat(keyIn(dial(near, appDial))).hasValue(hostKey);

        assertThat(admit(HOST, toHostAt(far))).isInstanceOf(Admission.Classic.class);
        assertRefused(HOST, appDial.with(EdgeHeader.PUBLIC_KEY, hostileKey));
    }

    @Test
    void theTokenOfAClientThatCanProveItselfGetsItNoVoucher() {
        Stream.of("near", "far").forEach(id -> change(TrustedRouters.remove(view(), network.router(id))));
        change(OwnEnds.after(Samples.certificate("app-key", "app"), true, view()));
        bind(far, "edge", HOST);

        dial(hostile, appDial.with(EdgeHeader.PUBLIC_KEY, hostileKey));

        assertRefused(HOST, toHostAt(far));
    }

    @Test
    void aDialThatTheReleaseBeforeHasRoutedNeedsNoVoucherOnlyWhileThatRuns() {
        network.hasFormerMember = true;
        assertThat(admit(HOST, appDial)).isInstanceOf(Admission.Classic.class);

        network.hasFormerMember = false;
        assertRefused(HOST, appDial);
    }

    private void hostWithOpenZiti() {
        change(OwnEnds.after(Samples.certificate("host-key", "host"), false, view()));
    }

    @Test
    void anOfferDoesNotGetItToAHostThatWouldNotCheckIt() {
        hostWithOpenZiti();
        bind(far, "edge", HOST);
        PeerData offer = Verification.offeredIn(appDial);

        assertThat(dial(hostile, offer).bodyText()).contains("only through a trusted router");
        assertThat(far.all(ControlContentType.ROUTE, Route.parser())).isEmpty();
        assertThat(keyIn(dial(near, offer))).hasValue(hostKey);
    }

    @Test
    void aClientTakesAHostWithoutProofOnlyFromATrustedRouter() {
        PeerQuery unproven = new PeerQuery("db", true, List.of());
        assertThat(excuses(unproven.through("near")))
                .as("all hosts can prove themselves")
                .isFalse();

        hostWithOpenZiti();

        assertThat(Stream.of("near", "hostile", "unknown").filter(router -> excuses(unproven.through(router))))
                .containsExactly("near");
    }

    private boolean excuses(PeerQuery query) {
        return network.peers.find(APP, query).toCompletableFuture().join().isPresent();
    }

    @Test
    void asTheLastRouterItCannotLeaveOutTheProofOfAHost() {
        bind(hostile, "edge", HOST);

        assertThat(dial(near, Verification.offeredIn(appDial)).bodyText()).contains("the host answered without proof");
    }

    @Test
    void itCannotDialWithoutAnIdentity() {
        hostWithOpenZiti();
        bind(far, "edge", HOST);

        for (PeerData data : List.of(appDial, Verification.offeredIn(appDial))) {
            Message answer = hostile.ask(
                    ControlContentType.CIRCUIT_REQUEST,
                    CircuitRequest.newBuilder()
                            .setService("db")
                            .putAllPeerData(data.values())
                            .build());

            assertThat(answer.bodyText()).contains("only through a trusted router");
        }
    }

    @Test
    void itCannotMakeItselfAHostByAPlainTerminator() {
        CreateTerminatorRequest request = CreateTerminatorRequest.newBuilder()
                .setServiceId("db")
                .setBinding("edge_transport")
                .setAddress("tcp:localhost:1")
                .build();

        assertThat(hostile.ask(ControlContentType.CREATE_TERMINATOR, request).bodyText())
                .contains("is not trusted");
        assertThat(Results.isSuccess(far.ask(ControlContentType.CREATE_TERMINATOR, request)))
                .isTrue();
    }

    @Test
    void aHostWithoutProofMustLeaveItOnceARouterIsTrusted() {
        hostWithOpenZiti();
        Stream.of("near", "far").forEach(id -> change(TrustedRouters.remove(view(), network.router(id))));
        network.change(
                Samples.put(Samples.apiSession("hosting", "host", "host-key")),
                Samples.put(new Session(
                        new SessionId("binding"),
                        Samples.META,
                        new ApiSessionId("hosting"),
                        new IdentityId("host"),
                        DB.id(),
                        PolicyType.BIND)));
        network.authorizer = (_, _, _, _) -> TestFabric.allowed(
                Samples.apiSession("hosting", "host", "host-key"), Samples.identity("host"), DB, "binding");
        assertThat(announce(hostile).getResult()).isEqualTo(CreateTerminatorResult.SUCCESS);

        change(TrustedRouters.add(view(), network.router("far"), "", Samples.THEN));

        await().until(() ->
                network.directory().terminator(new TerminatorId("hostile")).isEmpty());
        assertThat(announce(hostile).getMsg()).contains("only at a trusted router");
        assertThat(announce(far).getResult()).isEqualTo(CreateTerminatorResult.SUCCESS);
    }

    private static CreateTerminatorV2Response announce(FakeRouter router) {
        return FakeRouter.parse(
                CreateTerminatorV2Response.parser(),
                router.ask(
                        ControlContentType.CREATE_TERMINATOR_V2_REQUEST,
                        CreateTerminatorV2Request.newBuilder()
                                .setAddress(router.id)
                                .build()));
    }

    @Test
    void aRouterThatDropsProofsServesOnlyAHostThatMayLackOne() {
        FakeRouter old = network.enroll("old", false);
        old.version = "v2.0.4";
        old.egressData = far.egressData;
        old.connect();
        change(TrustedRouters.add(view(), network.router("old"), "", Samples.THEN));
        bind(old, "edge", HOST);
        PeerData offer = Verification.offeredIn(appDial);
        assertThat(dial(old, offer).bodyText()).contains("upgrade that router to OpenZiti 2.0.5");

        hostWithOpenZiti();

        assertThat(keyIn(dial(old, offer))).hasValue(hostKey);
        assertThat(admit(HOST, toHostAt(old))).isInstanceOf(Admission.Classic.class);
    }
}
