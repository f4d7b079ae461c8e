package io.zitipekko.actors.tunneler.sandbox;

import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.actors.tunneler.tproxy.TinyTunneler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Runs a command in a sandbox whose traffic {@link TinyTunneler} serves: {@code [HIDDEN-PATH...] -- COMMAND...}. */
public final class TinyExec {
    private TinyExec() {}

    public static void main(String[] args) throws IOException {
        SignalRelay signals = new SignalRelay();
        TinyTunneler tunneler = new TinyTunneler();
        List<String> arguments = List.of(args);
        int separator = arguments.indexOf("--");
        Job job = new Job(
                arguments.subList(separator + 1, args.length),
                arguments.subList(0, separator).stream().map(Path::of).toList(),
                Set.of("SECRET"));
        try (Sandbox sandbox = Sandbox.prepare(tunneler.system, job, tunneler.sinks())) {
            signals.forwardTo(sandbox::signal);
            Runtime.getRuntime().halt(sandbox.run().toCompletableFuture().join().repeat());
        } catch (InterceptionUnavailableException e) {
            System.out.println(e.missing() + ": " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            System.out.println("failed: " + e);
        }
        Runtime.getRuntime().halt(1);
    }
}
