package io.zitipekko.sdk;

import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * An identity file that a command has read, and does not renew. Its logins still use and update the retired keys beside it.
 */
@Internal
public final class ReadIdentity {
    private final ZitiIdentityFile file;
    private final KnownRetirements retired;

    private ReadIdentity(ZitiIdentityFile file, KnownRetirements retired) {
        this.file = file;
        this.retired = retired;
    }

    /** Blocks. Fails like {@link ZitiIdentityFile#read(Path)}. */
    public static ReadIdentity from(Path path) throws IOException {
        return new ReadIdentity(ZitiIdentityFile.read(path), StoredIdentity.retirements(path));
    }

    public ZitiIdentityFile file() {
        return file;
    }

    /** For requests to its controllers before the login. Presents no certificate. Blocks. */
    public SSLContext controllerTls() {
        return SslContexts.anonymousClientOfControllers(
                file.trust().with(retired), Clock.systemUTC(), file.controllerCheck());
    }

    /** @param credentials empty for the file's certificate */
    public CompletionStage<ZitiContext> connect(
            ClassicActorSystemProvider system, Optional<Credentials> credentials, ZitiOptions options) {
        return new OverlayLogin(system, options)
                .withCredentials(
                        file,
                        credentials.orElseGet(() -> new Credentials.Certificate(OverlayLogin.load(file, options))),
                        retired)
                .thenApply(ZitiContext::new);
    }

    /** Retries as {@link ZitiContext#connectWhenReachable} does. */
    public CompletionStage<ZitiContext> connectWhenReachable(
            ClassicActorSystemProvider system, Optional<Credentials> credentials, ZitiOptions options) {
        return ZitiContext.whenReachable(system, options, () -> connect(system, credentials, options));
    }
}
