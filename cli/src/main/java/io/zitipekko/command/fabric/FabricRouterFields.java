package io.zitipekko.command.fabric;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Given;
import io.zitipekko.command.edge.RouterFields;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a router, for {@code fabric create} and {@code fabric update}. */
final class FabricRouterFields {
    @Mixin
    RouterFields common = new RouterFields();

    @Option(
            names = "--config",
            split = ",",
            paramLabel = "CONFIG",
            description = "Configs of the router, by name or id.")
    @Nullable
    List<String> configs;

    @Option(
            names = "--bootstrap-ctrl-chan-listener",
            paramLabel = "ADDRESS[=GROUP,...]",
            description = "Address at which OpenZiti's controllers dial the router. May be repeated.")
    List<String> listeners = List.of();

    /** Adds the options that the user gave. */
    Given addTo(ObjectNode body, ManagementClient client) {
        for (String listener : listeners) {
            String[] parts = listener.split("[=,]");
            ArrayNode groups = body.withObjectProperty("ctrlChanListeners").putArray(parts[0]);
            Stream.of(parts).skip(1).forEach(groups::add);
        }
        List<String> ids = configs == null
                ? null
                : configs.stream()
                        .filter(name -> !name.isBlank())
                        .map(name -> client.inEdge().resolve("configs", name))
                        .toList();
        return common.addTo(body).put("configs", ids);
    }
}
