package io.zitipekko.command.edge.access;

import io.zitipekko.command.JwtOutput;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.TokenFile;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.pki.PkiFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for enrollments: one-time tokens for existing identities. */
public final class EnrollmentCommands {
    private static final String COLLECTION = "enrollments";

    private EnrollmentCommands() {}

    /** {@code edge create enrollment}. */
    @Command(
            name = "enrollment",
            description = "Create an enrollment token for an existing identity.",
            subcommands = {EnrollOnce.class, EnrollWithCa.class, EnrollWithPassword.class})
    public static final class Create {
        private Create() {}
    }

    /** {@code edge re-enroll}. */
    @Command(
            name = "re-enroll",
            description = "Make the certificate of a router invalid, and create a new enrollment token for it.",
            subcommands = RouterAgain.class)
    public static final class Again {
        private Again() {}
    }

    @Command(
            name = "edge-router",
            aliases = {"er", "gateway"},
            description = "A router enrolls again. Its certificate is invalid at once, and older tokens are, too.")
    static final class RouterAgain implements Runnable {
        @Parameters(paramLabel = "ROUTER", description = "Name or id of the router.")
        String router = "";

        @Mixin
JwtOutput jwt = new JwtOutput();

        @Override
        public void run() {
            jwt.requireWritable();
            ManagementClient client = SavedLogin.load().client();
            String path = "edge-routers/" + client.resolve("edge-routers", router);
            client.create(path + "/re-enroll", JsonNodeFactory.instance.objectNode());
            if (jwt.isRequested()) {
jwt.write(client.get(path).path("enrollmentJwt").asText(), jwt.messages()::println);
            } else {
                System.out.println("the router " + router
                        + " enrolls again; 'edge list edge-routers -j' has its token, as" + " enrollmentJwt");
            }
        }
    }

    abstract static class Enrolling extends Creation.Tagged {
        @Parameters(index = "0", paramLabel = "IDENTITY", description = "Name or id of the identity.")
        String identity = "";

        @Option(
                names = {"-d", "--duration"},
                paramLabel = "MINUTES",
                description = "Validity of the token in minutes (default: ${DEFAULT-VALUE}).")
        int minutes = 30;

        @Mixin
        JwtOutput jwt = new JwtOutput();

        void create(String method, Map<String, String> more) {
            prepare(jwt);
            ManagementClient client = client();
            ObjectNode body = JSON.createObjectNode()
                    .put("method", method)
                    .put("identityId", client.resolve("identities", identity))
                    .put(
                            "expiresAt",
                            Instant.now()
                                    .plus(Duration.ofMinutes(minutes))
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString());
            more.forEach(body::put);
            String id = create(COLLECTION, body);
            jwt.write(client.get(COLLECTION + "/" + id).path("jwt").asText(), this::say);
        }
    }

    @Command(name = "ott", description = "The identity gets a certificate from the network.")
    static final class EnrollOnce extends Enrolling {
        @Override
        public void run() {
            create("ott", Map.of());
        }
    }

    @Command(name = "ottca", description = "The identity enrolls with a certificate of an outside authority.")
    static final class EnrollWithCa extends Enrolling {
        @Parameters(index = "1", paramLabel = "CA", description = "Name or id of the authority.")
        String authority = "";

        @Override
        public void run() {
            create("ottca", Map.of("caId", client().resolve("cas", authority)));
        }
    }

    @Command(name = "updb", description = "The identity enrolls with a user name and a password.")
    static final class EnrollWithPassword extends Enrolling {
        @Parameters(index = "1", paramLabel = "USER", description = "User name.")
        String user = "";

        @Override
        public void run() {
            create("updb", Map.of("username", user));
        }
    }
}
