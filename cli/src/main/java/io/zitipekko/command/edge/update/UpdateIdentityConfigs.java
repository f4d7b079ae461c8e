package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge update identity-configs}. */
@Command(
        name = "identity-configs",
        description = "Override a service config for one identity. The override replaces the service's config of"
                + " the same type.")
final class UpdateIdentityConfigs implements Runnable {
    @Parameters(index = "0", paramLabel = "IDENTITY", description = "Name or id of the identity.")
    String identity = "";

    @Parameters(index = "1", paramLabel = "SERVICE", description = "Name or id of the service.")
    String service = "";

    @Parameters(index = "2", paramLabel = "CONFIG", description = "Name or id of the config.")
    String config = "";

    @Option(
            names = {"-r", "--remove"},
            description = "Remove the override.")
    boolean remove;

    @Override
    public void run() {
        ManagementClient client = SavedLogin.load().client();
        client.overrideConfig(
                client.resolve("identities", identity),
                client.resolve("services", service),
                client.resolve("configs", config),
                !remove);
        Invocation.out()
                .println(identity + (remove ? " no longer uses " : " now uses ") + config + " for service " + service);
    }
}
