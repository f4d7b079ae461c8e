package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.pki.PkiFolder;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet token} and {@code fabric fleet revoke}. */
final class FleetToken {
    private FleetToken() {}

    /** @param file empty prints the token */
    static void print(String jwt, Path file) {
        if (file.toString().isEmpty()) {
            System.out.println(jwt);
            return;
        }
        PkiFolder.write(file, jwt, "rw-------");
        System.err.println("enrollment token written to " + file);
    }

    @Command(name = "token", description = "Show the token with which routers of a fleet enroll.")
    static final class Write implements Runnable {
        @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
        String fleet = "";

        @Option(names = "--new", description = "Replace the token. The old one, if any, is no longer valid.")
        boolean replace;

        @Option(
                names = {"-o", "--jwt-output-file"},
                description = "Write the token to this file (default: print it).")
        Path file = Path.of("");

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            if (!file.toString().isEmpty()) {
                PkiFolder.requireWritable(file);
            }
            if (replace) {
                client.fabric("POST", NamedFleet.path(client, fleet) + "/token", null);
            }
            JsonNode found = NamedFleet.find(client, fleet);
            String jwt = found.path("enrollmentJwt").asText("");
            if (found.path("enrollmentJwt").isNull() || jwt.isEmpty()) {
                throw new CommandFailure(
                        found.path("isRevoked").asBoolean()
                                ? "the token of fleet " + fleet + " is revoked: --new makes another one"
                                : "the token of fleet " + fleet + " ended at "
                                        + found.path("expiresAt").asText()
                                        + ": set a later end with 'fabric fleet update --until'");
            }
            print(jwt, file);
        }
    }

    @Command(name = "revoke", description = "Make the token of a fleet invalid. Its routers stay.")
    static final class Revoke implements Runnable {
        @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
        String fleet = "";

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            client.fabric("DELETE", NamedFleet.path(client, fleet) + "/token", null);
            System.out.println("no router can enroll with the token of fleet " + fleet + " any more");
        }
    }
}
