package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.edge.StructuredError;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications survive the loss of services, controllers and routers, and may start before them. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class LongLivedApplicationIT {
    private static final ZitiOptions FAST = new ZitiOptions(
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            Duration.ofSeconds(10),
            Duration.ofMillis(20),
            Duration.ofMillis(200));
    private static final BindOptions PATIENT = BindOptions.DEFAULTS.withKeepsTrying(true);

    private static ActorTestKit kit;
    private static TestKeys keys;

    private final List<ZitiContext> contexts = new ArrayList<>();
    private FakeController controller;
    private FakeRouter router;

    @BeforeAll
    static void startSystem() {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
        kit = ActorTestKit.create();
        keys = new TestKeys();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void startNetwork() throws Exception {
        controller = new FakeController(keys);
        router = new FakeRouter(kit.system(), keys);
        controller.routers.put("router-1", router.url());
        controller.services.put("echo", true);
    }

    @AfterEach
    void stopNetwork() throws Exception {
        for (ZitiContext context : contexts) {
            get(context.close());
        }
        router.close();
        controller.close();
    }

    @Test
    void hostsAndDialsARecreatedService() throws Exception {
        get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
        ZitiContext dialer = connect();
        assertThat(roundTrip(dialer, "echo", DialOptions.DEFAULTS)).isEqualTo("x");

        controller.generation = "-made-anew";
        router.channels.forEach(channel -> channel.close("the service was deleted"));

        await().untilAsserted(() -> assertThat(router.hosts).containsKey("echo-made-anew"));
        assertThat(roundTrip(dialer, "echo", DialOptions.DEFAULTS)).isEqualTo("x");
    }

    @Test
    void aHostWaitsForAServiceThatIsCreatedLater() throws Exception {
        controller.services.remove("echo");
        CompletionStage<ServiceBinding> binding = host(connect(), "echo", PATIENT, this::echo);
        await().until(() ->
                controller.requests.stream().filter("GET /services"::equals).count() > 4);
        assertThat(binding.toCompletableFuture()).isNotDone();

        controller.services.put("echo", true);

        assertThat(get(binding).routers()).containsExactly("router-1");
    }

    @Test
    void aHostWaitsForARouterThatStartsLater() throws Exception {
        controller.routers.clear();
        CompletionStage<ServiceBinding> binding = host(connect(), "echo", PATIENT, this::echo);
        await().until(() -> controller.requests.contains("POST /sessions"));

        controller.routers.put("router-1", router.url());

        assertThat(get(binding).routers()).containsExactly("router-1");
    }

    @Test
    void aRouterThatWasOfflineAtTheFirstDialServesTheNextOne() throws Exception {
        get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
        ZitiContext dialer = connect();
        String noAddress = "";
        controller.routers.put("router-1", noAddress);
        assertThatThrownBy(() -> roundTrip(dialer, "echo", DialOptions.DEFAULTS))
                .hasMessageContaining("no edge router with a tls address among [router-1]");

        controller.routers.put("router-1", router.url());

        assertThat(roundTrip(dialer, "echo", DialOptions.DEFAULTS)).isEqualTo("x");
    }

    @Test
    void aRouterThatRestartsIsUsedAgain() throws Exception {
        try (FakeRouter second = new FakeRouter(kit.system(), keys)) {
            controller.routers.put("router-2", second.url());
            ServiceBinding binding = get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
            await().until(() -> binding.routers().size() == 2);
            List<Channel> ofTheHost = List.copyOf(second.channels);
            ZitiContext dialer = connect();
            roundTrip(dialer, "echo", DialOptions.DEFAULTS);
            await().until(() -> second.channels.size() > ofTheHost.size());

            second.channels.stream()
                    .filter(channel -> !ofTheHost.contains(channel))
                    .forEach(channel -> channel.close("the router restarts"));
            await().until(() -> second.channels.size() == ofTheHost.size());

            await().until(() -> {
                roundTrip(dialer, "echo", DialOptions.DEFAULTS);
                return second.channels.size() > ofTheHost.size();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostReturnsToARouterThatWasOffline(boolean wasBound) throws Exception {
        String noAddress = "";
        try (FakeRouter second = new FakeRouter(kit.system(), keys)) {
            controller.routers.put("router-2", wasBound ? second.url() : noAddress);
            ServiceBinding binding = get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
            await().until(() -> binding.routers().size() == (wasBound ? 2 : 1));
            controller.routers.put("router-2", noAddress);
            controller.requests.clear();
            second.isDown = true;
            second.channels.forEach(channel -> channel.close("the router restarts"));
            await().until(() -> controller.requests.stream()
                            .filter("GET /current-identity/edge-routers"::equals)
                            .count()
                    > 1);
            assertThat(binding.routers()).containsExactly("router-1");

            second.isDown = false;
            controller.routers.put("router-2", second.url());

            await().until(() -> binding.routers().size() == 2);
        }
    }

    @Test
    void dialsAnotherRouterWhenTheConnectedOneHasLostItsControllers() throws Exception {
        try (FakeRouter second = new FakeRouter(kit.system(), keys)) {
            get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
            ZitiContext dialer = connect();
            assertThat(roundTrip(dialer, "echo", DialOptions.DEFAULTS)).isEqualTo("x");
            String noAddress = "";
            controller.routers.put("router-1", noAddress);
            controller.routers.put("router-2", second.url());
            get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
            router.refusals.add(StructuredError.of(
                    EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "no controller available, cannot create circuit"));

            assertThat(roundTrip(dialer, "echo", DialOptions.DEFAULTS)).isEqualTo("x");

            assertThat(router.refusals).isEmpty();
            assertThat(second.connects).hasSize(1);
        }
    }

    @Test
    void onlyTheFirstDialWaitsForARouterThatCannotBeReached() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
            ZitiContext dialer =
                    get(ZitiContext.connect(kit.system(), keys.clientFile(controller.uri()), ZitiOptions.DEFAULTS));
            contexts.add(dialer);
            roundTrip(dialer, "echo", DialOptions.DEFAULTS);
            String noAddress = "";
            controller.routers.put("router-1", noAddress);
            controller.routers.put("router-2", "tls://localhost:" + silent.getLocalPort());
            router.refusals.add(StructuredError.of(
                    EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, "no controller available, cannot create circuit"));
            roundTrip(dialer, "echo", DialOptions.DEFAULTS);
            assertThat(router.refusals).isEmpty();

            List<Duration> times = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                long began = System.nanoTime();
                roundTrip(dialer, "echo", DialOptions.DEFAULTS);
                times.add(Duration.ofNanos(System.nanoTime() - began));
            }

            assertThat(times).as("without the wait").anyMatch(time -> time.toMillis() < 1000);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostTriesAllRoutersOfItsList(boolean keepsTrying) throws Exception {
        for (int i = 1; i <= 7; i++) {
            controller.routers.put("router-" + i, "tls://localhost:1");
        }
        String last = List.copyOf(controller.routers.keySet()).get(6);
        controller.routers.put(last, router.url());

        ServiceBinding binding =
                get(host(connect(), "echo", BindOptions.DEFAULTS.withKeepsTrying(keepsTrying), this::echo));

        assertThat(binding.routers()).containsExactly(last);
    }

    @Test
    void aDialThatTheApplicationTakesLateIsRefusedInTime() throws Exception {
        CompletableFuture<IncomingConnection> taken = new CompletableFuture<>();
        Source<IncomingConnection, CompletionStage<ServiceBinding>> dials =
                connect().bind("echo", BindOptions.DEFAULTS.withDecidesItself(true));
        get(dials.initialDelay(Duration.ofSeconds(2))
                .to(Sink.foreach(taken::complete))
                .run(kit.system()));

        assertThatThrownBy(() -> roundTrip(connect(), "echo", DialOptions.DEFAULTS))
                .hasMessageContaining("the application did not respond in time");
        assertThat(taken).isDone();
    }

    @Test
    void aPasswordThatHasChangedIsTriedOnceAndNotUntilTheIdentityIsLocked() throws Exception {
        ZitiContext ziti = get(ZitiContext.connect(
                kit.system(), keys.clientFile(controller.uri()), new Credentials.Password("me", "secret"), FAST));
        contexts.add(ziti);
        controller.password = "another secret";
        controller.requests.clear();
        controller.tokens.clear();

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> get(ziti.services())).hasMessageContaining("login failed");
        }

        assertThat(controller.requests.stream().filter("POST /authenticate"::equals))
                .hasSize(1);
    }

    @Test
    void anApplicationWaitsForAControllerThatStartsLater() throws Exception {
        int port = controller.uri().getPort();
        controller.close();
        CompletionStage<ZitiContext> connected =
                ZitiContext.connectWhenReachable(kit.system(), keys.clientFile(controller.uri()), FAST);
        assertThatThrownBy(() -> get(ZitiContext.connect(kit.system(), keys.clientFile(controller.uri()), FAST)))
                .hasMessageContaining("request to controller")
                .cause()
                .hasFieldOrPropertyWithValue("kind", ZitiException.Kind.NO_CONTROLLER)
                .hasMessageContaining("nothing is listening there");
        assertThat(connected.toCompletableFuture()).isNotDone();

        controller = new FakeController(keys, port);

        contexts.add(get(connected));
        assertThat(controller.tokens).hasSize(1);
    }

    /** A desktop program lets its user cancel the wait for the network. */
    @Test
    void aLogInThatWasCancelledLeavesNoSession() {
        CompletableFuture<String> token = new CompletableFuture<>();
        CompletionStage<ZitiContext> connected = ZitiContext.connectWhenReachable(
                kit.system(), keys.clientFile(controller.uri()), new Credentials.ExternalToken(() -> token), FAST);
        connected.toCompletableFuture().cancel(true);

        token.complete("header.body.signature");

        await().until(() -> controller.requests.contains("DELETE /current-api-session"));
        assertThat(controller.tokens).isEmpty();
    }

    @Test
    void aDialGoesOnWithAnotherControllerWhenItsOwnDies() throws Exception {
        try (FakeController second = new FakeController(keys)) {
            second.routers.putAll(controller.routers);
            second.services.putAll(controller.services);
            controller.others.add(second.uri());
            // A context asks for the controllers again and again, so only the first request is sure to be the dialer's.
            ZitiContext dialer = connect();
            await().until(() -> controller.requests.contains("GET /controllers"));
            get(host(connect(), "echo", BindOptions.DEFAULTS, this::echo));
            get(dialer.services());
            second.tokens.addAll(controller.tokens);
            controller.requests.clear();
            controller.hangs = true;

            CompletableFuture<String> answer = CompletableFuture.supplyAsync(() -> {
                try {
                    return roundTrip(dialer, "echo", DialOptions.DEFAULTS);
                } catch (Exception e) {
                    throw new CompletionException(e);
                }
            });
            await().until(() -> controller.requests.contains("POST /sessions"));
            controller.close();

            assertThat(get(answer)).isEqualTo("x");
            assertThat(second.requests).contains("POST /sessions").doesNotContain("POST /authenticate");
        }
    }

    @Test
    void aWrongNameIsAnsweredWithSimilarNames() {
        controller.services.put("web", true);
        controller.services.put("database", true);

        assertThatThrownBy(() -> get(connect().knownService("wbe")))
                .hasMessageContaining("service 'wbe' does not exist, or no policy lets this identity dial or bind it"
                        + " (similar names: web)");
    }

    @Test
    void aNameIsNotSuggestedInItsOwnPlace() {
        controller.filtersFindNothing = true;

        assertThatThrownBy(() -> get(connect().knownService("echo"))).hasMessageEndingWith("dial or bind it");
    }

    @Test
    void listsAreReadToTheirLastPage() throws Exception {
        for (int i = 2; i <= 23; i++) {
            controller.routers.put("router-" + i, "tls://localhost:1");
        }

        assertThat(get(connect().edgeRouters()))
                .extracting(EdgeRouterDetail::name)
                .doesNotHaveDuplicates()
                .hasSize(23);
    }

    @Test
    void aDialThatTheApplicationRefusesFailsWithItsReason() throws Exception {
        get(host(
                connect(),
                "echo",
                BindOptions.DEFAULTS.withDecidesItself(true),
                connection -> connection.refuse("connection refused by the database")));

        assertThatThrownBy(() -> roundTrip(connect(), "echo", DialOptions.DEFAULTS))
                .hasMessageContaining("connection refused by the database");
    }

    @Test
    void aDialThatTheApplicationAcceptsItselfIsConnected() throws Exception {
        get(host(connect(), "echo", BindOptions.DEFAULTS.withDecidesItself(true), this::echo));

        assertThat(roundTrip(connect(), "echo", DialOptions.DEFAULTS)).isEqualTo("x");
    }

    /** This test's router distinguishes circuits only by their id, as OpenZiti's routers do. */
    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void anApplicationMayDialTheServiceThatItHosts(boolean dialerEndsCircuit, boolean hostEndsCircuit)
            throws Exception {
        router.letsCircuitsEndInSdks = true;
        ZitiContext both = connect();
        get(host(both, "echo", BindOptions.DEFAULTS.withOwnFlowControl(hostEndsCircuit), this::echo));

        assertThat(roundTrip(both, "echo", DialOptions.DEFAULTS.withOwnFlowControl(dialerEndsCircuit)))
                .isEqualTo("x");
    }

    // ---- helpers

    private ZitiContext connect() throws Exception {
        ZitiContext context = get(ZitiContext.connect(kit.system(), keys.clientFile(controller.uri()), FAST));
        contexts.add(context);
        return context;
    }

    private CompletionStage<ServiceBinding> host(
            ZitiContext context, String service, BindOptions options, Consumer<IncomingConnection> handler) {
        return context.bind(service, options).to(Sink.foreach(handler::accept)).run(kit.system());
    }

    private void echo(IncomingConnection connection) {
        connection.handleWith(Flow.create(), kit.system());
    }

    private String roundTrip(ZitiContext dialer, String service, DialOptions options) throws Exception {
        return get(Source.single(ByteString.fromString("x", StandardCharsets.UTF_8))
                        .via(dialer.outgoingConnection(service, options))
                        .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), kit.system()))
                .utf8String();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
