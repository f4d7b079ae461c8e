package io.zitipekko.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.zitipekko.micrometer.ZitiMetrics;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.OutputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an application may expect of a network. The one in memory must pass the same tests as a real one, so that it cannot drift. */
@Timeout(120)
abstract class NetworkContract {
    static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final AtomicInteger NAMES = new AtomicInteger();

    /** Only the role {@code billing} may dial it. */
    final String service = "shop" + NAMES.incrementAndGet();

    final String alice = "alice" + NAMES.get();
    ZitiSockets host;
    ZitiSockets client;

    abstract ClassicActorSystemProvider system();

    abstract void addService(String name, String role);

    /** It may host all services. */
    abstract ZitiSockets host();

    abstract ZitiSockets identity(String name, String... roles) throws Exception;

    abstract ZitiSockets device(String person, String group, String role) throws Exception;

    abstract void setRoles(String name, String... roles);

    abstract void revoke(String name);

    @BeforeEach
    void connect() throws Exception {
        addService(service, "billing");
        host = host();
        client = identity(alice, "billing", "eu");
    }

    private static ZitiException.Kind refusal(ThrowingCallable dial) {
        Throwable refused = catchThrowable(dial);
        assertThat(refused).isInstanceOf(ConnectException.class);
        return ((ZitiException) refused.getCause()).kind();
    }

    private static Caller caller(Socket accepted) {
        return Caller.of(accepted.getRemoteSocketAddress()).orElseThrow();
    }

