package io.zitipekko.command.up;

import io.zitipekko.node.NodeException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Waits until what {@code up --service} has started is connected. A service has other rights and variables than the
 * terminal, so the command's own connection proves nothing. Blocks.
 *
 * @param problems why each of the service's identities is not connected. The text is empty for one that is
 * @param cutOff the identities that were not connected before the command either
 */
record FirstConnection(Supplier<Map<String, String>> problems, Set<String> cutOff, Consumer<Duration> pause) {
    static final String NO_WAIT = "--no-wait";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Call this before the service is stopped. */
    static FirstConnection of(Supplier<Map<String, String>> problems) {
        return new FirstConnection(
                problems,
                failed(ask(problems)).stream().map(Map.Entry::getKey).collect(Collectors.toUnmodifiableSet()),
                time -> LockSupport.parkNanos(time.toNanos()));
    }

    /**
     * After a failure the service keeps running, because it connects as soon as the cause is gone.
     *
     * @param advice whole sentences
     */
    void await(String advice) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Map<String, String> now = ask(problems);
        for (long left = TIMEOUT.dividedBy(PAUSE); !isDone(now); left--) {
            if (left == 0 || System.nanoTime() - deadline > 0) {
                throw new CommandFailure("the service is installed, but it has not connected within "
                        + TIMEOUT.toSeconds() + " s (" + reason(now).orElse("it does not respond") + "). It keeps"
                        + " trying. " + advice + " To install it without a connection, add " + NO_WAIT);
            }
            pause.accept(PAUSE);
            now = ask(problems);
        }
        failed(now)
                .forEach(identity -> Invocation.err()
                        .println("warning: " + identity.getKey() + " is still not connected: " + identity.getValue()));
    }

    private boolean isDone(Map<String, String> now) {
        return now.containsValue("") && failed(now).stream().allMatch(identity -> cutOff.contains(identity.getKey()));
    }

    private static Optional<String> reason(Map<String, String> now) {
        return failed(now).stream()
                .map(identity -> (now.size() > 1 ? identity.getKey() + ": " : "") + identity.getValue())
                .reduce((first, second) -> first + "; " + second);
    }

    private static List<Map.Entry<String, String>> failed(Map<String, String> now) {
        return now.entrySet().stream()
                .filter(identity -> !identity.getValue().isEmpty())
                .toList();
    }

    private static Map<String, String> ask(Supplier<Map<String, String>> problems) {
        try {
            return problems.get();
        } catch (NodeException | CommandFailure silent) {
            return Map.of();
        }
    }
}
