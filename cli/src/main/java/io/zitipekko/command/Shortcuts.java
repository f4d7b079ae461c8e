package io.zitipekko.command;

import io.zitipekko.command.application.EnrollCommand;
import io.zitipekko.command.edge.login.LoginCommand;
import io.zitipekko.command.edge.login.LogoutCommand;
import io.zitipekko.command.edge.login.TokenCommand;
import io.zitipekko.command.edge.login.UseCommand;
import io.zitipekko.command.edge.update.UpdateCommand;
import io.zitipekko.command.fabric.FabricChange;
import io.zitipekko.command.quickstart.QuickstartCommand;
import io.zitipekko.command.run.ControllerCommand;
import io.zitipekko.command.run.RouterCommand;
import java.util.List;
import picocli.CommandLine.Command;

/** OpenZiti's other spellings of commands. The classes that they name do the work. */
final class Shortcuts {
    private Shortcuts() {}

    @Command(name = "update", description = "Update an entity. Omitted options keep their current values.")
    @Subcommands(
            value = {FabricChange.Link.class, FabricChange.Terminator.class},
            renamed = {
                @Subcommands.Renamed(name = "fabric-router", command = FabricChange.Router.class),
                @Subcommands.Renamed(name = "fabric-service", command = FabricChange.Service.class)
            },
            alsoOf = UpdateCommand.class)
    static final class Update {}

    @Command(name = "login", description = "Log in to a controller. Later commands use the saved session.")
    @Subcommands(
            value = {UseCommand.class, TokenCommand.class},
            renamed = @Subcommands.Renamed(name = "forget", command = LogoutCommand.class))
    static final class Login extends LoginCommand {}

    @Command(name = "enroll", description = EnrollCommand.DESCRIPTION)
    @Subcommands(
            renamed = {
                @Subcommands.Renamed(name = "identity", command = EnrollCommand.class),
                @Subcommands.Renamed(name = "edge-router", command = RouterCommand.Enroll.class)
            })
    static final class Enroll extends EnrollCommand {}

    @Command(name = "run", description = "Run a controller or router in the foreground.")
    @Subcommands(
            value = QuickstartCommand.class,
            renamed = {
                @Subcommands.Renamed(name = "controller", command = ControllerCommand.Run.class),
                @Subcommands.Renamed(name = "router", command = RouterCommand.Run.class)
            })
    @FullPackage
    static final class Run {}

    /** The first two words in their usual spelling, for what must be decided before the arguments are parsed. */
    static List<String> usual(String... args) {
        String first = args.length > 0 ? args[0] : "";
        String second = args.length > 1 ? args[1] : "";
        return first.equals("run") || first.equals("edge") && second.equals("quickstart")
                ? List.of(second, "run")
                : List.of(first, second);
    }
}
