package io.zitipekko.sdk;

import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import io.zitipekko.sdk.host.BindOptions;
import org.apache.pekko.util.ByteString;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.stream.javadsl.Flow;
import java.util.List;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;
import java.util.concurrent.TimeUnit;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.IncomingConnection;
import org.apache.pekko.stream.javadsl.Source;

/** Two SDKs, and between them a router that the test controls. */
class HostileRouterTest {
    private static final String SECRET = "the secret";
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final TestKeys KEYS = new TestKeys();

    private final List<ZitiContext> contexts = new ArrayList<>();
    private final List<IncomingConnection> accepted = new CopyOnWriteArrayList<>();
    private FakeController controller;
    private FakeRouter router;

    @BeforeEach
    void startNetwork() throws Exception {
        controller = new FakeController(KEYS);
        router = new FakeRouter(KIT.system(), KEYS);
        controller.routers.put("router-1", router.url());
        controller.services.put("echo", true);
    }

    @AfterEach
    void stopNetwork() throws Exception {
        contexts.forEach(context -> get(context.close()));
        router.close();
        controller.close();
    }

    @AfterAll
    static void stopSystem() {
        KIT.shutdownTestKit();
    }

    @Test
    void aRouterThatSwapsTheKeysReadsAClassicConnection() {
        host(connect(), BindOptions.DEFAULTS);
        KeySwap swap = new KeySwap(router.hostKeys.get("echo"));
        router.tampering = swap;

        assertThat(echo(connect(), DialOptions.DEFAULTS)).isEqualTo(SECRET);

        assertThat(swap.read()).isEqualTo(SECRET + SECRET);
    }

    private ZitiContext connect() {
        return connect(KEYS.clientFile(controller.uri()));
    }

    private ZitiContext connect(ZitiIdentityFile identity) {
        ZitiContext context = get(ZitiContext.connect(KIT.system(), identity));
        contexts.add(context);
        return context;
    }

    private void host(ZitiContext host, BindOptions options) {
        get(host.bind("echo", options)
                .to(Sink.foreach(connection -> {
                    accepted.add(connection);
                    connection.handleWith(Flow.of(ByteString.class), KIT.system());
                }))
                .run(KIT.system()));
    }

    private String echo(ZitiContext dialer, DialOptions options) {
        return get(Source.single(ByteString.fromString(SECRET))
                        .via(dialer.outgoingConnection("echo", options))
                        .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), KIT.system()))
                .utf8String();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }
}
