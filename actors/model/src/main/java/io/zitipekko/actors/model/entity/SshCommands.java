package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.IdentityId;
import java.util.Set;

/**
 * Whose commands run on an SSH host, as it has reported last.
 *
 * @param id that of the host's identity
 * @param identities ids of the clients
 */
public record SshCommands(IdentityId id, Meta meta, Set<String> identities) implements Entity {
    public SshCommands {
        identities = Immutable.sorted(identities);
    }
}
