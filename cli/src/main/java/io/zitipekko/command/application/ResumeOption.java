package io.zitipekko.command.application;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.DurationOption;
import io.zitipekko.transport.resume.WaitingConnections;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The option of every command that carries connections. */
public final class ResumeOption {
    private static final String NAME = "--resume-timeout";

    @Option(
            names = NAME,
            paramLabel = "DURATION",
            description = "How long a connection outlives its path; 0 for not at all (default: ${DEFAULT-VALUE}).")
    String timeout = WaitingConnections.USUAL_TIMEOUT.toMinutes() + "m";

    /** @throws CommandFailure when the value is out of range */
    public Duration timeout() {
        try {
            return WaitingConnections.checked(DurationOption.read(NAME, timeout));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(NAME + " " + e.getMessage(), e);
        }
    }
}
