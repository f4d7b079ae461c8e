package io.zitipekko.command;

import io.zitipekko.terminal.Invocation;
import io.zitipekko.version.ProductVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code version}. */
@Command(name = "version", description = "Print the version of this program.")
final class VersionCommand implements Runnable {
    @Option(
            names = {"-v", "--verbose"},
            description = "Also print the OpenZiti version that it is compatible with, Java and the system.")
    boolean verbose;

    static String line() {
        return "ziti-pekko " + ProductVersion.OWN;
    }

    @Override
    public void run() {
        Invocation.out().println(line());
        if (verbose) {
            Invocation.out().println("compatible with OpenZiti " + ProductVersion.COMPATIBLE_WITH);
            Invocation.out()
                    .println("Java " + Runtime.version() + " on " + System.getProperty("os.name") + " "
                            + System.getProperty("os.arch"));
        }
    }
}
