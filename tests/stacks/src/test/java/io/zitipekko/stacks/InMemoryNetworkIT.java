package io.zitipekko.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.zitipekko.junit.TestNetwork;
import io.zitipekko.micrometer.ZitiMetrics;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class InMemoryNetworkIT extends NetworkContract {
    private static final ActorSystem SYSTEM = ActorSystem.create("application");

    @RegisterExtension
    final TestNetwork network = new TestNetwork();

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Override
    ClassicActorSystemProvider system() {
        return SYSTEM;
    }

    @Override
    void addService(String name, String role) {
        network.service(name, "#" + role);
    }

    @Override
    ZitiSockets host() {
        return identity("host");
    }

    @Override
    ZitiSockets identity(String name, String... roles) {
        return network.identity(name, roles).sockets();
    }

    @Override
    ZitiSockets device(String person, String group, String role) {
        return network.identity("laptop", role).ofPerson(person, group).sockets();
    }

    @Override
    void setRoles(String name, String... roles) {
        network.identity(name, roles);
    }

    @Override
    void revoke(String name) {
        network.identity(name, "billing").revoke();
    }

    @Test
    void aRoleThatIsWrittenAsInAPolicyIsRefused() {
        assertThatThrownBy(() -> network.identity("alice", "#billing")).hasMessageContaining("expected: 'billing'");
    }

    @Test
    void theHostsOfAServiceTakeTurnsWhateverElseIsDialed() throws Exception {
        addService("other", "billing");
        try (ServerSocket one = host.listen(service);
                ServerSocket two = identity("second-host").listen(service);
                ServerSocket _ = host.listen("other")) {
            for (String dialed : List.of(service, "other", service, "other")) {
                client.dial(dialed).close();
            }

            for (ServerSocket each : List.of(one, two)) {
                each.setSoTimeout(30_000);
                assertThatCode(() -> each.accept().close()).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aDialThatItsHostNeverTakesEndsWithTheHostsStream() throws Exception {
        var hosting = host.context()
                .bind(service)
                .viaMat(KillSwitches.single(), Keep.both())
                .to(Sink.never())
                .run(SYSTEM);
        Stack.await(hosting.first());
        List<Socket> dials = new ArrayList<>();
        // More than the stages before the sink can hold.
        while (dials.size() < 32) {
            dials.add(client.dial(service));
        }

        hosting.second().shutdown();

        dials.getLast().setSoTimeout(30_000);
        assertThatThrownBy(() -> dials.getLast().getInputStream().read()).hasMessageContaining("stopped listening");
    }

    @Test
    void namesThatUsersTypeDoNotGrowTheMetricsWithoutEnd() {
        MeterRegistry metrics = new SimpleMeterRegistry();
        new ZitiMetrics(client.context()).bindTo(metrics);

        for (int i = 0; i < 300; i++) {
            String typed = "typed" + i;
            assertThatThrownBy(() -> client.dial(typed)).isInstanceOf(ConnectException.class);
        }

        assertThat(metrics.get("ziti.connections").gauges()).hasSize(201);
        assertThat(metrics.get("ziti.dials")
                        .tags("service", "(other)", "result", "failure")
                        .functionCounter()
                        .count())
                .isEqualTo(100);
    }

    @Test
    void aThousandOpenRequestsNeedFewerThanFiftyPlatformThreads() throws Exception {
        int calls = 1000;
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        int before = threads.getThreadCount();
        threads.resetPeakThreadCount();
        try (ServerSocket server = host.listen(service);
                HttpClient http = client.httpClient()) {
            List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
            List<Socket> accepted = new ArrayList<>();
            for (int i = 0; i < calls; i++) {
                answers.add(
                        http.sendAsync(SpringStacks.post(service, "").build(), HttpResponse.BodyHandlers.ofString()));
                accepted.add(server.accept());
            }
            for (Socket socket : accepted) {
                socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok".getBytes(UTF_8));
            }

            assertThat(answers)
                    .allSatisfy(answer -> assertThat(Stack.await(answer).body()).isEqualTo("ok"));
        }
        assertThat(threads.getPeakThreadCount() - before).isLessThan(25);
    }
}
