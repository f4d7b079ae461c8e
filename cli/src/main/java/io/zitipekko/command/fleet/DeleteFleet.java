package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet delete}. */
@Command(name = "delete", description = "Delete a fleet and invalidate its token.")
final class DeleteFleet implements Runnable {
    @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
    String fleet = "";

    @Option(names = "--with-routers", description = "Also delete its routers (default: keep them).")
    boolean routers;

    @Override
    public void run() {
        ManagementClient client = SavedLogin.load().client();
        String path = NamedFleet.path(client, fleet);
        if (routers) {
            // Revoke first, so that no router comes back.
            client.fabric("DELETE", path + "/token", null);
            JsonNode page = client.fabric("GET", path + "/routers?limit=500", null);
            while (!page.isEmpty()) {
                for (JsonNode router : page) {
                    // Another administrator may have deleted it meanwhile.
                    client.deleteIfPresent("edge-routers", router.path("id").asText());
                    Invocation.out()
                            .println("deleted router " + router.path("name").asText());
                }
                page = client.fabric("GET", path + "/routers?limit=500", null);
            }
        }
        client.fabric("DELETE", path, null);
        Invocation.out().println("deleted fleet " + fleet);
    }
}
