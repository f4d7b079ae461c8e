package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.TerminatorFields;
import io.zitipekko.management.ManagementClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code edge update terminator}. */
@Command(name = "terminator", description = "Update a terminator. 'edge list terminators' shows the ids.")
public class UpdateTerminator extends Change.Tagged {
    @Option(names = "--router", description = "New router, by name or id.")
    @Nullable
    String router;

    @Option(names = "--address", description = "New server address, e.g. tcp:localhost:80.")
    @Nullable
    String address;

    @Mixin
    TerminatorFields fields = new TerminatorFields();

    @Override
    public void run() {
        ManagementClient client = client();
        change(
                client,
                "terminators",
                fields.addTo(JSON.objectNode())
                        .put("router", router == null ? null : client.resolveRouter(router))
                        .put("address", address)
                        .body());
    }
}
