package io.zitipekko.command.quickstart.company;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.command.Main;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/** Runs this program's commands within this process, with a login of their own, and shows their output only if they fail. */
final class OwnCommands implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path logins;
    private final Deque<Thread> running = new ConcurrentLinkedDeque<>();

    OwnCommands(Path logins) {
        this.logins = logins;
    }

    /** @param line words without spaces, each {@code %s} standing for the next of {@code values} */
    String run(String line, Object... values) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        if (execute(said, line, values) != 0) {
            throw failure(line, said);
        }
        return said.toString(UTF_8);
    }

    /** Starts a command that keeps running, and waits until it has printed {@code ready}. */
    void start(String ready, String line, Object... values) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Thread thread = new Thread(() -> execute(said, line, values), "sample-command");
        thread.setDaemon(true);
        running.push(thread);
        thread.start();
        LocalNetwork.awaitUntil(
                "'" + name(line) + "' has started",
                TIMEOUT,
                () -> !thread.isAlive() || said.toString(UTF_8).contains(ready));
        if (!thread.isAlive()) {
            throw failure(line, said);
        }
    }

    /** Repeats a command that succeeds once an earlier one has taken effect. */
    void await(String line, Object... values) {
        LocalNetwork.awaitUntil(
                "'" + name(line) + "' succeeds",
                TIMEOUT,
                () -> execute(new ByteArrayOutputStream(), line, values) == 0);
    }

    private int execute(ByteArrayOutputStream said, String line, Object... values) {
        Iterator<Object> next = List.of(values).iterator();
        PrintStream out = new PrintStream(said, true, UTF_8);
        return Main.run(
                new Invocation(InputStream.nullInputStream(), out, out, logins),
                Stream.of(line.split(" ", -1))
                        .map(word -> word.equals("%s") ? next.next().toString() : word)
                        .toArray(String[]::new));
    }

    /** The command without its values, which may be secret. */
    private static String name(String line) {
        return line.replaceFirst(" [-%].*", "");
    }

    private static CommandFailure failure(String line, ByteArrayOutputStream said) {
        return new CommandFailure("the sample company cannot be set up, because '" + name(line) + "' has failed: "
                + said.toString(UTF_8).strip());
    }

    /** Stops the latest first. */
    @Override
    public void close() {
        try {
            for (Thread thread = running.poll(); thread != null; thread = running.poll()) {
                thread.interrupt();
                thread.join(TIMEOUT.toMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
