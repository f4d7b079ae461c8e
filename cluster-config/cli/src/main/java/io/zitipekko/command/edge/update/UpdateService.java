package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.SwitchOption;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code edge update service}. */
@Command(name = "service", description = "Change a service.")
final class UpdateService extends Change.Tagged {
    private static final String COLLECTION = "services";
    private static final List<String> FIELDS =
            List.of("name", "terminatorStrategy", "roleAttributes", "configs", "maxIdleTimeMillis", "tags");

    @Option(
            names = {"-a", "--role-attributes"},
            split = ",",
            description = "New role attributes; '' for none.")
    @Nullable
    List<String> attributes;

    @Option(
            names = {"-c", "--configs"},
            split = ",",
            description = "New configs (names or ids) in place of the present ones; '' for none.")
    @Nullable
    List<String> configs;

    @Option(
            names = {"-e", "--encryption"},
            paramLabel = "on|off",
            description = "Require end-to-end encryption.")
    @Nullable
    String encryption;

    @Option(
            names = "--terminator-strategy",
            description = "Choice between several hosts: smartrouting, weighted, random or sticky.")
    @Nullable
    String strategy;

    @Option(
            names = "--max-idle-time",
            paramLabel = "DURATION",
            description = "Close connections that carry no data for this time, e.g. 30m; 0: never.")
    @Nullable
    String maxIdleTime;

    @Override
    public void run() {
        Boolean encrypted = encryption == null ? null : SwitchOption.read("--encryption", encryption);
        ObjectNode body = new Given(JSON.createObjectNode())
                .put("encryptionRequired", encrypted)
                .put("terminatorStrategy", strategy)
                .put("roleAttributes", attributes)
                .body();
        if (maxIdleTime != null) {
            body.put(
                    "maxIdleTimeMillis",
                    DurationOption.read("--max-idle-time", maxIdleTime).toMillis());
        }
        ManagementClient client = client();
        new Given(body).put("configs", ids(client, "configs", configs));
        if (encrypted == null) {
            change(client, COLLECTION, body);
        } else {
            complete(body);
            replace(client, body);
        }
    }

    /** Sends the whole service, because controllers ignore {@code encryptionRequired} in a PATCH. */
    private void replace(ManagementClient client, ObjectNode changed) {
        String id = client.resolve(COLLECTION, entity);
        JsonNode before = client.get(COLLECTION + "/" + id);
        ObjectNode whole = JSON.createObjectNode();
        for (String field : FIELDS) {
            if (before.hasNonNull(field)) {
                whole.set(field, before.get(field));
            }
        }
        report(client.replace(COLLECTION, id, whole.setAll(changed)), COLLECTION);
    }
}
