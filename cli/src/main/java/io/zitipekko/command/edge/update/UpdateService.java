package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.ServiceFields;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code edge update service}. */
@Command(name = "service", description = "Update a service.")
final class UpdateService extends Change.Tagged {
    private static final String COLLECTION = "services";
    private static final List<String> FIELDS =
            List.of("name", "terminatorStrategy", "roleAttributes", "configs", "maxIdleTimeMillis", "tags");

    @Mixin
    ServiceFields fields = new ServiceFields();

    @Override
    public void run() {
        ManagementClient client = client();
        ObjectNode body = fields.addTo(JSON.objectNode(), client);
        if (!body.has("encryptionRequired")) {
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
        ObjectNode whole = JSON.objectNode();
        for (String field : FIELDS) {
            if (before.hasNonNull(field)) {
                whole.set(field, before.get(field));
            }
        }
        report(client.replace(COLLECTION, id, whole.setAll(changed)), COLLECTION);
    }
}
