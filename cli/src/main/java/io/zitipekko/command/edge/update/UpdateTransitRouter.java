package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.RouterFields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code edge update transit-router}. */
@Command(name = "transit-router", description = "Update a transit router.")
final class UpdateTransitRouter extends Change.Tagged {
    @Mixin
    RouterFields fields = new RouterFields();

    @Override
    public void run() {
        change(client(), "transit-routers", fields.addTo(JSON.objectNode()).body());
    }
}
