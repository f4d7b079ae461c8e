package io.zitipekko.bench.agent;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.login.LoginKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The application inside an agent: an actor system and, once connected, an identity of the SDK. Created when first
 * used.
 */
final class Application {
    private static final long TIMEOUT_SECONDS = 120;
    private static final int AT_ONCE = 16;

    private @Nullable ActorSystem<Void> system;
    private @Nullable ZitiContext ziti;

    ActorSystem<Void> system() {
        if (system == null) {
            system = ActorSystem.create(
                    Behaviors.empty(),
                    "application",
                    ConfigFactory.load(ConfigFactory.parseResourcesAnySyntax("ziti-application")));
        }
        return system;
    }

    ZitiContext ziti() {
        if (ziti == null) {
            throw new IllegalStateException("not connected");
        }
        return ziti;
    }

    void connect(Path identity) throws Exception {
        ziti = await(login(identity, LoginKind.AUTOMATIC));
    }

    /** As a tunneler does, whose connections outlive their paths. */
    void connectAsTunneler(Path identity) throws Exception {
        ziti = await(Device.login(system(), identity));
    }

    CompletionStage<ZitiContext> login(Path identity, LoginKind kind) throws IOException {
        ZitiOptions options = ZitiOptions.DEFAULTS;
        return ZitiContext.connect(
                system(),
                ZitiIdentityFile.read(identity),
                options.withLogin(options.login().withKind(kind)));
    }

    static <T> T await(CompletionStage<T> work) throws Exception {
        return work.toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Starts {@code count} tasks, {@value #AT_ONCE} at a time, and waits for all. */
    static <T> List<T> awaitAll(int count, IntFunction<CompletionStage<T>> work) throws Exception {
        List<CompletionStage<T>> started = new ArrayList<>();
        List<T> results = new ArrayList<>();
        for (int i = 0; i < count + AT_ONCE; i++) {
            if (i < count) {
                started.add(work.apply(i));
            }
            if (i >= AT_ONCE) {
                results.add(await(started.get(i - AT_ONCE)));
            }
        }
        return results;
    }
}
