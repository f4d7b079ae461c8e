package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code edge update terminator}. */
@Command(name = "terminator", description = "Change a terminator; 'edge list terminators' shows the ids.")
final class UpdateTerminator extends Change.Tagged {
    @Option(names = "--router", description = "New router (name or id).")
    @Nullable
    String router;

    @Option(names = "--address", description = "New address of the server, e.g. tcp:localhost:80.")
    @Nullable
    String address;

    @Option(names = "--binding", description = "Part of the router that connects to the server.")
    @Nullable
    String binding;

    @Option(
            names = {"-c", "--cost"},
            description = "Cost, 0 to 65535. Dials prefer terminators with a low cost.")
    @Nullable
    Integer cost;

    @Option(
            names = {"-p", "--precedence"},
            converter = Choice.Precedence.class,
            description = "Precedence: default, required or failed.")
    @Nullable
    String precedence;

    @Override
    public void run() {
        ManagementClient client = client();
        change(
                client,
                "terminators",
                new Given(JSON.createObjectNode())
                        .put("router", router == null ? null : client.resolveRouter(router))
                        .put("address", address)
                        .put("binding", binding)
                        .put("cost", cost)
                        .put("precedence", precedence)
                        .body());
    }
}
