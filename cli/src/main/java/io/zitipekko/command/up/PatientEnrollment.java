package io.zitipekko.command.up;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.ConnectionFailure;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Repeats an enrollment while the server turns handshakes away, because nobody may be there to run {@code up} again.
 * The server has not seen the token then, so it is still valid.
 */
record PatientEnrollment(LongSupplier nanoTime, Consumer<Duration> pause, Consumer<String> notice) {
    static final PatientEnrollment USUAL = new PatientEnrollment(
            System::nanoTime, PatientEnrollment::sleep, line -> Invocation.err().println(line));

    /** A crowd needs about a minute to return to a restarted server. */
    private static final Duration MAX_DURATION = Duration.ofMinutes(3);

    private static final Backoff.Policy PAUSES = Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(4))
            .with(Backoff.Jitter.SPREAD);

    /** Blocks. */
    <T> T run(Supplier<T> enrollment) {
        long deadline = nanoTime.getAsLong() + MAX_DURATION.toNanos();
        Backoff pauses = new Backoff(PAUSES);
        while (true) {
            try {
                return enrollment.get();
            } catch (RuntimeException e) {
                if (ConnectionFailure.of(e) != ConnectionFailure.BUSY || nanoTime.getAsLong() - deadline >= 0) {
                    throw e;
                }
                if (pauses.failures() == 0) {
                    notice.accept(
                            "the server is overloaded: waiting for up to " + MAX_DURATION.toMinutes() + " minutes");
                }
                pause.accept(pauses.next());
            }
        }
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while enrolling", e);
        }
    }
}
