package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.SwitchOption;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a service, for create and update. */
public final class ServiceFields {
    @Mixin
    RoleAttributes attributes = new RoleAttributes();

    @Option(
            names = {"-c", "--configs"},
            split = ",",
            paramLabel = "CONFIG",
            description = "Configs of the service, by name or id. An update replaces the list; '' clears it.")
    @Nullable
    List<String> configs;

    @Option(
            names = {"-e", "--encryption"},
            paramLabel = "on|off",
            description = "Require end-to-end encryption (default: on).")
    @Nullable
    String encryption;

    @Mixin
    RoutingFields routing = new RoutingFields();

    /** Adds the options that the user gave. */
    public ObjectNode addTo(ObjectNode body, ManagementClient client) {
        if (encryption != null) {
            body.put("encryptionRequired", SwitchOption.read("--encryption", encryption));
        }
        if (configs != null) {
            new Given(body)
                    .put(
                            "configs",
                            configs.stream()
                                    .filter(name -> !name.isBlank())
                                    .map(name -> client.resolve("configs", name.strip()))
                                    .toList());
        }
        return routing.addTo(body).put("roleAttributes", attributes.given()).body();
    }
}
