package io.zitipekko.command.fleet;

import io.zitipekko.command.DurationOption;
import io.zitipekko.command.Progress;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.fleet.RollingOperation.Kind;
import io.zitipekko.command.fleet.RollingOperation.Pace;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet restart}, {@code renew}, {@code quiesce} and {@code dequiesce}. */
abstract class RollingCommand implements Runnable {
    @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
    String fleet = "";

    @Option(
            names = "--batch-size",
            paramLabel = "N",
            description = "Number of routers per batch (default: ${DEFAULT-VALUE}).")
    int batchSize = 1;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "How long to wait for a batch's links and terminators to come back (default: ${DEFAULT-VALUE}).")
    String timeout = "5m";

    @Option(
            names = "--skip-failed",
            description = "Resume an unfinished operation, skipping the routers that did not come back.")
    boolean skipFailed;

    @Option(names = "--start-over", description = "Discard an unfinished operation and start from the beginning.")
    boolean startOver;

    abstract Kind kind();

    Duration drain() {
        return Duration.ZERO;
    }

    @Override
    public void run() {
        if (batchSize < 1) {
            throw new CommandFailure("--batch-size " + batchSize + " (expected: 1 or more)");
        }
        Pace pace = new Pace(batchSize, drain(), DurationOption.read("--timeout", timeout));
        try (Progress progress = Progress.of(kind().text + " of fleet " + fleet)) {
            RollingOperation operation = new RollingOperation(
                    new ControllerSite(new RefreshingLogin(SavedLogin.load()), fleet),
                    kind(),
                    pace,
                    RollingCommand::sleep,
                    progress::println);
            if (skipFailed) {
                operation.skipUnderWay();
            }
            operation.run(startOver);
        }
        Invocation.out().println(kind().text + " of fleet " + fleet + " is complete");
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }

    @Command(
            name = "restart",
            description = "Do a rolling restart of a fleet. Each batch waits until the previous one has its links and"
                    + " terminators back.")
    static final class Restart extends RollingCommand {
        @Option(
                names = "--drain",
                paramLabel = "DURATION",
                description = "How long to quiesce a router before it restarts (default: ${DEFAULT-VALUE}).")
        String drain = "5s";

        @Override
        Kind kind() {
            return Kind.RESTART;
        }

        @Override
        Duration drain() {
            return DurationOption.read("--drain", drain);
        }
    }

    @Command(name = "renew", description = "Renew the certificates of a fleet's routers, in batches.")
    static final class Renew extends RollingCommand {
        @Override
        Kind kind() {
            return Kind.RENEW;
        }
    }

    @Command(
            name = "quiesce",
            description =
                    "Quiesce a fleet's routers: their terminators get new circuits only if no others are available.")
    static final class Quiesce extends RollingCommand {
        @Override
        Kind kind() {
            return Kind.QUIESCE;
        }
    }

    @Command(name = "dequiesce", description = "Dequiesce a fleet's routers, so that they take new circuits again.")
    static final class Dequiesce extends RollingCommand {
        @Override
        Kind kind() {
            return Kind.DEQUIESCE;
        }
    }
}
