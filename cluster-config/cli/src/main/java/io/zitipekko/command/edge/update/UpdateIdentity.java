package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.IdentityFields;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code edge update identity}. */
@Command(name = "identity", description = "Update an identity.")
final class UpdateIdentity extends Change.Tagged {
    @Mixin
IdentityFields fields = new IdentityFields();

@Override
public void run() {
ManagementClient client = client();
change(client, "identities", fields.addTo(JSON.createObjectNode(), client));
    }
}
