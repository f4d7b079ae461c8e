package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.run.Foreground;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** An engine with its actor system and its identities. A command attaches its front ends to it. */
record RunningTunnel(ActorSystem<Void> system, Engine engine, Logins logins, Optional<IdentityDirectory> directory) {
    /** @throws CommandFailure when one of the files is unusable, or a controller rejects its identity */
    static RunningTunnel start(
            EngineSettings settings, List<Path> files, Optional<Path> directory, CredentialOptions proof) {
        ActorSystem<Void> system = Applications.newSystem();
        Engine engine = Engine.start(system, settings);
        Logins logins = new Logins(system, engine, proof, directory.isPresent() || files.size() > 1);
        try {
            List<CompletionStage<?>> named = new ArrayList<>();
            files.forEach(file -> named.add(logins.add(file)));
            RunningTunnel tunnel = new RunningTunnel(
                    system, engine, logins, directory.map(path -> new IdentityDirectory(path, logins)));
            named.forEach(Foreground::await);
            return tunnel;
        } catch (RuntimeException e) {
            system.terminate();
            throw e;
        }
    }

    /** Blocks until SIGTERM or SIGINT. Returns the exit code. */
    int untilStopped() {
        return Foreground.untilStopped(this::stop);
    }

    CompletionStage<Done> stop() {
        directory.ifPresent(IdentityDirectory::close);
        return logins.close().thenCompose(done -> {
            system.terminate();
            return system.getWhenTerminated();
        });
    }
}
