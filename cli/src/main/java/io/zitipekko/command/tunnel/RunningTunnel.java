package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.run.ServiceManager;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.tunneler.service.NetworkMemory;
import io.zitipekko.tunneler.service.StatusSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** An engine with its actor system and its identities. A command attaches its front ends to it. */
record RunningTunnel(
        ActorSystem<Void> system,
        Engine engine,
        Logins logins,
        NetworkMemory networks,
        Optional<IdentityDirectory> directory,
        Supplier<CompletionStage<?>> closeFrontEnd,
        StatusSocket status) {
    /** The controllers of one identity in a directory must not hold up the others for longer. */
    private static final Duration DIRECTORY_WAIT = Duration.ofSeconds(10);

    /** What brings the engine its clients. */
    interface FrontEnd {
        /** Returns what closes it. That is called after the logouts. */
        Supplier<CompletionStage<?>> start(ActorSystem<?> system, Engine engine);
    }

    /** @throws CommandFailure when one of the files is unusable, or a controller rejects its identity */
    static RunningTunnel start(
            EngineSettings settings,
            List<Path> files,
            Optional<Path> directory,
            Optional<Path> home,
            CredentialOptions proof,
            UnaryOperator<ZitiOptions> adjust,
            FrontEnd frontEnd) {
        ActorSystem<Void> system = Applications.newSystem();
        Engine engine = Engine.start(system, settings);
        Logins logins = new Logins(system, engine, proof, adjust, directory.isPresent() || files.size() > 1, home);
        Supplier<CompletionStage<?>> close = () -> CompletableFuture.completedStage(Done.done());
        try {
            close = frontEnd.start(system, engine);
            TunnelReadiness.startIfWanted(system, engine);
            StatusSocket status = StatusSocket.open(system, engine, logins::paths);
            NetworkMemory networks = new NetworkMemory(engine.networks(), files, directory, home.isPresent());
            networks.restore();
            Optional<IdentityDirectory> watched =
                    directory.map(path -> new IdentityDirectory(path, logins, networks, Timers.of(system)));
            if (watched.isEmpty()) {
                networks.follow(List.of());
            }
            List<CompletionStage<?>> named = new ArrayList<>();
            files.forEach(file -> named.add(logins.add(file)));
            RunningTunnel tunnel = new RunningTunnel(system, engine, logins, networks, watched, close, status);
            named.forEach(Foreground::await);
            return tunnel;
        } catch (RuntimeException e) {
            Foreground.hasStopped(close.get());
            system.terminate();
            throw e;
        }
    }

    /** Completes when the engine has the services of each identity that has not failed. */
    CompletionStage<Done> served() {
        CompletableFuture<Done> served = new CompletableFuture<>();
        Runnable unsubscribe = engine.dials().subscribe(table -> {
            if (logins.areAllIn(table)) {
                served.complete(Done.done());
            }
        });
        if (directory.isPresent()) {
            served.completeOnTimeout(Done.done(), DIRECTORY_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        }
        return served.whenComplete((_, _) -> unsubscribe.run());
    }

    /** Tells systemd that it is ready, and blocks until SIGTERM or SIGINT. Returns the exit code. */
    int untilStopped() {
        ServiceManager.ready();
        return Foreground.untilStopped(this::stop);
    }

    CompletionStage<Done> stop() {
        directory.ifPresent(IdentityDirectory::close);
        networks.flush();
        return logins.close().thenCompose(_ -> closeFrontEnd.get()).thenCompose(_ -> {
            system.terminate();
            return system.getWhenTerminated();
        });
    }
}
