package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.DurationOption;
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

    @Option(
            names = "--terminator-strategy",
            description =
                    "How to choose among terminators: smartrouting, weighted, random or sticky (default: smartrouting).")
    @Nullable
    String strategy;

    @Option(
            names = "--max-idle-time",
            paramLabel = "DURATION",
            description = "Close circuits that are idle for this long, e.g. 30m (default: 0, never).")
    @Nullable
    String maxIdleTime;

    /** Adds the options that the user gave. */
    public ObjectNode addTo(ObjectNode body, ManagementClient client) {
        if (encryption != null) {
            body.put("encryptionRequired", SwitchOption.read("--encryption", encryption));
        }
        if (maxIdleTime != null) {
            body.put(
                    "maxIdleTimeMillis",
                    DurationOption.read("--max-idle-time", maxIdleTime).toMillis());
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
        return new Given(body)
                .put("terminatorStrategy", strategy)
                .put("roleAttributes", attributes.given())
                .body();
    }
}
