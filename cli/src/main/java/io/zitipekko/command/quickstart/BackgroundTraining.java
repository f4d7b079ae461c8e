package io.zitipekko.command.quickstart;

import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.PrintStream;

/** Lets a clone's launcher create its class archives. It stops when its standard input closes, so with this process. */
final class BackgroundTraining {
    private BackgroundTraining() {}

    static void startIfDue(PrintStream out) {
        if (!Boolean.getBoolean("ziti.training.due")) {
            return;
        }
        ProcessBuilder training = new ProcessBuilder(Launcher.script().orElseThrow(), "train", "--beside");
        // A build would replace the jars of the running network.
        training.environment().put("ZITI_PEKKO_NO_BUILD", "1");
        try {
            training.start();
            out.println("\nA training runs at the lowest priority for a few minutes, to make later starts faster.");
        } catch (IOException e) {
            out.println("\nThe training that makes later starts faster did not start: " + Explanation.of(e));
        }
    }
}
