package io.zitipekko.bench.crowd;

import io.zitipekko.bench.Sizes;
import io.zitipekko.bench.process.Launcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code bench crowd}. */
public final class CrowdOptions {
    /** Each revocation takes one client away. */
    private static final int MIN_CLIENTS = 20;

    @Option(names = "--clients", description = "Clients of 'crowd' (default: 2000).")
    @Nullable
    Integer clients;

    @Option(names = "--routers", description = "Routers of 'crowd' (default: 50).")
    @Nullable
    Integer routers;

    @Option(
            names = "--patience",
            description = "Seconds that 'crowd' waits for all clients to be online (default: 240).")
    @Nullable
    Integer patience;

    @Option(
            names = "--server-of",
            paramLabel = "LAUNCHER",
            description = "In 'crowd', run the servers with the ziti-pekko of another build.")
    @Nullable
    Path serverOf;

    @Option(
            names = "--clients-of",
            paramLabel = "LAUNCHER",
            description =
                    "In 'crowd', run clients and routers with the ziti-pekko of another clone, whose bench is built.")
    @Nullable
    Path clientsOf;

    int clients(Sizes sizes) {
        int wanted = clients != null ? clients : sizes.quick() ? MIN_CLIENTS : 2_000;
        if (wanted < MIN_CLIENTS) {
            throw new IllegalArgumentException("--clients " + wanted + " (expected: at least " + MIN_CLIENTS + ")");
        }
        return wanted;
    }

    int routers(Sizes sizes) {
        int wanted = routers != null ? routers : sizes.quick() ? 2 : 50;
        if (wanted < 1 || wanted > Routers.MAX_COUNT) {
            throw new IllegalArgumentException("--routers " + wanted + " (expected: 1 to " + Routers.MAX_COUNT + ")");
        }
        return wanted;
    }

    Duration patience() {
        return Duration.ofSeconds(patience != null ? patience : 240);
    }

    Launcher ofServers(Launcher own) {
        return of(serverOf, own);
    }

    Launcher ofClients(Launcher own) {
        return of(clientsOf, own);
    }

    private static Launcher of(@Nullable Path script, Launcher own) {
        return script == null
                ? own
                : new Launcher(script, own.logs(), own.javaOptions(), own.wrappers(), own.environment());
    }

    /** The given options, for another process of the bench. */
    public List<String> words() {
        List<String> words = new ArrayList<>();
        add(words, "--clients", clients);
        add(words, "--routers", routers);
        add(words, "--patience", patience);
        add(words, "--server-of", serverOf);
        add(words, "--clients-of", clientsOf);
        return words;
    }

    private static void add(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(option + "=" + value);
        }
    }
}
