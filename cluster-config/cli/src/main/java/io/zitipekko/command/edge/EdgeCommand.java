package io.zitipekko.command.edge;

import io.zitipekko.command.edge.list.ListEntities;
import io.zitipekko.command.quickstart.QuickstartCommand;
import io.zitipekko.command.edge.login.UseCommand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.Table;
import io.zitipekko.command.application.EnrollCommand;
import io.zitipekko.command.edge.access.CaCommands;
import io.zitipekko.command.edge.access.EnrollmentCommands;
import io.zitipekko.command.edge.login.LoginCommand;
import io.zitipekko.command.edge.login.LogoutCommand;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.edge.update.UpdateCommand;
import io.zitipekko.management.ManagementClient;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
DbCommand.class,
ControllerVersion.class,
QuickstartCommand.class,
    PolicyAdvisorCommand.class
})
public final class EdgeCommand {
    private EdgeCommand() {}
}
