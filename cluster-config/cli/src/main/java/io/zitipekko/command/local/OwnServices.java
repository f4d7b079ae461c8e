package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.Table;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.auth.ServiceDetail;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** {@code list services} for a user who is no administrator: what the identities of {@code up} may dial or host. */
public final class OwnServices {
    private OwnServices() {}

    /** Asks the tunneler. If none runs, logs in itself. */
    public static JsonNode list() {
        return LocalTunneler.ask(LocalTunneler.Request.SERVICES)
                .orElseGet(
                        () -> Applications.once(UpIdentity.file(), new CredentialOptions(), ziti -> of(List.of(ziti))));
    }

    /** Blocks. */
    public static JsonNode of(Collection<ZitiContext> identities) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        identities.stream()
                .flatMap(ziti -> Foreground.await(ziti.services(List.of("intercept.v1"))).stream())
                .sorted(Comparator.comparing(ServiceDetail::name))
                .forEach(service -> {
                    ObjectNode row = rows.addObject().put("id", service.id()).put("name", service.name());
                    ArrayNode permissions = row.putArray("permissions");
                    if (service.mayDial()) {
                        permissions.add("Dial");
                    }
                    if (service.mayBind()) {
                        permissions.add("Bind");
                    }
                    row.putObject("config").setAll(service.config());
                });
        return rows;
    }

    public static Table table(JsonNode services) {
        Table table = new Table("NAME", "ADDRESSES", "PORTS", "PERMISSIONS");
        for (JsonNode service : services) {
            JsonNode intercept = service.path("config").path("intercept.v1");
            table.add(
                    service.path("name").asText(),
                    joined(intercept.path("addresses"), JsonNode::asText),
                    joined(intercept.path("portRanges"), OwnServices::ports),
                    joined(service.path("permissions"), JsonNode::asText));
        }
        return table;
    }

    private static String ports(JsonNode range) {
        String low = range.path("low").asText();
        String high = range.path("high").asText();
        return low.equals(high) ? low : low + "-" + high;
    }

    private static String joined(JsonNode list, Function<JsonNode, String> text) {
        return StreamSupport.stream(list.spliterator(), false).map(text).collect(Collectors.joining(", "));
    }
}
