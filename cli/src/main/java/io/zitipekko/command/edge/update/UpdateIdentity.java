package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.IdentityFields;
import io.zitipekko.management.ManagementClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code edge update identity}. */
@Command(name = "identity", description = "Update an identity.")
final class UpdateIdentity extends Change.Tagged {
    @Mixin
    IdentityFields fields = new IdentityFields();

    @Option(
            names = "--disabled",
            arity = "0..1",
            fallbackValue = "true",
            description = "Disable the identity. --disabled=false enables it, also after a lockout.")
    @Nullable
    Boolean disabled;

    @Override
    public void run() {
        ManagementClient client = client();
        ObjectNode body = fields.addTo(JSON.objectNode(), client);
        if (disabled == null) {
            change(client, "identities", body);
            return;
        }
        String id = client.resolve("identities", entity);
        JsonNode answer = client.create(
                "identities/" + id + (disabled ? "/disable" : "/enable"),
                JSON.objectNode().put("durationMinutes", 0));
        addNameAndTags(body);
        report(body.isEmpty() ? answer : client.patch("identities", id, body), "identities");
    }
}
