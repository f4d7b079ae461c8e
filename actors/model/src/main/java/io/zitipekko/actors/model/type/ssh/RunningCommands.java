package io.zitipekko.actors.model.type.ssh;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.channel.message.CapabilityLevel;
import java.util.List;

/** The entity type of the commands that run on SSH hosts. Only a host writes its own, with its certificate. A receipt waits for them. */
public final class RunningCommands {
    public static final EntityType.Key<SshCommands> BY_CLIENT =
            new EntityType.Key<>("identities", running -> List.copyOf(running.identities()));

    private static final EntityType.Key<SshCommands> BY_HOST =
            new EntityType.Key<>("id", running -> List.of(running.id().value()));

    public static final EntityType<SshCommands> TYPE = EntityType.named(
                    "ssh-commands", SshCommands.class, IdentityId::new)
            .key(BY_CLIENT)
            .reference(Reference.cascade(BY_HOST, () -> SshHosts.TYPE))
            .sized("identities", running -> running.identities().size())
            .since(CapabilityLevel.LOGOUTS)
            .build();

    private RunningCommands() {}
}
