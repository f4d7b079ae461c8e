package io.zitipekko.overlay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.command.Main;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs commands in this JVM, as one user whose logins are in this folder. Each command has its own streams, so any number
 * can run at once.
 */
public record Commands(Path logins, InputStream input) {
    /** How a command ended. */
    public record Result(int code, String out, String err) {}

    public Commands(Path logins) {
        this(logins, InputStream.nullInputStream());
    }

    public Commands withInput(InputStream other) {
        return new Commands(logins, other);
    }

    public Result attempt(String... words) {
        Output output = new Output();
        return output.result(Main.run(invocation(output), words));
    }

    /** Standard output of a command that must succeed. */
    public String run(String... words) {
        Result result = attempt(words);
        assertThat(result.code)
                .as(() -> String.join(" ", words) + "\n" + result.out + result.err)
                .isZero();
        return result.out;
    }

    /** Standard error of a command that must fail. */
    public String refusal(String... words) {
        return failure(words).err;
    }

    /** All output of a command that must fail. */
    public Result failure(String... words) {
        Result result = attempt(words);
        assertThat(result.code)
                .as(() -> String.join(" ", words) + "\n" + result.out)
                .isNotZero();
        return result;
    }

    /** Starts a command that keeps running. */
    public Background start(String... words) {
        Output output = new Output();
        Thread thread = new Thread(() -> Main.run(invocation(output), words), words[0]);
        thread.start();
        return new Background(thread, output);
    }

    /** Starts {@code server}; {@link Background#serving} waits for it. */
    public Background server(Path home, String... options) {
        List<String> words = new ArrayList<>(List.of("server", "--home", home.toString()));
        words.addAll(List.of(options));
        // Another test, or a real server of this machine, may have the router's default port.
        if (words.contains("--address") && !words.contains("--router-port")) {
            words.addAll(List.of("--router-port", Integer.toString(FreePorts.neighbors(1))));
        }
        return start(words.toArray(String[]::new));
    }

    /** The login that the next command uses. */
    public SavedLogin login() {
        return call(SavedLogin::load);
    }

    /** Calls a part of a command as this user. */
    public <T> T call(Callable<T> part) {
        return invocation(new Output()).during(() -> {
            try {
                return part.call();
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    /** Standard output of a part of a command. */
    public String printed(Runnable part) {
        Output output = new Output();
        return invocation(output).during(() -> {
            part.run();
            return output.result(0).out;
        });
    }

    private Invocation invocation(Output output) {
        return new Invocation(
                input, new PrintStream(output.out, true, UTF_8), new PrintStream(output.err, true, UTF_8), logins);
    }

    private static final class Output {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();

        Result result(int code) {
            return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
        }
    }

    /** A command on a thread of its own. */
    public static final class Background implements AutoCloseable {
        private final Thread thread;
        private final Output output;

        private Background(Thread thread, Output output) {
            this.thread = thread;
            this.output = output;
        }

        /** Its standard output so far. */
        public String out() {
            return output.out.toString(UTF_8);
        }

        /** Its standard error so far. */
        public String err() {
            return output.err.toString(UTF_8);
        }

        public Background awaitOutput(String text) {
            return await(() -> assertThat(out()).as(this::err).contains(text));
        }

        /** Waits for what this command brings about, and fails at once with its output if it ends. */
        public Background await(ThrowingRunnable assertion) {
            Awaitility.await()
                    .atMost(MiniOverlay.PATIENCE)
                    .failFast(this::assertRuns)
                    .untilAsserted(assertion);
            assertRuns();
            return this;
        }

        private void assertRuns() {
            assertThat(thread.isAlive())
                    .as(() -> "'" + thread.getName() + "' runs; it said:\n" + out() + err())
                    .isTrue();
        }

        /** Waits until a {@code server} has printed its last line. */
        public Background serving() {
            return awaitOutput("Only this machine");
        }

        /** Stops it as Ctrl-C does. */
        @Override
        public void close() {
            thread.interrupt();
            Awaitility.await("the end of '" + thread.getName() + "'")
                    .atMost(MiniOverlay.PATIENCE)
                    .until(() -> !thread.isAlive());
        }
    }
}
