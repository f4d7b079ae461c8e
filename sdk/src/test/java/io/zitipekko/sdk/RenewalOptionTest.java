package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewalOptionTest {
    private static final String ASKS_FOR_ITS_CERTIFICATE = "GET /current-identity/authenticators";

    @TempDir
    Path folder;

    private final ActorSystem system = ActorSystem.create(
            "renewals",
            ConfigFactory.parseString("pekko.loggers = [], ziti.certificates.look-every = 20ms")
                    .withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Test
    void withoutRenewalsACopyOfAnIdentityFileLeavesTheCertificateAlone() throws Exception {
        TestKeys keys = new TestKeys();
        try (FakeController renews = new FakeController(keys);
                FakeController copy = new FakeController(keys)) {
            ZitiContext second = connect(keys, copy, ZitiOptions.DEFAULTS.withRenewal(false));
            ZitiContext first = connect(keys, renews, ZitiOptions.DEFAULTS);

            await().atMost(Duration.ofSeconds(60))
                    .until(() -> renews.requests.stream()
                                    .filter(ASKS_FOR_ITS_CERTIFICATE::equals)
                                    .count()
                            > 3);

            assertThat(copy.requests).doesNotContain(ASKS_FOR_ITS_CERTIFICATE);
            first.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
            second.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void anIdentityFileOutlivesItsFirstControllerUnlessItBelongsToSomebodyElse() throws Exception {
        TestKeys keys = new TestKeys();
        try (FakeController second = new FakeController(keys)) {
            Path file = folder.resolve("alice.json");
            Path foreign = folder.resolve("foreign.json");
            try (FakeController first = new FakeController(keys)) {
                first.others.addAll(List.of(first.uri(), second.uri()));
                keys.clientFile(first.uri()).write(file);
                keys.clientFile(first.uri()).write(foreign);
                ZitiContext reader = connect(foreign, ZitiOptions.DEFAULTS.withRenewal(false));
                ZitiContext owner = connect(file, ZitiOptions.DEFAULTS);

                await().atMost(Duration.ofSeconds(60))
                        .until(() -> ZitiIdentityFile.read(file).controllers().size() == 2);

                assertThat(ZitiIdentityFile.read(foreign).controllers()).hasSize(1);
                owner.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
                reader.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
            }

            ZitiContext restarted = connect(file, ZitiOptions.DEFAULTS);

            assertThat(second.requests).contains("POST /authenticate");
            restarted.close().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    private ZitiContext connect(Path file, ZitiOptions options) throws Exception {
        return ZitiContext.connect(system, file, options).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private ZitiContext connect(TestKeys keys, FakeController controller, ZitiOptions options) throws Exception {
        Path file = folder.resolve(controller.uri().getPort() + ".json");
        keys.clientFile(controller.uri()).write(file);
        return connect(file, options);
    }
}
