package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.transport.ssh.SshNames;
import java.time.Instant;
import java.util.Optional;

/** Tells whose an instance of a service is. Instance names need not be identity names. */
public final class Instances {
    private Instances() {}

    /** The identity that has this name and may bind the service. For an SSH service, the machine with this address. */
    public static Optional<IdentityId> owner(ModelView view, ServiceId service, String instance) {
        Optional<SshService> ssh = view.get(Services.TYPE, service)
                .filter(_ -> instance.endsWith(SshNames.DOMAIN))
                .flatMap(known -> SshService.of(view, known))
                .filter(SshService::perMachine);
        if (ssh.isPresent()) {
            return new SshAccess(view, Instant.MAX)
                    .hosts(ssh.get()).stream()
                            .filter(host -> SshAccess.address(ssh.get(), host).equals(instance))
                            .findFirst()
                            .map(Identity::id);
        }
        return instance.isEmpty()
                ? Optional.empty()
                : view.find(Identities.TYPE, Identities.BY_NAME, instance)
                        .map(Identity::id)
                        .filter(id -> view.policies().allows(id, service, PolicyType.BIND));
    }

    /** Whether the instance is this host's own, or nobody's. */
    public static boolean admits(ModelView view, ServiceId service, String instance, IdentityId host) {
        return owner(view, service, instance).map(host::equals).orElse(true);
    }
}
