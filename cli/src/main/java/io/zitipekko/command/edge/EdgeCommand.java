package io.zitipekko.command.edge;

import io.zitipekko.command.Subcommands;
import io.zitipekko.command.application.EnrollCommand;
import io.zitipekko.command.edge.access.CaCommands;
import io.zitipekko.command.edge.access.DismissCommand;
import io.zitipekko.command.edge.access.EnrollmentCommands;
import io.zitipekko.command.edge.diagnosis.TracerouteCommand;
import io.zitipekko.command.edge.list.ListEntities;
import io.zitipekko.command.edge.login.LoginCommand;
import io.zitipekko.command.edge.login.LogoutCommand;
import io.zitipekko.command.edge.login.UseCommand;
import io.zitipekko.command.edge.update.UpdateCommand;
import io.zitipekko.command.quickstart.QuickstartCommand;
import picocli.CommandLine.Command;

/** {@code edge …}: administers a network through the management API. */
@Command(name = "edge", description = "Manage identities, services, policies and other entities.")
@Subcommands({
    LoginCommand.class,
    LogoutCommand.class,
    UseCommand.class,
    EnrollCommand.class,
    EnrollmentCommands.Again.class,
    ListEntities.OfEdge.class,
    ShowCommand.class,
    CreateCommand.class,
    UpdateCommand.class,
    CaCommands.VerifyCommand.class,
    DeleteEntities.OfEdge.class,
    DismissCommand.class,
    DbCommand.class,
    ControllerVersion.class,
    QuickstartCommand.class,
    PolicyAdvisorCommand.class,
    TracerouteCommand.class
})
public final class EdgeCommand {
    private EdgeCommand() {}
}
