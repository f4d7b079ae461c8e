package io.zitipekko.actors.tunneler.ssh;

import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.bodies.SshVerdictBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the controllers whether sshd has accepted a client, because they see only its connection. Thread-safe, and nothing blocks. */
record SshVerdicts(Path folder, Timers timers) {
    private static final Logger LOG = LoggerFactory.getLogger(SshVerdicts.class);
    private static final Pattern VERDICT =
            Pattern.compile("(accepted|refused) (?:(SHA256:[A-Za-z0-9+/]{43})|\\S*) ?(.*)\n");
    private static final Duration FIRST_LOOK = Duration.ofMillis(250);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
    /** sshd notices the end of a connection a moment later. */
    private static final int LOOKS_AFTER_END = 3;
    /** It outlasts the time that sshd allows for a login. */
    private static final int MAX_LOOKS = 100;

    private static final Duration RETRY = Duration.ofSeconds(15);
    private static final int MAX_RETRIES = 4;

    /** One connection to an sshd. */
    record Attempt(Overlay host, SshRight right, String circuit, CompletableFuture<?> ended) {}

    void follow(Attempt attempt) {
        look(attempt, FIRST_LOOK, MAX_LOOKS);
    }

    private void look(Attempt attempt, Duration pause, int left) {
        timers.once(pause, () -> {
            Matcher verdict = VERDICT.matcher(text(folder.resolve(SshNames.escaped(attempt.circuit()))));
            if (verdict.matches()) {
                report(
                        attempt,
                        new SshVerdictBody(
                                attempt.right().identityId(),
                                verdict.group(1).equals("accepted"),
                                Optional.ofNullable(verdict.group(2)),
                                Optional.of(verdict.group(3)).filter(user -> !user.isEmpty())),
                        MAX_RETRIES);
            } else if (left > 0) {
                look(
                        attempt,
                        Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE)),
                        attempt.ended().isDone() ? Math.min(left - 1, LOOKS_AFTER_END) : left - 1);
            }
        });
    }

    /** Empty until the script has written it. */
    private static String text(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            LOG.warn("cannot read the verdict of sshd: {}", Explanation.of(e));
            return "";
        }
    }

    private void report(Attempt attempt, SshVerdictBody verdict, int retries) {
        attempt.host()
                .call("services/" + attempt.right().serviceId() + "/ssh-verdict", Optional.of(Bodies.json(verdict)))
                .whenComplete((_, failure) -> {
                    if (failure != null && retries > 0) {
                        timers.once(RETRY, () -> report(attempt, verdict, retries - 1));
                    } else if (failure != null) {
                        LOG.warn(
                                "the history lacks an SSH login as {}: {}",
                                attempt.right().user(),
                                attempt.host().reason(failure));
                    }
                });
    }
}
