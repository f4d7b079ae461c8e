package io.zitipekko.api.management.router;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.api.management.entity.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the fields of routers that the management API and the fabric API have in common. protocol/06 sections 6.4 and 7. */
public final class RouterFields {
    private static final String LISTENERS = "ctrlChanListeners";

    private RouterFields() {}

    public static List<ConfigId> configs(Fields<EdgeRouter> fields) {
        return fields
                .texts(
                        "configs",
                        router -> router.configs().stream().map(ConfigId::value).toList())
                .stream()
                .distinct()
                .map(config -> Fields.id("configs", config, ConfigId::new))
                .toList();
    }

    /** A PUT without the field keeps it, because OpenZiti's tools do not know it. */
    public static List<String> allowedNames(Fields<EdgeRouter> fields) {
        EdgeRouter before = fields.before();
        return before != null && !fields.has(AllowedNames.FIELD)
                ? before.allowedNames()
                : fields.texts(AllowedNames.FIELD, EdgeRouter::allowedNames);
    }

    /** Addresses at which the router waits for controllers, each with its groups. */
    public static Map<String, List<String>> ctrlChanListeners(Fields<EdgeRouter> fields) {
        return fields.get(LISTENERS, RouterFields::listeners, EdgeRouter::ctrlChanListeners, Map.of());
    }

    private static Map<String, List<String>> listeners(JsonNode value) {
        Fields.map(LISTENERS, value);
        Map<String, List<String>> out = new LinkedHashMap<>();
        value.fields()
                .forEachRemaining(field -> out.put(
                        field.getKey(),
                        field.getValue().isNull() ? List.of() : Fields.texts(LISTENERS, field.getValue())));
        return out;
    }
}
