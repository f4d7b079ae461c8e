package io.zitipekko.command;

import io.zitipekko.terminal.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code completion SHELL}. */
@Command(
        name = "completion",
        description = "Print a completion script for bash, zsh or fish.",
        footer = {
            "",
            "In bash or zsh, run 'source <(ziti-pekko completion SHELL)'; zsh needs 'compinit' first. In fish, pipe the"
                    + " script to 'source'. The Debian package installs all three."
        })
final class CompletionCommand implements Runnable {
    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    String shell = "";

    @Override
    public void run() {
        Invocation.out().print(new CompletionScripts(Main.commandLine().getCommandSpec()).of(shell));
    }
}
