package io.zitipekko.sdk.socket;

import io.zitipekko.sdk.ApplicationLogins;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.transport.text.GoDuration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One log-in for all users of an identity file. A log-in that has failed or ended is repeated at the next use.
 * Thread-safe.
 */
final class SharedLogin {
    /** Longest time for which {@link #close} waits for a log-in under way. */
    private static final int CLOSE_SECONDS = 10;

    private final Path identityFile;
    /** Guarded by this. */
    private @Nullable CompletableFuture<ZitiSockets> login;

    SharedLogin(Path identityFile) {
        this.identityFile = identityFile;
    }

    /** Dials for a socket. It logs in only if the application has no login with this file. */
    CompletionStage<?> dialed(InetSocketAddress address, BlockingEnd end, int timeoutMillis) {
        return ApplicationLogins.of(identityFile)
                .map(CompletableFuture::completedFuture)
                .orElseGet(this::loggedIn)
                .thenCompose(sockets -> sockets.dialedByAddress(address, end, timeoutMillis));
    }

    private synchronized CompletableFuture<ZitiSockets> loggedIn() {
        if (login == null
                || login.isCompletedExceptionally()
                || (login.isDone() && login.join().hasEnded())) {
            login = CompletableFuture.supplyAsync(this::logIn, Handlers.THREADS);
        }
        return login;
    }

    private ZitiSockets logIn() {
        try {
            return ZitiSockets.connect(identityFile, options());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** The options that the program's system properties ask for. */
    static ZitiOptions options() {
        return ZitiOptions.DEFAULTS
                .withRenewal(isOn("ziti.renew"))
                .withDirectPaths(isOn("ziti.direct-paths"))
                .withResumeTimeout(Optional.ofNullable(System.getProperty("ziti.resume-timeout"))
                        .map(GoDuration::parse)
                        .orElse(ZitiOptions.DEFAULTS.resumeTimeout()));
    }

    private static boolean isOn(String property) {
        String value = System.getProperty(property, "true");
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(property + " is '" + value + "' (expected: true or false)");
        }
        return value.equals("true");
    }

    /** Logs out. The next use logs in again. */
    void close() {
        CompletableFuture<ZitiSockets> last;
        synchronized (this) {
            last = login;
            login = null;
        }
        if (last != null) {
            last.thenAccept(ZitiSockets::close)
                    .exceptionally(_ -> null)
                    .completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }
}
