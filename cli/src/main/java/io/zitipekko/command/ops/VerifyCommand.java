package io.zitipekko.command.ops;

import io.zitipekko.command.Subcommands;
import picocli.CommandLine.Command;

/** {@code ops verify …}. */
@Command(name = "verify", description = "Check that a network works. Exits with 1 if it does not.")
@Subcommands({VerifyTraffic.class, VerifyNetwork.class, VerifyCommand.Signer.class})
public final class VerifyCommand {
    private VerifyCommand() {}

    @Command(name = "ext-jwt-signer", description = "Check an external JWT signer.")
    @Subcommands(VerifySigner.class)
    static final class Signer {}
}
