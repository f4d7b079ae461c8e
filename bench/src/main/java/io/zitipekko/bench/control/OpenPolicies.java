package io.zitipekko.bench.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.Setting;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Creates service policies for the memory and restart benches. Each policy selects all identities and services that the
 * bench has created. There is one policy for every ten identities, and at most ten million memberships of identities. This
 * makes a data model large if it lists each member of each policy. Closing deletes the policies.
 */
final class OpenPolicies implements AutoCloseable {
    private static final int IDENTITIES_PER_POLICY = 10;
    private static final int MAX_MEMBERSHIPS = 10_000_000;

    private final ControlPlane control;
    private final Queue<String> ids = new ConcurrentLinkedQueue<>();

    private OpenPolicies(ControlPlane control) {
        this.control = control;
    }

    static OpenPolicies create(Setting setting, ControlPlane control) {
        control.fill("identities", setting.sizes().identities(), ControlPlane::identity);
        control.fill("services", setting.sizes().services(), ControlPlane::service);
        int identities = setting.sizes().identities();
        int count = Math.min(MAX_MEMBERSHIPS / identities, identities / IDENTITIES_PER_POLICY);
        setting.progress().say("creating %d policies that are open to all of them", count);
        OpenPolicies policies = new OpenPolicies(control);
        try (Load load = new Load(4, control::admin)) {
            load.times(count, (connection, i) -> {
                JsonNode made = connection.post(ApiConnection.MANAGEMENT + "service-policies", body(i).toString());
                policies.ids.add(made.path("id").asText());
            });
        }
        return policies;
    }

    private static ObjectNode body(int i) {
        ObjectNode body = ControlPlane.JSON
                .createObjectNode()
                .put("name", "open-" + System.nanoTime() + "-" + i)
                .put("type", "Dial")
                .put("semantic", "AnyOf");
        body.putArray("identityRoles").add("#bulk");
        body.putArray("serviceRoles").add("#bulk");
        return body;
    }

    @Override
    public void close() {
        int count = ids.size();
        try (Load load = new Load(4, control::admin)) {
            load.times(
                    count,
                    (connection, _) ->
                            connection.delete(ApiConnection.MANAGEMENT + "service-policies/" + ids.remove()));
        }
    }
}
