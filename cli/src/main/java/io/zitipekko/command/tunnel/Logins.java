package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.node.tunnel.SdkOverlay;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.login.LoginOptions;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.tunneler.diagnosis.PathText;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs in the identities of files, and gives them to the engine. Each waits for its own controllers. Thread-safe. */
final class Logins {
    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);
    private static final Duration RETRY = Duration.ofMinutes(1);
    /** There is one terminal. */
    private static final Object PROMPT = new Object();

    private final ActorSystem<?> system;
    private final Engine engine;
    private final CredentialOptions proof;
    private final UnaryOperator<ZitiOptions> adjust;
    private final boolean several;
    private final Optional<Path> home;
    private final Map<String, CompletableFuture<ZitiContext>> logins = new ConcurrentHashMap<>();

    /**
     * @param several whether a prompt must say which identity asks
     * @param home the state directory, if this is {@code up}
     */
    Logins(
            ActorSystem<?> system,
            Engine engine,
            CredentialOptions proof,
            UnaryOperator<ZitiOptions> adjust,
            boolean several,
            Optional<Path> home) {
        this.home = home;
        this.adjust = adjust;
        this.system = system;
        this.engine = engine;
        this.proof = proof;
        this.several = several;
    }

    /** Completes after the login. Fails when the file is unusable or a controller rejects it; the status then says so. */
    CompletionStage<?> add(Path file) {
        String key = key(file);
        CompletableFuture<ZitiContext> login;
        synchronized (this) {
            CompletableFuture<ZitiContext> known = logins.get(key);
            if (known != null && !known.isCompletedExceptionally()) {
                return known;
            }
            engine.add(key, Overlay.unavailable("not logged in yet (the log has the reason)"));
            login = begin(file);
            logins.put(key, login);
        }
        return login.whenComplete((ziti, failure) -> answered(key, login, ziti, failure));
    }

    private CompletableFuture<ZitiContext> begin(Path file) {
        try {
            return Applications.login(
                            file, proof, options -> adjust.apply(options.withLogin(asking(file, options.login()))))
                    .apply(system)
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private LoginOptions asking(Path file, LoginOptions options) {
        return options.withCodes(request -> CompletableFuture.supplyAsync(
                () -> {
                    if (hasNoInput()) {
                        // The prompt may show a new TOTP secret, which must not reach a service's log.
                        throw new CommandFailure(
                                "this identity needs MFA, and a service cannot ask for the code: run the"
                                        + " command in a terminal, or use an identity without MFA");
                    }
                    synchronized (PROMPT) {
                        if (several) {
                            Invocation.err()
                                    .println("login of " + PlainText.of(file.toString()) + NetworksFile.in(file));
                        }
                        return options.codes()
                                .code(request)
                                .toCompletableFuture()
                                .join();
                    }
                },
                Background.THREADS));
    }

    /** As under systemd, and in a container without a terminal. */
    private static boolean hasNoInput() {
        try {
            return Files.isSameFile(Path.of("/dev/stdin"), Path.of("/dev/null"));
        } catch (IOException noSuchDevices) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // The file may have been removed and added again meanwhile.
    private synchronized void answered(
            String key, CompletableFuture<ZitiContext> login, @Nullable ZitiContext ziti, @Nullable Throwable failure) {
        if (login != logins.get(key)) {
            return;
        }
        if (ziti != null) {
            LOG.info("logged in with {}", key);
            TunnelerView.of(ziti)
                    .onLimitQuestion(question -> question instanceof LimitQuestion.Paths paths
                            ? CompletableFuture.completedStage(PathText.toService(ziti, paths.serviceName())
                                    .map(PathText::withBytes)
                                    .orElse(""))
                            : engine.blocked(key, question));
            engine.add(key, SdkOverlay.following(system, ziti));
        } else if (failure != null) {
            engine.add(key, Overlay.unavailable(explained(failure, Path.of(key))));
            if (isUnexplained(failure)) {
                Timers.of(system).once(RETRY, () -> retry(key, login));
            }
        }
    }

    /**
     * Whether a server has refused the certificate of {@code up} without a reason, as it does behind a proxy that ends TLS with the server's own
     * key. Only a login shows when that is over. A password is not tried again, because that could lock its user out.
     */
    private boolean isUnexplained(Throwable failure) {
        return home.isPresent()
                && proof.user.isEmpty()
                && !proof.hasToken()
                && ApiAnswers.loginRefusal(failure).isEmpty()
                && Cause.of(failure).getCause() instanceof ApiException;
    }

    @SuppressWarnings("ReferenceEquality") // The file may have been removed or replaced meanwhile.
    private synchronized void retry(String key, CompletableFuture<ZitiContext> failed) {
        if (failed == logins.get(key)) {
            var _ = add(Path.of(key));
        }
    }

    /** Why a login has failed. The user of {@code up} also learns the way out. */
    String explained(Throwable failure, Path file) {
        return home.flatMap(folder -> ApiAnswers.loginRefusal(failure)
                        .map(refusal -> LoginState.advise(refusal, LoginReminder.command(folder), file)))
                .orElseGet(() -> NetworkText.of(Explanation.of(failure)));
    }

    /** Whether {@code up} goes on asking, and logs in once the reason is gone. */
    boolean willRetry(Throwable failure) {
        return isUnexplained(failure)
                || (home.isPresent() && ApiAnswers.loginRefusal(failure).isPresent());
    }

    /** Logs in again, if a controller has refused the first login of this file and told why. */
    void retryRefused(Path file) {
        CompletableFuture<ZitiContext> login = logins.get(key(file));
        if (login != null
                && login.isCompletedExceptionally()
                && login.handle((_, failure) -> ApiAnswers.loginRefusal(failure).isPresent())
                        .join()) {
            var _ = add(file);
        }
    }

    /** Whether the table has the services of each identity that has not failed. Never waits for a login. */
    boolean areAllIn(DialTable table) {
        Set<String> served = table.identities().stream()
                .filter(identity -> identity.catalog().problem().isEmpty())
                .map(ServedIdentity::key)
                .collect(Collectors.toSet());
        return logins.entrySet().stream()
                .allMatch(login -> login.getValue().isCompletedExceptionally() || served.contains(login.getKey()));
    }

    /** Empty unless the identity with this key has logged in. */
    Optional<ZitiContext> context(String key) {
        return Optional.ofNullable(logins.get(key))
                .filter(login -> login.isDone() && !login.isCompletedExceptionally())
                .map(CompletableFuture::join);
    }

    /** How the connections of all identities travel. */
    List<TunnelerStatus.Paths> paths() {
        return logins.keySet().stream()
                .sorted()
                .flatMap(key -> context(key).stream()
                        .flatMap(ziti -> TunnelerView.of(ziti).directPaths().reports().stream())
                        .filter(report -> report.open() + report.directBytes() + report.routedBytes() > 0)
                        .map(report -> PathText.row(
                                report,
                                engine.dials().table().owners().toName(key).orElse(""))))
                .toList();
    }

    /** Closes the identity's connections and logs out. */
    void remove(Path file) {
        var _ = remove(key(file));
    }

    private synchronized CompletableFuture<Done> remove(String key) {
        CompletableFuture<ZitiContext> login = logins.remove(key);
        engine.remove(key);
        return logOut(login);
    }

    private static CompletableFuture<Done> logOut(@Nullable CompletableFuture<ZitiContext> login) {
        // Cancelling ends the attempts of one that still waits.
        return login == null || login.cancel(false) || login.isCompletedExceptionally()
                ? CompletableFuture.completedFuture(Done.done())
                : Applications.logOut(login.join());
    }

    /** Logs all out. Their peers get the data that is on its way. */
    synchronized CompletionStage<?> close() {
        List<CompletableFuture<ZitiContext>> all = List.copyOf(logins.values());
        logins.clear();
        engine.close();
        return CompletableFuture.allOf(all.stream().map(Logins::logOut).toArray(CompletableFuture<?>[]::new));
    }

    static String key(Path file) {
        return NetworksFile.key(file);
    }
}
