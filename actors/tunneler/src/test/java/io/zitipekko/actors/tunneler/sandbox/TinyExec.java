package io.zitipekko.actors.tunneler.sandbox;

import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.actors.tunneler.tproxy.TinyTunneler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs a bash script in a sandbox whose traffic {@link TinyTunneler} serves. Further arguments are paths to hide. */
public final class TinyExec {
    private TinyExec() {}

    public static void main(String[] args) throws IOException {
        TinyTunneler tunneler = new TinyTunneler();
        Job job = new Job(
                List.of("bash", "-c", args[0]),
                Stream.of(args).skip(1).map(Path::of).toList(),
                Set.of("SECRET"));
        long start = System.nanoTime();
        try (Sandbox sandbox = Sandbox.prepare(tunneler.system, job, tunneler.sinks())) {
            System.out.println("prepared in " + (System.nanoTime() - start) / 1_000_000 + " ms");
            CompletableFuture<Integer> exit = new CompletableFuture<>();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                sandbox.signal(15);
                Runtime.getRuntime().halt(exit.join());
            }));
            exit.complete(sandbox.run().toCompletableFuture().join());
            Runtime.getRuntime().halt(exit.join());
        } catch (InterceptionUnavailableException e) {
            System.out.println(e.missing() + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            System.out.println("failed: " + e);
        }
        Runtime.getRuntime().halt(1);
    }
}
