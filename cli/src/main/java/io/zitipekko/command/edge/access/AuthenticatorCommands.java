package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.TextOption;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for authenticators: the credentials of single identities. */
public final class AuthenticatorCommands {
    private static final String COLLECTION = "authenticators";

    private AuthenticatorCommands() {}

    /** {@code edge create authenticator}. */
    @Command(
            name = "authenticator",
            description = "Add an authenticator to an identity.",
            subcommands = CreatePassword.class)
    public static final class Create {
        private Create() {}
    }

    @Command(name = "updb", description = "Add a username and password to an identity.")
    static final class CreatePassword extends Creation.Tagged {
        @Parameters(index = "0", paramLabel = "IDENTITY", description = "Name or id of the identity.")
        String identity = "";

        @Parameters(index = "1", paramLabel = "USER", description = "Username.")
        String user = "";

        @Parameters(index = "2", arity = "0..1", paramLabel = "PASSWORD", description = "Password (default: prompt).")
        @Nullable
        String password;

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = JSON.objectNode()
                    .put("method", "updb")
                    .put("identityId", client.resolve("identities", identity))
                    .put("username", user)
                    .put("password", Passwords.given("PASSWORD", password, "new password for " + user));
            create(COLLECTION, body);
        }
    }

    /** {@code edge update authenticator}. */
    @Command(
            name = "authenticator",
            description = "Update an identity's authenticator.",
            subcommands = {UpdatePassword.class, UpdateCertificate.class})
    public static final class Update {
        private Update() {}
    }

    @Command(name = "updb", description = "Change your own password or, with --identity, another identity's.")
    static final class UpdatePassword implements Runnable {
        @Option(names = "--identity", description = "Name or id of the other identity.")
        @Nullable
        String identity;

        @Option(
                names = {"-p", "--password"},
                description = "New password for the other identity (default: prompt).")
        @Nullable
        String password;

        @Option(
                names = {"-s", "--self"},
                description = "Change your own password (the default).")
        boolean self;

        @Option(
                names = {"-c", "--current"},
                paramLabel = "PASSWORD",
                description = "Your current password (default: prompt).")
        @Nullable
        String current;

        @Option(
                names = {"-n", "--new"},
                paramLabel = "PASSWORD",
                description = "Your new password (default: prompt).")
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
                        "-p sets another identity's password: add --identity NAME, or use -c and -n to change your own");
            }
            ManagementClient client = SavedLogin.load().client();
            String own = passwordOf(client.get("current-identity/authenticators"), "your identity");
            ObjectNode body = JsonNodeFactory.instance
                    .objectNode()
                    .put("currentPassword", Passwords.given("-c", current, "current password"))
                    .put("password", Passwords.given("-n", fresh, "new password"));
            client.patch("current-identity/authenticators", own, body);
            Invocation.out().println("changed your password");
        }

        private void changeOther(String other) {
            if (self || current != null || fresh != null) {
                throw new CommandFailure(
                        "--identity sets another identity's password: use -p, not -s, -c or -n, which change your own");
            }
            ManagementClient client = SavedLogin.load().client();
            String id = client.resolve("identities", other);
            String authenticator = passwordOf(client.get("identities/" + id + "/authenticators"), other);
            ObjectNode body = JsonNodeFactory.instance
                    .objectNode()
                    .put("password", Passwords.given("-p", password, "new password for " + other));
            client.patch(COLLECTION, authenticator, body);
            Invocation.out().println("changed the password of " + other);
        }

        private static String passwordOf(JsonNode authenticators, String whose) {
            for (JsonNode each : authenticators) {
                if (each.path("method").asText().equals("updb")) {
                    return each.path("id").asText();
                }
            }
            throw new CommandFailure(whose + " has no password: add one with 'edge create authenticator updb'");
        }
    }

    @Command(name = "cert", description = "Ask an identity to renew its certificate, or re-enroll it.")
    static final class UpdateCertificate implements Runnable {
        @Parameters(index = "0", paramLabel = "ID", description = "Authenticator id, from 'edge list authenticators'.")
        String id = "";

        @Option(
                names = {"-e", "--request-extend"},
                description = "Ask the identity to renew its certificate at its next login.")
        boolean extend;

        @Option(
                names = {"-r", "--request-key-roll"},
                description = "Ask the identity to renew its certificate with a new key.")
        boolean rollKey;

        @Option(
                names = {"-x", "--re-enroll"},
                description = "Delete the authenticator now, and create a new enrollment for the identity.")
        boolean enroll;

        @Option(
                names = {"-d", "--duration"},
                description = "Lifetime of the new enrollment (default: 24h).")
        String duration = "24h";

        @Mixin
        JwtOutput jwt = new JwtOutput();

        @Override
        public void run() {
            if (enroll == (extend || rollKey)) {
                throw new CommandFailure("pass either --re-enroll, or one of --request-extend and --request-key-roll");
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
                jwt.messages().println("created enrollment " + enrollment + ", expires at " + end);
                if (jwt.isRequested()) {
                    jwt.write(
                            client.get("enrollments/" + enrollment).path("jwt").asText(), jwt.messages()::println);
                }
            } else {
                client.create(
                        COLLECTION + "/" + id + "/request-extend",
                        JsonNodeFactory.instance.objectNode().put("rollKeys", rollKey));
                Invocation.out().println("requested certificate renewal for authenticator " + id);
            }
        }
    }
}
