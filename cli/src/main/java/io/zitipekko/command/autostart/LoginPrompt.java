package io.zitipekko.command.autostart;

import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.local.ServiceLogins;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.tunneler.protocol.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the user on the desktop that the SSO login of the running tunneler ends, and renews it in the browser. Blocks.
 *
 * @param folder of this user
 */
public record LoginPrompt(Path folder) {
    /** An empty file, whose time is that of the next prompt. */
    public static final String POSTPONED = "ziti-pekko-reminder";

    private static final Logger LOG = LoggerFactory.getLogger(LoginPrompt.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(30);
    private static final Duration MIN_PAUSE = Duration.ofMinutes(10);
    private static final Duration PAUSE_AFTER_EXPIRY = Duration.ofHours(1);

    /** For the tunneler's own process.  It lasts as long as that. */
    public void keepWatching() {
        LogOnce failures = new LogOnce();
        Timers.withoutSystem().every(LOOK_EVERY, LOOK_EVERY, () -> {
            try {
                showIfDue();
            } catch (IOException | RuntimeException e) {
                failures.log(LOG::warn, "cannot ask for a new login on the desktop: " + Explanation.of(e));
            }
        });
    }

    public void showIfDue() throws IOException {
        Path postponed = folder.resolve(POSTPONED);
        if (Files.exists(postponed)
                && Files.getLastModifiedTime(postponed).toInstant().isAfter(Instant.now())) {
            return;
        }
        ServiceLogins logins = new ServiceLogins();
        for (Response.Logins.Login login :
                logins.all().stream().filter(Response.Logins.Login::due).toList()) {
            boolean wanted = Desktop.offersLogin(
                    text(login.network(), login.expiresAt(), Instant.now(), ZoneId.systemDefault()));
            Files.setLastModifiedTime(
                    Files.write(postponed, new byte[0]), FileTime.from(next(login.expiresAt(), Instant.now())));
            if (wanted) {
                renew(logins, login);
            }
        }
    }

    /** The user has clicked, and reads no log. */
    private static void renew(ServiceLogins logins, Response.Logins.Login login) throws IOException {
        try {
            logins.renew(login, new CredentialOptions());
        } catch (RuntimeException e) {
            LOG.warn("the login has not been renewed: {}", Explanation.of(e));
            Desktop.tell("Your login" + (login.network().isEmpty() ? "" : " to network " + login.network())
                    + " has not been renewed, perhaps because no browser has opened. Run ziti-pekko up in a terminal.");
        }
    }

    /** @param network empty unless the machine is in several */
    static String text(String network, Instant end, Instant now, ZoneId zone) {
        String login = "Your login to " + (network.isEmpty() ? "the network" : "network " + network);
        return now.isBefore(end)
                ? login + " expires on "
                        + DateTimeFormatter.ofPattern("EEEE 'at' HH:mm", Locale.ENGLISH)
                                .format(end.atZone(zone)) + ". Log in to stay connected."
                : login + " has expired. Log in to connect again.";
    }

    /** It asks more often as the end comes nearer. */
    static Instant next(Instant end, Instant now) {
        return now.plus(
                now.isBefore(end)
                        ? Collections.max(List.of(Duration.between(now, end).dividedBy(2), MIN_PAUSE))
                        : PAUSE_AFTER_EXPIRY);
    }
}
