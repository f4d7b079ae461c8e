package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge create identity}. */
@Command(name = "identity", description = "Create an identity and its one-time enrollment token.")
final class CreateIdentity extends Creation.Tagged {
    private static final Set<String> KINDS = Set.of("device", "service", "user");

    @Mixin
    Named named = new Named();

    @Parameters(index = "1", arity = "0..1", hidden = true)
    @Nullable
    String second;

    @Mixin
    JwtOutput jwt = new JwtOutput();

    @Option(
            names = {"-A", "--admin"},
            description = "Make the identity an administrator.")
    boolean admin;

    @Option(
            names = "--updb",
            paramLabel = "USER",
            description = "Enroll with this username and a password instead of a certificate.")
    String user = "";

    @Mixin
    IdentityFields fields = new IdentityFields();

    @Override
    public void run() {
        String name = name();
        prepare(jwt);
        ManagementClient client = client();
        String method = user.isBlank() ? "ott" : "updb";
        ObjectNode body =
                JSON.objectNode().put("name", name).put("type", "Default").put("isAdmin", admin);

        if (user.isBlank()) {
            body.putObject("enrollment").put(method, true);
        } else {
            body.putObject("enrollment").put(method, user.strip());
        }
        fields.ignoreEmpty();
        String id = create("identities", fields.addTo(body, client));
        JsonNode enrollment = client.get("identities/" + id).path("enrollment");
        jwt.write(enrollment.path(method).path("jwt").asText(), this::say);
    }

    /** Guides for OpenZiti up to version 1.6 have the kind of identity before the name. It has no effect there either. */
    private String name() {
        if (second == null) {
            return named.name;
        }
        if (!KINDS.contains(named.name)) {
            throw new CommandFailure("too many arguments: '" + second + "' (quote names that contain spaces)");
        }
        return second;
    }
}
