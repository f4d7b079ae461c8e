package io.zitipekko.command.fleet;

import io.zitipekko.bodies.FleetBody;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet token} and {@code fabric fleet revoke}. */
final class FleetToken {
    private FleetToken() {}

    /** Writes the token to the file of {@code -o}, or else to standard output. */
    static void print(String jwt, JwtOutput output) {
        if (output.isRequested()) {
            output.write(jwt, Invocation.err()::println);
        } else {
            Invocation.out().println(jwt);
        }
    }

    @Command(name = "token", description = "Print a fleet's enrollment token, or write it to a file with -o.")
    static final class Write implements Runnable {
        @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
        String fleet = "";

        @Option(names = "--rotate", description = "Issue a new token and invalidate the old one.")
        boolean rotate;

        @Mixin
        JwtOutput output = new JwtOutput();

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            output.requireWritable();
            if (rotate) {
                client.fabric("POST", NamedFleet.path(client, fleet) + "/token", null);
            }
            FleetBody found = NamedFleet.find(client, fleet);
            String jwt = found.enrollmentJwt();
            if (jwt == null) {
                throw new CommandFailure(
                        found.isRevoked()
                                ? "the token of fleet " + fleet + " is revoked: issue a new one with --rotate"
                                : "the token of fleet " + fleet + " expired at "
                                        + found.expiresAt()
                                        + ": extend it with 'fabric fleet update --expires'");
            }
            print(jwt, output);
        }
    }

    @Command(name = "revoke", description = "Revoke a fleet's enrollment token. Enrolled routers are not affected.")
    static final class Revoke implements Runnable {
        @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
        String fleet = "";

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            client.fabric("DELETE", NamedFleet.path(client, fleet) + "/token", null);
            Invocation.out().println("revoked the enrollment token of fleet " + fleet);
        }
    }
}