    @Test
    void eachDirectionEndsByItself() throws Exception {
        try (ServerSocket server = host.listen(service);
                Socket dialed = client.dial(service);
                Socket accepted = server.accept()) {
            dialed.getOutputStream().write("question".getBytes(UTF_8));
            dialed.shutdownOutput();
            assertThat(accepted.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("question");

            accepted.getOutputStream().write("answer".getBytes(UTF_8));
            accepted.close();
            assertThat(dialed.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("answer");
        }
    }

    @Test
    void anAbortIsAnErrorForThePeer() throws Exception {
        try (ServerSocket server = host.listen(service);
                Socket dialed = client.dial(service);
                Socket accepted = server.accept()) {
            accepted.setSoLinger(true, 0);
            accepted.close();

            assertThatThrownBy(() -> dialed.getInputStream().read()).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aWriterWaitsForItsReader() throws Exception {
        int size = 64 << 20;
        try (ServerSocket server = host.listen(service);
                Socket dialed = client.dial(service);
                Socket accepted = server.accept();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> written = threads.submit(() -> {
                dialed.getOutputStream().write(new byte[size]);
                dialed.shutdownOutput();
                return null;
            });
            assertThatThrownBy(() -> written.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

            assertThat(accepted.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .isEqualTo(size);
        }
    }

    @Test
    void theHostKnowsItsCallerAndFollowsItsRoles() throws Exception {
        try (ServerSocket server = host.listen(service);
                Socket dialed = client.dial(service);
                Socket accepted = server.accept()) {
            assertThat(caller(accepted))
                    .isEqualTo(new Caller(
                            caller(accepted).identityId(),
                            alice,
                            Set.of("billing", "eu"),
                            Optional.empty(),
                            Set.of(),
                            true));
            assertThat(accepted.getInetAddress().getHostName()).isEqualTo(alice);
            assertThat(Caller.of(dialed.getRemoteSocketAddress())).isEmpty();

            setRoles(alice, "billing");

            await().atMost(TIMEOUT).until(() -> caller(accepted).roles(), Set.of("billing")::equals);
        }
    }

    @Test
    void aDeviceCallsAsItsPerson() throws Exception {
        try (ServerSocket server = host.listen(service);
                Socket _ = device("pia", "staff", "billing").dial(service);
                Socket accepted = server.accept()) {
            assertThat(caller(accepted).person()).contains("pia");
            assertThat(caller(accepted).groups()).containsExactly("staff");
            assertThat(caller(accepted).roles()).containsExactly("billing");
        }
    }

    @Test
    void aRevokedCallerLosesItsConnectionAndCannotComeBack() throws Exception {
        try (ServerSocket server = host.listen(service);
                Socket dialed = client.dial(service);
                Socket accepted = server.accept()) {
            revoke(alice);

            assertThatThrownBy(() -> dialed.getInputStream().read()).isInstanceOf(SocketException.class);
            assertThatThrownBy(() -> accepted.getInputStream().read()).isInstanceOf(SocketException.class);
            assertThatThrownBy(() -> client.dial(service)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void aNewServiceArrivesAsAChange() throws Exception {
        var changes = client.context().serviceChanges(List.of()).runWith(Sink.queue(), system());
        assertThat(Stack.await(changes.pull()).orElseThrow().added())
                .map(ServiceDetail::name)
                .contains(service);

        addService(service + "-new", "billing");

        assertThat(Stack.await(changes.pull()).orElseThrow().added())
                .map(ServiceDetail::name)
                .containsExactly(service + "-new");
        changes.cancel();
    }

    @Test
    void aRefusalSaysWhatIsMissing() throws Exception {
        assertThat(refusal(() -> client.dial("nowhere"))).isEqualTo(ZitiException.Kind.NO_SERVICE);
        assertThat(refusal(() -> client.dial(service))).isEqualTo(ZitiException.Kind.NO_HOST);
        assertThat(refusal(() -> host.dial(service))).isEqualTo(ZitiException.Kind.NO_PERMISSION);
        assertThatThrownBy(() -> client.socketFactory().createSocket("nowhere.ziti", 80))
                .isInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> host.listen("nowhere")).isInstanceOf(BindException.class);
    }

    @Test
    void aHostMayDecideByTheDialsData() throws Exception {
        Stack.await(host.context()
                .bind(service, BindOptions.DEFAULTS.withDecidesItself(true).withInstance("one"))
                .to(Sink.foreach(connection -> {
                    if (connection.appData().isEmpty()) {
                        connection.refuse("no ticket");
                    } else {
                        connection.datagrams().join(Flow.create()).run(system());
                    }
                }))
                .run(system()));
        DialOptions one = DialOptions.DEFAULTS.withInstance("one");
        List<ByteString> datagrams = List.of(ByteString.fromString("a"), ByteString.fromString("bc"));

        assertThatThrownBy(() -> client.dial(service, one))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("no ticket");
        assertThat(Stack.await(Source.from(datagrams)
                        .via(client.context()
                                .outgoingDatagrams(service, one.withAppData(ByteString.fromString("ticket"))))
                        .runWith(Sink.seq(), system())))
                .isEqualTo(datagrams);
    }

    @Test
    void metricsCountDialsConnectionsAndBytesByService() throws Exception {
        MeterRegistry metrics = new SimpleMeterRegistry();
        new ZitiMetrics(client.context()).bindTo(metrics);
        assertThatThrownBy(() -> client.dial(service)).isInstanceOf(ConnectException.class);
        try (ServerSocket server = host.listen(service);
                Socket dialed = client.dial(service);
                Socket accepted = server.accept()) {
            new ZitiMetrics(host.context()).bindTo(metrics);
            dialed.getOutputStream().write(new byte[1000]);
            accepted.getOutputStream().write(accepted.getInputStream().readNBytes(1000), 0, 7);
            dialed.getInputStream().readNBytes(7);

            assertThat(values(metrics))
                    .containsOnly(
                            "ziti.dials failure client 1",
                            "ziti.dials success client 1",
                            "ziti.dials success host 1",
                            "ziti.connections client 1",
                            "ziti.connections host 1",
                            "ziti.traffic sent client 1000",
                            "ziti.traffic received host 1000",
                            "ziti.traffic sent host 7",
                            "ziti.traffic received client 7");
        }
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(values(metrics)).contains("ziti.connections client 0", "ziti.connections host 0"));
    }

    private List<String> values(MeterRegistry metrics) {
        return metrics.getMeters().stream()
                .filter(meter -> service.equals(meter.getId().getTag("service")))
                .map(meter -> meter.getId().getName()
                        + meter.getId().getTags().stream()
                                .filter(tag -> !tag.getKey().equals("service"))
                                .map(tag -> " " + tag.getValue())
                                .collect(Collectors.joining())
                        + " " + (long) meter.measure().iterator().next().getValue())
                .toList();
    }
}
