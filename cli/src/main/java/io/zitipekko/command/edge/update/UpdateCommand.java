package io.zitipekko.command.edge.update;

import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.access.AuthPolicyCommands;
import io.zitipekko.command.edge.access.AuthenticatorCommands;
import io.zitipekko.command.edge.access.CaCommands;
import io.zitipekko.command.edge.access.PostureCheckChange;
import io.zitipekko.command.edge.access.SignerCommands;
import picocli.CommandLine.Command;

/** {@code edge update KIND …}. */
@Command(
        name = "update",
        description = "Update an entity. Omitted options keep their current values, not the defaults.")
@Subcommands({
    UpdateIdentity.class,
    UpdatePerson.class,
    UpdateRouter.class,
    UpdateTransitRouter.class,
    UpdateService.class,
    UpdateConfig.class,
    UpdateConfig.Type.class,
    UpdatePolicy.OfServices.class,
    UpdatePolicy.OfEdgeRouters.class,
    UpdatePolicy.OfServicesAtEdgeRouters.class,
    UpdateTerminator.class,
    UpdateIdentityConfigs.class,
    AuthPolicyCommands.Update.class,
    SignerCommands.Update.class,
    PostureCheckChange.class,
    CaCommands.Update.class,
    AuthenticatorCommands.Update.class
})
public final class UpdateCommand {
    private UpdateCommand() {}
}
