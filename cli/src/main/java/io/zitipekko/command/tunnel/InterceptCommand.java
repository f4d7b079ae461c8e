package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.intercept.Interception;
import io.zitipekko.actors.tunneler.intercept.InterceptionSettings;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException;
import io.zitipekko.actors.tunneler.tproxy.Preflight;
import io.zitipekko.command.run.PortUserOption;
import io.zitipekko.command.run.ServiceManager;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tunnel run}, which OpenZiti also calls {@code tunnel tproxy}. */
@Command(
        name = "run",
        aliases = "tproxy",
        description = "Let all programs of this machine reach services by name and address, and host like 'tunnel"
                + " host'. Needs Linux, nftables and CAP_NET_ADMIN.")
final class InterceptCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(InterceptCommand.class);

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Identity file, as with -i.")
    @Nullable
    Path file;

    @Option(names = "--diverter", hidden = true)
    String diverter = "";

    @Mixin
    TunnelOptions options = new TunnelOptions();

    @Mixin
    InterceptOptions intercept = new InterceptOptions();

    @Mixin
    PortUserOption portUser = new PortUserOption();

    @Override
    public Integer call() {
        options.portUsers = portUser.users();
        InterceptionSettings settings = intercept.settings();
        options.files =
                Stream.concat(Stream.ofNullable(file), options.files.stream()).toList();
        return run(options, settings, InterceptCommand::announce);
    }

    /** Blocks until the process is stopped, and returns the exit code. Calls {@code ready} once the services work. */
    static int run(TunnelOptions options, InterceptionSettings settings, Consumer<Engine> ready) {
        try {
            Preflight.check();
        } catch (IOException e) {
            throw failure(e);
        }
        CompletableFuture<Interception> started = new CompletableFuture<>();
        RunningTunnel tunnel = options.start(options.engine(settings), (system, engine) -> {
            try {
                started.complete(Interception.start(system, engine, settings));
            } catch (IOException e) {
                throw failure(e);
            }
            return started.join()::close;
        });
        Interception interception = started.join();
        tunnel.status().show(interception);
        LocalService.start(tunnel, options.home, Optional.empty());
        CompletableFuture<Void> failed = new CompletableFuture<>();
        var _ = interception.ended().thenRun(() -> failed.complete(null));
        var _ = tunnel.served().thenCompose(_ -> interception.ready()).whenComplete((_, failure) -> {
            if (failure == null) {
                ready.accept(tunnel.engine());
                ServiceManager.ready();
            } else {
                LOG.error("the services cannot be intercepted: {}", Explanation.of(failure));
                failed.complete(null);
            }
        });
        return Foreground.untilStopped(tunnel::stop, failed);
    }

    private static void announce(Engine engine) {
        long services = engine.status().identities().stream()
                .flatMap(identity -> identity.dialed().stream())
                .filter(service -> !service.addresses().isEmpty())
                .count();
        LOG.info("ready: intercepting {} {}", services, services == 1 ? "service" : "services");
    }

    private static CommandFailure failure(IOException reason) {
        String program = ProgramName.typed();
        String socks = ". Without root, use '" + program + " tunnel socks'";
        String instead = !(reason instanceof InterceptionUnavailableException unavailable)
                ? ""
                : switch (unavailable.missing()) {
                    case EXCLUSIVE_USE -> "";
                    case CAPABILITY -> socks + ", or '" + program + " exec' for one command";
                    // The sandbox needs these too.
                    default -> ". Or use '" + program + " tunnel socks', which works on any system";
                };
        return new CommandFailure(Cause.text(reason) + instead, reason);
    }
}
