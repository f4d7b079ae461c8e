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
import io.zitipekko.transport.text.TypedText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells whose an instance of a service is. Instance names need not be identity names. */
public final class Instances {
    private Instances() {}

    /** The identity that may bind the service and has this name, or else has it with capitals. For an SSH service, the machine with this address. */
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
        // Without the second look-up, another host could bind the name in lower case, and get the dials that tunnelers
        // mean for its owner.
        return Stream.concat(
                        view.find(Identities.TYPE, Identities.BY_NAME, instance).stream(),
                        view.findAll(Identities.TYPE, Identities.BY_FOLDED_NAME, instance).stream())
                .map(Identity::id)
                .filter(id -> view.policies().allows(id, service, PolicyType.BIND))
                .findFirst();
    }

    /**
     * The terminators of exactly this instance. Without any, those of the only instance that differs in case or accents' spelling,
     * because a tunneler may take it from a host name, whose capitals DNS does not keep. Both must have the same owner.
     */
    public static List<Terminator> meant(
            ModelView view, ServiceId service, String instance, Stream<Terminator> terminators) {
        Map<String, List<Terminator>> alike = terminators
                .filter(each -> TypedText.folded(each.instanceId()).equals(TypedText.folded(instance)))
                .collect(Collectors.groupingBy(Terminator::instanceId));
        if (alike.containsKey(instance)) {
            return alike.get(instance);
        }
        return alike.entrySet().stream()
                .filter(only ->
                        alike.size() == 1 && owner(view, service, only.getKey()).equals(owner(view, service, instance)))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(List.of());
    }

    /** Whether the instance is this host's own, or nobody's. */
    public static boolean admits(ModelView view, ServiceId service, String instance, IdentityId host) {
        return owner(view, service, instance).map(host::equals).orElse(true);
    }
}
