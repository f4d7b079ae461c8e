package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.transport.ssh.SshNames;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** The same for all instances that differ only in case. */
    public static String key(String instance) {
        return instance.toLowerCase(Locale.ROOT);
    }

    /**
     * The terminators of exactly this instance. If it has no owner either, those of the only instance that differs in case, because
     * a tunneler may take it from a host name, whose capitals DNS does not keep.
     */
    public static List<Terminator> meant(
            ModelView view, ServiceId service, String instance, Stream<Terminator> terminators) {
        Map<String, List<Terminator>> alike = terminators
                .filter(each -> key(each.instanceId()).equals(key(instance)))
                .collect(Collectors.groupingBy(Terminator::instanceId));
        if (alike.containsKey(instance)) {
            return alike.get(instance);
        }
        return alike.size() == 1 && owner(view, service, instance).isEmpty()
                ? alike.values().iterator().next()
                : List.of();
    }

    /** Whether the instance is this host's own, or nobody's. */
    public static boolean admits(ModelView view, ServiceId service, String instance, IdentityId host) {
        return owner(view, service, instance).map(host::equals).orElse(true);
    }
}
