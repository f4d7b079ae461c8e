package io.zitipekko.command.fleet;

import io.zitipekko.command.Formerly;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.fleet.RollingOperation.Kind;
import io.zitipekko.command.fleet.RollingOperation.Pace;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet restart}, {@code renew}, {@code quiesce} and {@code dequiesce}. */
abstract class RollingCommand implements Runnable {
    @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
    String fleet = "";

    @Formerly("--at-once")
@Option(
            names = "--batch-size",
            paramLabel = "N",
            description = "Number of routers at a time (default: ${DEFAULT-VALUE}).")
    int batchSize = 1;

    @Option(
            names = "--timeout",
            description = "Longest time until the links and hosts of these routers are back (default:"
                    + " ${DEFAULT-VALUE}).")
    String timeout = "5m";

    @Formerly("--skip")
@Option(names = "--skip-failed", description = "Go on without the routers that did not return.")
    boolean skipFailed;

    @Formerly("--anew")
@Option(names = "--start-over", description = "Begin again, and forget an unfinished operation.")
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
        RollingOperation operation = new RollingOperation(
                new ControllerSite(new RefreshingLogin(SavedLogin.load()), fleet),
                kind(),
                pace,
                RollingCommand::sleep,
                System.out::println);
        if (skipFailed) {
            operation.skipUnderWay();
        }
        operation.run(startOver);
        System.out.println(kind().text + " of fleet " + fleet + " is finished");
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
            description = "Restart the routers of a fleet, some at a time. Goes on only when their links and hosts are"
                    + " back.")
    static final class Restart extends RollingCommand {
        @Option(
                names = "--drain",
                description = "Time without new circuits before a router restarts (default: ${DEFAULT-VALUE}).")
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

    @Command(name = "renew", description = "Renew the certificates of the routers of a fleet, some at a time.")
    static final class Renew extends RollingCommand {
        @Override
        Kind kind() {
            return Kind.RENEW;
        }
    }

    @Command(
            name = "quiesce",
            description =
                    "Quiesce the routers of a fleet: their terminators get new circuits only if there are no others.")
    static final class Quiesce extends RollingCommand {
        @Override
        Kind kind() {
            return Kind.QUIESCE;
        }
    }

    @Command(name = "dequiesce", description = "Let the routers of a fleet take new circuits again.")
    static final class Dequiesce extends RollingCommand {
        @Override
        Kind kind() {
            return Kind.DEQUIESCE;
        }
    }
}
