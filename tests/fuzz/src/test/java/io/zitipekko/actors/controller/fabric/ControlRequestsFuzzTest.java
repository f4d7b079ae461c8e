package io.zitipekko.actors.controller.fabric;

import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.service;
import static io.zitipekko.actors.model.Samples.terminator;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Messages;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.CircuitConfirmation;
import io.zitipekko.transport.control.proto.RouterLinks;
import io.zitipekko.transport.control.proto.VerifyRouter;
import io.zitipekko.transport.edge.EdgeHeader;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** What a router may send to its controller: whatever it is, the controller goes on serving that router and the others. */
class ControlRequestsFuzzTest {
    private static final Messages MESSAGES =
            new Messages(ControlContentType.class, ControlHeader.class, EdgeHeader.class);
    private static final TestFabric NETWORK = new TestFabric();
    private static final FakeRouter OTHER = NETWORK.connect("other");

    static {
        NETWORK.change(put(service("s1")), put(terminator("t1", "s1", "other")));
    }

    private static int routers;
    private static FakeRouter router = nextRouter();

    private static FakeRouter nextRouter() {
        // Its certificate is made by the machine's clock.
        NETWORK.clock.advance(Duration.between(NETWORK.clock.instant(), Instant.now()));
        return NETWORK.connect("r" + ++routers);
    }

    static Stream<byte[]> requests() {
        return Stream.of(
                request(
                        ControlContentType.VERIFY_ROUTER,
                        VerifyRouter.newBuilder()
                                .setRouterId("other")
                                .addFingerprints("ab")
                                .build()
                                .toByteArray()),
                request(
                        ControlContentType.ROUTER_LINKS,
                        RouterLinks.newBuilder()
                                .setFullRefresh(true)
                                .addLinks(RouterLinks.RouterLink.newBuilder()
                                        .setId("l1")
                                        .setDestRouterId("other")
                                        .setLinkProtocol("tls")
                                        .setIteration(1))
                                .build()
                                .toByteArray()),
                request(
                        ControlContentType.CIRCUIT_CONFIRMATION,
                        CircuitConfirmation.newBuilder()
                                .addCircuitIds("c1")
                                .build()
                                .toByteArray()),
                request(ControlContentType.ROUTE, new byte[0]));
    }

    private static byte[] request(int type, byte[] body) {
        return MESSAGES.seed(Message.of(type, Headers.EMPTY, body));
    }

    @MethodSource("requests")
    @FuzzTest
    void whateverARouterSendsItAndTheOthersAreServedAfterwards(byte[] bytes) {
        for (Message message : MESSAGES.of(bytes)) {
            router.channel().receive(message);
            if (message.contentType() == ControlContentType.DECOMMISSION_ROUTER) {
                // It has sent itself away.
                router = nextRouter();
            }
        }
        served(router);
        served(OTHER);
        router.channel().sent().clear();
    }

    private static void served(FakeRouter who) {
        Message answer = who.ask(
                ControlContentType.VERIFY_ROUTER,
                VerifyRouter.newBuilder().setRouterId("nobody").build());
        assertThat(answer.bodyText()).contains("nobody");
    }
}
