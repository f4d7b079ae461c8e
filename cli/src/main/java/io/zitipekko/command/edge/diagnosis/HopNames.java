package io.zitipekko.command.edge.diagnosis;

import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.tunneler.diagnosis.Hops;

/** Finds the names of the routers on a circuit. Blocks. */
final class HopNames {
    private HopNames() {}

    static String of(ZitiContext ziti, String id) {
        return Hops.ownRouterName(ziti, id).orElseGet(() -> of(id));
    }

    /** The saved login may know the others. */
    static String of(String id) {
        String filter = "id=" + ManagementClient.quoted(id);
        try {
            return SavedLogin.load()
                    .client()
                    .listFabric("routers", filter)
                    .at("/data/0/name")
                    .asText(id);
        } catch (CommandFailure | ManagementException notAnAdministrator) {
            return id;
        }
    }
}
