package io.zitipekko.command.application;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;

/** Common part of {@code proxy} and {@code host}: a logged-in identity with its own actor system. */
public record Applications(ActorSystem<Void> system, ZitiContext ziti) {
    static Applications connect(Path identity) {
        return connect(identity, new CredentialOptions());
    }

    /** @param proof log-in options, in addition to the identity's certificate or in place of it */
    static Applications connect(Path identity, CredentialOptions proof) {
        return connect(identity, proof, true);
    }

    /** Logs in for one task, and out after it. Fails at once without a controller, and leaves the file as it is. */
    public static <T> T once(Path identity, CredentialOptions proof, Function<ZitiContext, T> task) {
        Applications app = connect(identity, proof, false);
        try {
            return task.apply(app.ziti());
        } finally {
            Foreground.await(app.ziti().close().whenComplete((done, failure) -> app.system()
                    .terminate()));
        }
    }

    private static Applications connect(Path identity, CredentialOptions proof, boolean lasting) {
        ZitiIdentityFile file;
        try {
            file = ZitiIdentityFile.read(identity);
        } catch (IOException e) {
            throw new CommandFailure(
                    "-i " + identity + " cannot be read: " + Explanation.of(e) + " (create it with '"
                            + ProgramName.typed() + " enroll TOKEN.jwt')",
                    e);
        }
        boolean hasCertificate = file.identityConfig().isPresent();
        String url = ControllerUrl.base(file.controllers().get(0).toString()).toString();
        SSLContext tls = SslContexts.anonymousClient(file.trust());
        Optional<Credentials> credentials = proof.credentials(hasCertificate, url, tls);
        if (credentials.isEmpty() && !hasCertificate) {
            throw new CommandFailure(
                    "-i " + identity + " has no certificate: log in with -u USER, -e TOKEN.jwt, --browser or --device");
        }
        ZitiOptions options = ZitiOptions.DEFAULTS.withLogin(proof.login(url, tls));
        ActorSystem<Void> system = TracedSystem.ofApplication("application", LocalSystem.config("ziti-application"));
        try {
            if (!lasting) {
                return new Applications(
                        system,
                        Foreground.await(CompletableFuture.completedStage(credentials)
                                .thenCompose(given -> given.isPresent()
                                        ? ZitiContext.connect(system, file, given.get(), options)
                                        : ZitiContext.connect(system, file, options))));
            }
            return new Applications(
                    system,
                    Foreground.await(
                            credentials.isPresent()
                                    ? ZitiContext.connectWhenReachable(system, file, credentials.get(), options)
                                    : ZitiContext.connectWhenReachable(system, identity, options)));
        } catch (CommandFailure e) {
            system.terminate();
            throw e;
        }
    }
}
