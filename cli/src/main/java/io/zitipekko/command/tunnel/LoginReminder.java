package io.zitipekko.command.tunnel;

import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.command.credentials.PersonLogin;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import io.zitipekko.tunneler.service.NetworksFile;
import io.zitipekko.tunneler.service.SsoLogins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows when the SSO logins of {@code up}'s identities expire, and why an identity cannot log in. It warns of both, and retries a refused login once the reason is gone. */
public final class LoginReminder implements SsoLogins {
    private static final Logger LOG = LoggerFactory.getLogger(LoginReminder.class);

    /** An administrator may change the period, so the controller is asked again. */
    private static final Duration ASK_EVERY = Duration.ofHours(1);

    private static final Duration RETRY = Duration.ofMinutes(1);

    /** How long a user waits for the controller's word. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** The part of it that an open connection gets. The rest is left for a new one. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);

    private record Known(FileTime written, Instant askAgain, LoginState state, LogOnce warning) {}

    private final UpFolder home;
    private final Logins logins;
    private final Networks networks;
    private volatile Map<Path, Known> known = Map.of();

    /** Why no controller has answered the last question about an identity, by its key. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    /** One look runs at a time. It is not the lock of {@link #ask}, which must not wait for a controller. */
    private final Object looking = new Object();

    // Guarded by this.
    private CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);

    private LoginReminder(UpFolder home, Logins logins, Networks networks) {
        this.networks = networks;
        this.logins = logins;
        this.home = home;
    }

    static LoginReminder start(RunningTunnel tunnel, Path home) {
        LoginReminder reminder = new LoginReminder(
                new UpFolder(home), tunnel.logins(), tunnel.engine().networks());
        Timers.of(tunnel.system()).every(Duration.ZERO, Duration.ofSeconds(2), () -> reminder.look(false));
        tunnel.status().showLogins(reminder::states);
        return reminder;
    }

    @Override
    public String command() {
        return command(home.path());
    }

    @Override
    public Stream<PersonLogin> logins() {
        return known.values().stream().flatMap(each -> each.state().login().stream());
    }

    /** The command that logs in for the tunneler of this state directory. */
    public static String command(Path home) {
        if (home.equals(UpFolder.OF_ROOT.path())) {
            return (new StoredLimits(home)
                                    .read()
                                    .onlyWebUser()
                                    .filter(owner -> !owner.equals("root"))
                                    .isPresent()
                            ? ""
                            : "sudo ")
                    + Launcher.typed() + " up";
        }
        return Launcher.typed() + " up"
                + (home.equals(UpFolder.usual().path()) ? "" : " --home " + Launcher.quoted(home.toString()));
    }

    /** @param force asks about each login, however recent the last answer is */
    private void look(boolean force) {
        synchronized (looking) {
            lookAtEach(force);
        }
    }

    private void lookAtEach(boolean force) {
        Map<Path, Known> next = new TreeMap<>();
        Instant now = Instant.now();
        try {
            for (Path file : home.identityFiles()) {
                Known current = current(file, now, force);
                next.put(file, current);
                LoginState state = current.state();
                networks.setLoginProviders(
                        NetworksFile.key(file),
                        state.login()
                                .filter(_ -> state.isExpired(now))
                                .map(PersonLogin::providerServers)
                                .orElse(List.of()));
                if (state.isRefused(now)
                        || state.login().filter(login -> login.isDue(now)).isPresent()) {
                    state.describe(now, command(), file)
                            .ifPresent(text -> current.warning().log(LOG::warn, text));
                }
            }
            known = next;
        } catch (IOException | CommandFailure e) {
            LOG.debug("the identity directory is changing or unreadable: {}", Explanation.of(e));
        }
    }

    private Known current(Path file, Instant now, boolean force) throws IOException {
        FileTime written = Files.getLastModifiedTime(file);
        Known last = known.getOrDefault(file, new Known(written, now, LoginState.UNKNOWN, new LogOnce()));
        if (last.written().equals(written)
                && now.isBefore(last.askAgain())
                && (!force || isConfirmed(file, last.state()))) {
            return last;
        }
        try {
            LoginState state = LoginState.of(file);
            failures.remove(Logins.key(file));
            if (state.refusal().isEmpty()) {
                logins.retryRefused(file);
            }
            return new Known(written, askAgain(state, now), state, last.warning());
        } catch (IOException e) {
            LOG.debug("cannot ask for the SSO login of {}: {}", file, Explanation.of(e));
            failures.put(Logins.key(file), Explanation.of(e));
            Optional<LoginRefusal> untrusted = LoginState.untrusted(e);
            LoginState state = untrusted.isPresent() || last.state().isUntrusted()
                    ? new LoginState(Optional.empty(), untrusted)
                    : last.state();
            return new Known(written, now.plus(RETRY), state, last.warning());
        }
    }

    /** Asks over the connection that the status has just used, which saves a TLS context and a handshake. */
    private boolean isConfirmed(Path file, LoginState state) {
        return logins.context(Logins.key(file))
                .map(ziti -> TunnelerView.of(ziti)
                        .getWithoutSession(PersonLogin.PATH)
                        .handle((answer, failure) -> failure == null && state.isConfirmedBy(answer))
                        .toCompletableFuture()
                        .completeOnTimeout(false, SHORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .join())
                .orElse(false);
    }

    private static Instant askAgain(LoginState state, Instant now) {
        if (state.refusal().isPresent()) {
            return now.plus(state.is(LoginRefusal.Reason.IDENTITY_DELETED) ? ASK_EVERY : RETRY);
        }
        // No controller gives an ordinary identity a person later.
        return state.login().isPresent() ? now.plus(ASK_EVERY) : Instant.MAX;
    }

    @Override
    public Optional<String> failure(String key) {
        return Optional.ofNullable(failures.get(key)).map("not logged in yet: "::concat);
    }

    @Override
    public Stream<TunnelerStatus.Login> refused() {
        return states().stream().filter(TunnelerStatus.Login::refused);
    }

    private synchronized CompletableFuture<Void> ask() {
        if (asking.isDone()) {
            asking = CompletableFuture.runAsync(() -> look(true), Background.THREADS);
        }
        return asking.copy().completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Blocks. A shorter period also counts for the logins before it, so a remembered end may be wrong. */
    private List<TunnelerStatus.Login> states() {
        Foreground.await(ask());
        Instant now = Instant.now();
        return known.entrySet().stream()
                .flatMap(each -> row(each.getKey(), each.getValue().state(), now).stream())
                .toList();
    }

    private Optional<TunnelerStatus.Login> row(Path file, LoginState state, Instant now) {
        return state.describe(now, command(), file)
                .map(text -> new TunnelerStatus.Login(
                        file.toAbsolutePath().normalize().toString(),
                        state.login().map(PersonLogin::person).orElse(""),
                        state.login().map(login -> login.expiresAt().toString()).orElse(""),
                        state.isExpired(now),
                        state.isRefused(now),
                        text));
    }
}
