package io.zitipekko.command.tunnel;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.credentials.PersonLogin;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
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
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows when the SSO logins of {@code up}'s identities expire, for {@code status}, and warns beforehand. */
public final class LoginReminder {
    private static final Logger LOG = LoggerFactory.getLogger(LoginReminder.class);

    /** An administrator may change the period, so the controller is asked again. */
    private static final Duration ASK_EVERY = Duration.ofHours(1);

    private static final Duration RETRY = Duration.ofMinutes(1);

    /** How long a user waits for the controller's word. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** A row of the status. */
    record State(String file, String person, Instant expiresAt, boolean expired, String text) {}

    private record Known(FileTime written, Instant askAgain, Optional<PersonLogin> login, LogOnce warning) {}

    private final UpFolder home;
    private volatile Map<Path, Known> known = Map.of();

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "login-reminder");
        thread.setDaemon(true);
        return thread;
    });

    // Guarded by this.
    private CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);

    private LoginReminder(UpFolder home) {
        this.home = home;
    }

    static LoginReminder start(RunningTunnel tunnel, Path home) {
        LoginReminder reminder = new LoginReminder(new UpFolder(home));
        var unused = reminder.timer.scheduleWithFixedDelay(() -> reminder.look(false), 0, 2, TimeUnit.SECONDS);
        var unusedEnd =
                tunnel.system().getWhenTerminated().whenComplete((done, failure) -> reminder.timer.shutdownNow());
        tunnel.status().add("logins", reminder::states);
        return reminder;
    }

    /** The command that logs in for the tunneler of this state directory. */
    public static String command(Path home) {
        if (home.equals(UpFolder.OF_ROOT.path())) {
            return "sudo " + Launcher.typed() + " up";
        }
        return Launcher.typed() + " up"
                + (home.equals(UpFolder.usual().path()) ? "" : " --home " + Launcher.quoted(home.toString()));
    }

    /** @param force asks about each person's login, however recent the last answer is */
    private void look(boolean force) {
        Map<Path, Known> next = new TreeMap<>();
        Instant now = Instant.now();
        try {
            for (Path file : home.identityFiles()) {
                Known current = current(file, now, force);
                next.put(file, current);
                current.login().filter(login -> login.isDue(now)).ifPresent(login -> current.warning()
                        .log(LOG::warn, login.describe(now, command(home.path()))));
            }
            known = next;
        } catch (IOException | CommandFailure e) {
            LOG.debug("the identity directory is changing or unreadable: {}", Explanation.of(e));
        }
    }

    private Known current(Path file, Instant now, boolean force) throws IOException {
        FileTime written = Files.getLastModifiedTime(file);
        Known last = known.getOrDefault(file, new Known(written, now, Optional.empty(), new LogOnce()));
        if (last.written().equals(written)
                && now.isBefore(last.askAgain())
                && !(force && last.login().isPresent())) {
            return last;
        }
        try {
            Optional<PersonLogin> login = PersonLogin.of(file);
            // No controller gives an ordinary identity a person later.
            return new Known(written, login.isPresent() ? now.plus(ASK_EVERY) : Instant.MAX, login, last.warning());
        } catch (IOException e) {
            LOG.debug("cannot ask for the SSO login of {}: {}", file, Explanation.of(e));
            return new Known(written, now.plus(RETRY), last.login(), last.warning());
        }
    }

    /** What to do, if the login of this identity file has expired. Blocks. */
    Optional<String> expired(String file) {
        return states().stream()
                .filter(state -> state.expired() && state.file().equals(file))
                .map(State::text)
                .findAny();
    }

    private synchronized CompletableFuture<Void> ask() {
        if (asking.isDone()) {
            asking = CompletableFuture.runAsync(() -> look(true), timer);
        }
        return asking.copy().completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Blocks. A shorter period also counts for the logins before it, so a remembered end may be wrong. */
    private List<State> states() {
        Foreground.await(ask());
        Instant now = Instant.now();
        return known.values().stream()
                .flatMap(each -> each.login().stream())
                .map(login -> new State(
                        login.file().toAbsolutePath().normalize().toString(),
                        login.person(),
                        login.expiresAt(),
                        !now.isBefore(login.expiresAt()),
                        login.describe(now, command(home.path()))))
                .toList();
    }
}
