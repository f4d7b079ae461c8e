package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.bodies.schema.Doc;
import java.util.List;

/** What is unhealthy in a network, and which protections it does without. */
public record StatusBody(
        boolean healthy,
        @JsonUnwrapped HealthBody health,
        GapsBody security,

        @Doc("Why the network has no direct paths. Empty if it has them on.")
        String noDirectPaths,

        @Doc("Those of the controller that answers.") BackupsBody backups,

        @Doc("Fleets whose routers still run an earlier installation.")
        List<HealthBody.Problem> restartsDue,

        @Doc(
                "A recent restore, old clients, and the mistakes in the config files of the routers and of the controller that answers.")
        List<WarningBody> warnings,

        @Doc("While there is one, the network serves only administrators.")
        List<RestoreBody> unconfirmedRestores) {}
