package io.zitipekko.command.credentials;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.http.Failover;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Calls controllers with an identity's certificate alone, so it works without a login. It trusts only what the identity
 * trusts. Blocks.
 *
 * @param key the identity's
 */
public record DeviceCalls(List<URI> controllers, SSLContext tls, PublicKey key) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ANSWER_SIZE = 256 << 10;

    /**
     * Empty if the identity has no certificate.
     *
     * @throws IOException if the file is unusable
     */
    public static Optional<DeviceCalls> of(Path file) throws IOException {
        try {
            ZitiIdentityFile identity = ZitiIdentityFile.read(file);
            Optional<IdentityConfig> config = identity.identityConfig();
            if (config.isEmpty()) {
                return Optional.empty();
            }
            KnownRetirements retired = new KnownRetirements();
            retired.keepIn(retirementsOf(file), Runnable::run);
            Identity device = Identity.load(config.get())
                    .withRetirements(retired)
                    .dialingControllers(ControllerCheck.of(Objects.requireNonNullElse(identity.ca(), "")));
            return Optional.of(new DeviceCalls(
                    identity.controllers().stream()
                            .map(ZitiIdentityFile::clientApi)
                            .toList(),
                    SslContexts.client(device),
                    device.clientChain().getFirst().getPublicKey()));
        } catch (RuntimeException e) {
            throw new IOException(Explanation.of(e), e);
        }
    }

    /** Where the SDK keeps the retired keys for an identity file. */
    public static Path retirementsOf(Path file) {
        return Path.of(file + ".retired");
    }

    /** The first result of the controllers. */
    public <T> T atAny(Failover.Call<URI, T, IOException> call) throws IOException {
        return new Failover<>(controllers).atAny(call, IOException.class::isInstance);
    }

    public HttpAnswer send(String method, URI controller, String path) throws IOException {
        return send(method, controller, path, List.of());
    }

    HttpAnswer send(String method, URI controller, String path, List<Map.Entry<String, String>> headers)
            throws IOException {
        try {
            return new HttpsCalls(tls, TIMEOUT, MAX_ANSWER_SIZE)
                    .sendAndWait(method, URI.create(controller + path), headers, method.equals("POST") ? "" : null);
        } catch (IOException e) {
            throw new IOException(
                    "cannot reach the controller at " + controller.getAuthority() + ": " + Explanation.of(e), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
