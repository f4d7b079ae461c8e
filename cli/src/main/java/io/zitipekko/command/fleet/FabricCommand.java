package io.zitipekko.command.fleet;

import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.DbCommand;
import io.zitipekko.command.edge.DeleteEntities;
import io.zitipekko.command.edge.list.ListEntities;
import io.zitipekko.command.fabric.FabricChange;
import io.zitipekko.command.fabric.FabricCreation;
import io.zitipekko.command.fabric.InspectCommand;
import io.zitipekko.command.fabric.StreamCommand;
import io.zitipekko.command.fabric.ValidateCommand;
import picocli.CommandLine.Command;

/** {@code fabric …}: fleets of routers, events and validations, over the API with the saved log-in. */
@Command(name = "fabric", description = "Inspect and manage routers, links, circuits and fleets.")
@Subcommands({
    ListEntities.OfFabric.class,
    FabricCreation.class,
    FabricChange.class,
    DeleteEntities.OfFabric.class,
    InspectCommand.class,
    DbCommand.class,
    FabricCommand.Fleet.class,
    StreamCommand.class,
    ValidateCommand.class
})
public final class FabricCommand {
    private FabricCommand() {}

    @Command(
            name = "fleet",
            description = "Manage fleets: groups of routers that share one enrollment token and are operated together.")
    @Subcommands({
        CreateFleet.class,
        ListFleet.class,
        UpdateFleet.class,
        FleetToken.Write.class,
        FleetToken.Revoke.class,
        RollingCommand.Quiesce.class,
        RollingCommand.Dequiesce.class,
        RollingCommand.Restart.class,
        RollingCommand.Renew.class,
        DeleteFleet.class
    })
    static final class Fleet {}
}
