package io.zitipekko.actors.controller.status;

import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import java.util.Optional;

/**
 * An open circuit that may not continue in some state of the model.
 *
 * @param dialer empty if a router dialed without an identity
 * @param reason for people
 */
public record LostCircuit(Optional<IdentityId> dialer, ServiceId service, String reason) {}
