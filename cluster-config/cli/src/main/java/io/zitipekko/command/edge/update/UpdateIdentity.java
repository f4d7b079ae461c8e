package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.IdentityFields;
import io.zitipekko.management.ManagementClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
