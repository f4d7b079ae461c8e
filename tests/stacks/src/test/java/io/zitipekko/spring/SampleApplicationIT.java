package io.zitipekko.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** A Spring Boot application whose web server is a service of a real network. */
@Timeout(180)
final class SampleApplicationIT {
    private static MiniOverlay overlay;
    private static Path identity;
    private static ZitiSockets client;
    private static OkHttpClient http;

    @BeforeAll
    static void start() throws IOException {
        overlay = MiniOverlay.start();
        overlay.service("shop");
        overlay.network().enrollIdentity("shop-server", "hosts");
        identity = overlay.network().home().identityFile("shop-server");
        overlay.client("alice");
        client = ZitiSockets.connect(overlay.network().home().identityFile("alice"));
        http = new OkHttpClient.Builder()
                .socketFactory(client.socketFactory())
                .dns(client::lookup)
                .connectTimeout(MiniOverlay.PATIENCE)
                .readTimeout(MiniOverlay.PATIENCE)
                .build();
    }

    @AfterAll
    static void stop() {
        if (client != null) {
            client.close();
        }
        if (overlay != null) {
            overlay.close();
        }
    }

    @Test
    void isReachedOverItsServiceOnlyAndStopsGracefully() throws Exception {
        ConfigurableApplicationContext application = SpringApplication.run(
                SampleApplication.class,
                "--ziti.id=" + identity,
                "--ziti.serviceName=shop",
                "--spring.main.cloud-platform=kubernetes",
                "--ziti.resume-timeout=90s",
                "--server.port=25999",
                "--server.shutdown=graceful",
                "--management.server.port=0",
                "--management.endpoint.health.show-details=always");
        assertThat(application.getEnvironment().getProperty("local.server.port", Integer.class))
                .as("port of the machine")
                .isZero();
        assertThat(TunnelerView.of(application.getBean(ZitiContext.class))
                        .waiting()
                        .timeout())
                .hasSeconds(90);

        assertThat(get("/hello")).isEqualTo("hello, alice");
        try (Response response = http.newCall(
                        request("/hello").header("X-Forwarded-For", "bob").build())
                .execute()) {
            assertThat(response.body().string())
                    .as("a client cannot choose its name")
                    .isEqualTo("hello, alice");
        }
        byte[] content = new byte[2 << 20];
        new Random(1).nextBytes(content);
        try (Response response = http.newCall(
                        request("/echo").post(RequestBody.create(content)).build())
                .execute()) {
            assertThat(response.body().bytes()).isEqualTo(content);
        }
        String management = "http://localhost:" + application.getEnvironment().getProperty("local.management.port");
        JsonNode health = new ObjectMapper()
                .readTree(URI.create(management + "/actuator/health").toURL().openStream());
        assertThat(health.path("status").asText())
                .as("health, for probes without an identity")
                .isEqualTo("UP");
        JsonNode ziti = health.at("/components/ziti");
        assertThat(ziti.path("status").asText()).isEqualTo("UP");
        assertThat(ziti.at("/details/identity").asText()).isEqualTo("shop-server");
        assertThat(ziti.at("/details/service shop")).isNotEmpty();

        SampleApplication sample = application.getBean(SampleApplication.class);
        assertThat(sample.spans.getFinishedSpanItems())
                .as("spans in the application's own OpenTelemetry")
                .anyMatch(span -> span.getName().equals("accept"));
        CompletableFuture<String> slow = CompletableFuture.supplyAsync(() -> get("/slow"));
        sample.asked.await();
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(application::close);
        assertThat(stopped).as("a stop waits for open requests").isNotDone();
        sample.mayAnswer.countDown();

        assertThat(slow.join()).isEqualTo("done");
        stopped.join();
        assertThatThrownBy(() -> client.dial("shop")).isInstanceOf(ConnectException.class);
    }

    @Test
    @Tag("slow")
    void withKeepTryingItStartsWithoutAControllerIsDownAndBindsLater() throws Exception {
        overlay.network().stopController();
        try (ConfigurableApplicationContext application = SpringApplication.run(
                SampleApplication.class,
                "--ziti.id=" + identity,
                "--ziti.service-name=shop",
                "--ziti.keep-trying=true",
                "--management.server.port=0")) {
            Request probe = new Request.Builder()
                    .url("http://localhost:" + application.getEnvironment().getProperty("local.management.port")
                            + "/actuator/health")
                    .build();
            Callable<Integer> health = () -> {
                try (Response response = new OkHttpClient().newCall(probe).execute()) {
                    return response.code();
                }
            };
            assertThat(health.call()).isEqualTo(503);

            overlay.network().startController();

            await().atMost(MiniOverlay.PATIENCE.multipliedBy(2)).until(health, code -> code == 200);
            await().atMost(MiniOverlay.PATIENCE)
                    .ignoreException(UncheckedIOException.class)
                    .until(() -> get("/hello"), "hello, alice"::equals);
        }
    }

    private static Request.Builder request(String path) {
        return new Request.Builder().url("http://shop" + path);
    }

    private static String get(String path) {
        try (Response response = http.newCall(request(path).build()).execute()) {
            return response.body().string();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
