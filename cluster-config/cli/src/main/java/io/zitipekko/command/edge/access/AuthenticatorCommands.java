package io.zitipekko.command.edge.access;

import picocli.CommandLine.Mixin;
import io.zitipekko.command.JwtOutput;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.TextOption;
import io.zitipekko.command.TokenFile;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.pki.PkiFolder;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for authenticators: the credentials of single identities. */
public final class AuthenticatorCommands {
    private static final String COLLECTION = "authenticators";

    private AuthenticatorCommands() {}

    /** {@code edge create authenticator}. */
    @Command(
            name = "authenticator",
            description = "Add a credential to an identity.",
            subcommands = CreatePassword.class)
    public static final class Create {
        private Create() {}
    }

    @Command(name = "updb", description = "Give an identity a user name and a password.")
    static final class CreatePassword extends Creation.Tagged {
        @Parameters(index = "0", paramLabel = "IDENTITY", description = "Name or id of the identity.")
        String identity = "";

        @Parameters(index = "1", paramLabel = "USER", description = "User name.")
        String user = "";

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "PASSWORD",
                description = "Password (default: ask for it).")
        @Nullable
        String password;

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = JSON.createObjectNode()
                    .put("method", "updb")
                    .put("identityId", client.resolve("identities", identity))
                    .put("username", user)
                    .put("password", Passwords.given("PASSWORD", password, "new password of " + user));
            create(COLLECTION, body);
        }
    }

    /** {@code edge update authenticator}. */
    @Command(
            name = "authenticator",
            description = "Change a credential of an identity.",
            subcommands = {UpdatePassword.class, UpdateCertificate.class})
    public static final class Update {
        private Update() {}
    }

    @Command(name = "updb", description = "Set a new password: your own, or with --identity that of another identity.")
    static final class UpdatePassword implements Runnable {
        @Option(names = "--identity", description = "Name or id of the other identity.")
        @Nullable
        String identity;

        @Option(
                names = {"-p", "--password"},
                description = "New password of the other identity (default: ask for it).")
        @Nullable
        String password;

        @Option(
                names = {"-s", "--self"},
                description = "Change your own password. This is the default.")
        boolean self;

        @Option(
                names = {"-c", "--current"},
                description = "Your current password (default: ask for it).")
        @Nullable
        String current;

        @Option(
                names = {"-n", "--new"},
                description = "Your new password (default: ask for it).")
        @Nullable
        String fresh;

        @Override
        public void run() {
            if (identity == null) {
                changeOwn();
            } else {
                changeOther(TextOption.require("--identity", identity));
            }
        }

        private void changeOwn() {
            if (password != null) {
                throw new CommandFailure(
                        "-p is the password of another identity: add --identity NAME, or write your own"
                                + " passwords after -c and -n");
            }
            ManagementClient client = SavedLogin.load().client();
            String own = passwordOf(client.get("current-identity/authenticators"), "your identity");
            ObjectNode body = JsonNodeFactory.instance
                    .objectNode()
                    .put("currentPassword", Passwords.given("-c", current, "current password"))
                    .put("password", Passwords.given("-n", fresh, "new password"));
            client.patch("current-identity/authenticators", own, body);
            System.out.println("changed your password");
        }

        private void changeOther(String other) {
            if (self || current != null || fresh != null) {
                throw new CommandFailure("--identity changes the password of another identity: write it after -p, and"
                        + " leave out -s, -c and -n, which are for your own");
            }
            ManagementClient client = SavedLogin.load().client();
            String id = client.resolve("identities", other);
            String authenticator = passwordOf(client.get("identities/" + id + "/authenticators"), other);
            ObjectNode body = JsonNodeFactory.instance
                    .objectNode()
                    .put("password", Passwords.given("-p", password, "new password of " + other));
            client.patch(COLLECTION, authenticator, body);
            System.out.println("changed the password of " + other);
        }

        private static String passwordOf(JsonNode authenticators, String whose) {
            for (JsonNode each : authenticators) {
                if (each.path("method").asText().equals("updb")) {
                    return each.path("id").asText();
                }
            }
            throw new CommandFailure(whose + " has no password: make one with 'edge create authenticator updb'");
        }
    }

    @Command(name = "cert", description = "Ask an identity to renew its certificate, or to enroll again.")
    static final class UpdateCertificate implements Runnable {
        @Parameters(
                index = "0",
                paramLabel = "ID",
                description = "Id of the authenticator, from 'edge list authenticators'.")
        String id = "";

        @Option(
                names = {"-e", "--request-extend"},
                description = "The identity renews the certificate after its next log-in.")
        boolean extend;

        @Option(
                names = {"-r", "--request-key-roll"},
                description = "The identity also creates a new key for the renewed certificate.")
        boolean rollKey;

        @Option(
                names = {"-x", "--re-enroll"},
                description = "Delete the authenticator at once, and create a new enrollment for the identity.")
        boolean enroll;

        @Option(
                names = {"-d", "--duration"},
                description = "Validity of the new enrollment (default: 24h).")
        String duration = "24h";

        @Mixin
JwtOutput jwt = new JwtOutput();

        @Override
        public void run() {
            if (enroll == (extend || rollKey)) {
                throw new CommandFailure("add either --re-enroll, or --request-extend or --request-key-roll");
            }
            ManagementClient client = SavedLogin.load().client();
            if (enroll) {
                jwt.requireWritable();
                Instant end = Instant.now()
                        .plus(DurationOption.read("--duration", duration))
                        .truncatedTo(ChronoUnit.SECONDS);
                JsonNode made = client.create(
                        COLLECTION + "/" + id + "/re-enroll",
                        JsonNodeFactory.instance.objectNode().put("expiresAt", end.toString()));
                String enrollment = made.path("id").asText();
                jwt.messages().println("created enrollment " + enrollment + " until " + end);
                if (jwt.isRequested()) {
jwt.write(client.get("enrollments/" + enrollment).path("jwt").asText(), jwt.messages()::println);
}
            } else {
                client.create(
                        COLLECTION + "/" + id + "/request-extend",
                        JsonNodeFactory.instance.objectNode().put("rollKeys", rollKey));
                System.out.println("the identity will renew the certificate of authenticator " + id);
            }
        }
    }
}
