package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.Since;
import java.util.List;
import java.util.Optional;

/** What is unhealthy in a network, and which protections it does without. */
public record StatusBody(
        boolean healthy,
        @JsonUnwrapped HealthBody health,
        @Since("0.3.0") Optional<GapsBody> security,
        @Doc("Why the network has no direct paths. Empty if it has them on.") @Since("0.5.0")
                Optional<String> noDirectPaths,
        @Doc("Those of the controller that answers.") @Since("0.6.0") Optional<BackupsBody> backups,
        @Doc("Fleets whose routers still run an earlier installation.") @Since("0.6.0")
                Optional<List<HealthBody.Problem>> restartsDue,
        @Doc(
                        "A recent restore, and the mistakes in the config files of the routers and of the controller that answers.")
                @Since("0.7.0")
                Optional<List<WarningBody>> warnings) {}
