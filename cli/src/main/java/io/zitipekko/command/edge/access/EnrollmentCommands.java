package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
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
    @Command(name = "re-enroll", description = "Re-enroll a router.", subcommands = RouterAgain.class)
    public static final class Again {
        private Again() {}
    }

    @Command(
            name = "edge-router",
            aliases = {"er", "gateway"},
            description = "Create a new enrollment token for an edge router. Its certificate and older tokens are"
                    + " invalidated immediately.")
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
                Invocation.out()
                        .println("router " + router
                                + " can now re-enroll; its token is enrollmentJwt in 'edge list edge-routers -j'");
            }
        }
    }

    abstract static class Enrolling extends Creation.Tagged {
        @Parameters(index = "0", paramLabel = "IDENTITY", description = "Name or id of the identity.")
        String identity = "";

        @Option(
                names = {"-d", "--duration"},
                paramLabel = "MINUTES",
                description = "Token lifetime in minutes (default: ${DEFAULT-VALUE}).")
        int minutes = 30;

        @Mixin
        JwtOutput jwt = new JwtOutput();

        void create(String method, Map<String, String> more) {
            prepare(jwt);
            ManagementClient client = client();
            ObjectNode body = JSON.objectNode()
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

    @Command(name = "ott", description = "Create a one-time token for a certificate from the network's CA.")
    static final class EnrollOnce extends Enrolling {
        @Override
        public void run() {
            create("ott", Map.of());
        }
    }

    @Command(name = "ottca", description = "Create a one-time token for enrollment with a third-party CA certificate.")
    static final class EnrollWithCa extends Enrolling {
        @Parameters(index = "1", paramLabel = "CA", description = "Name or id of the CA.")
        String authority = "";

        @Override
        public void run() {
            create("ottca", Map.of("caId", client().resolve("cas", authority)));
        }
    }

    @Command(name = "updb", description = "Create a one-time token for enrollment with a username and password.")
    static final class EnrollWithPassword extends Enrolling {
        @Parameters(index = "1", paramLabel = "USER", description = "Username.")
        String user = "";

        @Override
        public void run() {
            create("updb", Map.of("username", user));
        }
    }
}
