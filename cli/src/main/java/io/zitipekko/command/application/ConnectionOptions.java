package io.zitipekko.command.application;

import io.zitipekko.command.DurationOption;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.resume.WaitingConnections;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of every command that carries connections. */
public final class ConnectionOptions {
    private static final String NAME = "--resume-timeout";

    @Option(
            names = NAME,
            paramLabel = "DURATION",
            description = "How long a connection outlives its path; 0 for not at all (default: ${DEFAULT-VALUE}).")
    String timeout = WaitingConnections.USUAL_TIMEOUT.toMinutes() + "m";

    @Option(
            names = "--direct",
            negatable = true,
            description = "Whether connections may take direct paths, which tell their other ends this machine's"
                    + " addresses (default: yes, except with 'up --strict').")
    @Nullable
    Boolean direct;

    /** Empty without the option. */
    public Optional<Boolean> direct() {
        return Optional.ofNullable(direct);
    }

    /** @throws CommandFailure when a value is out of range */
    public UnaryOperator<ZitiOptions> settings() {
        return settings(direct().orElse(true));
    }

    /** For a command whose stored limits also have a say. */
    public UnaryOperator<ZitiOptions> settings(boolean directPaths) {
        Duration checked = timeout();
        return options -> options.withResumeTimeout(checked).withDirectPaths(directPaths);
    }

    private Duration timeout() {
        try {
            return WaitingConnections.checked(DurationOption.read(NAME, timeout));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(NAME + " " + e.getMessage(), e);
        }
    }
}
