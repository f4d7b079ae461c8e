package io.zitipekko.command.application;

import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.sdk.ReadIdentity;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.provider.NativeCryptography;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.tls.engine.EngineSignatures;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** Common part of {@code proxy}, {@code host} and {@code tunnel}: a logged-in identity with its actor system. */
public record Applications(ActorSystem<Void> system, ZitiContext ziti) {
    /** A controller that is down must not delay the exit. */
    private static final Duration LOGOUT_TIMEOUT = Duration.ofSeconds(3);

    /** @param proof login options, in addition to the identity's certificate or in place of it */
    static Applications connect(Path identity, CredentialOptions proof, UnaryOperator<ZitiOptions> adjust) {
        return connect(login(identity, proof, adjust));
    }

    /** Logs in for one task, and out after it. Fails at once without a controller, and leaves the file as it is. */
    public static <T> T once(Path identity, CredentialOptions proof, Function<ZitiContext, T> task) {
        Applications app = connect(loginOnce(identity, proof, UnaryOperator.identity()));
        try {
            return task.apply(app.ziti());
        } finally {
            Foreground.await(
                    app.ziti().close().whenComplete((_, _) -> app.system().terminate()));
        }
    }

    private static Applications connect(Function<ActorSystem<?>, CompletionStage<ZitiContext>> login) {
        ActorSystem<Void> system = newSystem();
        try {
            return new Applications(system, Foreground.await(login.apply(system)));
        } catch (CommandFailure e) {
            system.terminate();
            throw e;
        }
    }

    public static ActorSystem<Void> newSystem() {
        prepareCryptography();
        return TracedSystem.ofApplication("application", LocalSystem.config("ziti-application"));
    }

    /** With the native TLS engine, Amazon's provider would only verify a few certificates, for 5 MiB of memory. */
    private static void prepareCryptography() {
        if (NativeTls.isAvailable()) {
            NativeCryptography.allow();
            EngineSignatures.install();
        } else {
            NativeCryptography.install();
        }
    }

    /** Ends the hosting, and logs out if that is quick. */
    public static CompletableFuture<Done> logOut(ZitiContext ziti) {
        return ziti.close()
                .thenApply(done -> done)
                .toCompletableFuture()
                .completeOnTimeout(Done.done(), LOGOUT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    CompletionStage<Done> stop() {
        return logOut(ziti).thenCompose(_ -> {
            system.terminate();
            return system.getWhenTerminated();
        });
    }

    /**
     * Reads an identity file, and asks for a password if one is needed.
     *
     * @return logs in, and waits for a controller without a time limit
     * @throws CommandFailure when the file is unusable
     */
    public static Function<ActorSystem<?>, CompletionStage<ZitiContext>> login(
            Path identity, CredentialOptions proof, UnaryOperator<ZitiOptions> adjust) {
        return login(identity, proof, adjust, true);
    }

    /** As {@link #login}, but it fails at once without a controller, and leaves the file as it is. */
    public static Function<ActorSystem<?>, CompletionStage<ZitiContext>> loginOnce(
            Path identity, CredentialOptions proof, UnaryOperator<ZitiOptions> adjust) {
        return login(identity, proof, adjust, false);
    }

    private static Function<ActorSystem<?>, CompletionStage<ZitiContext>> login(
            Path identity, CredentialOptions proof, UnaryOperator<ZitiOptions> adjust, boolean lasting) {
        ReadIdentity read;
        try {
            read = ReadIdentity.from(identity);
        } catch (IOException e) {
            throw new CommandFailure(
                    "-i " + identity + " cannot be read: " + Explanation.of(e) + " (create it with '"
                            + ProgramName.typed() + " enroll TOKEN.jwt')",
                    e);
        }
        ZitiIdentityFile file = read.file();
        boolean hasCertificate = file.identityConfig().isPresent();
        String url =
                ControllerUrl.base(file.controllers().getFirst().toString()).toString();
        SSLContext tls = read.controllerTls();
        Optional<Credentials> credentials = proof.credentials(hasCertificate, url, tls);
        if (credentials.isEmpty() && !hasCertificate) {
            throw new CommandFailure(
                    "-i " + identity + " has no certificate: log in with -u USER, -e TOKEN.jwt, --browser or --device");
        }
        ZitiOptions options = adjust.apply(
                ZitiOptions.DEFAULTS.withLogin(proof.login(url, tls)).withRenewal(!proof.borrowed));
        if (!lasting) {
            return system -> CompletableFuture.completedStage(credentials)
                    .thenCompose(given -> read.connect(system, given, options));
        }
        if (credentials.isEmpty()) {
            return system -> ZitiContext.connectWhenReachable(system, identity, options);
        }
        return system -> {
            // The caller cancels this very stage to end the attempts.
            CompletionStage<ZitiContext> login = read.connectWhenReachable(system, credentials, options);
            if (options.renewal()) {
                var _ = login.thenAcceptAsync(
                        ziti -> TunnelerView.of(ziti).recordControllerIds(file, identity), Background.THREADS);
            }
            return login;
        };
    }
}
