package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the devices on which a grant cannot work. A grant does not lift {@link AutoVerification}, so the service's hosts go on
 * refusing clients without proof. Not thread-safe.
 */
public final class UnprovenDevices {
    private static final int FEW = 5;

    private final ModelView view;
    private final AutoVerification rule;
    private final Map<Service, Boolean> demanding = new HashMap<>();

    public UnprovenDevices(ModelView view) {
        this.view = view;
        this.rule = new AutoVerification(view);
    }

    /** The first few of the holder's identities that the service would refuse. The holder is a person or an identity. */
    public List<Identity> of(EntityId holder, Service service) {
        List<Identity> unproven = identities(holder)
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .filter(this::cannotProve)
                .limit(FEW)
                .toList();
        return !unproven.isEmpty() && demanding.computeIfAbsent(service, this::demandsProof) ? unproven : List.of();
    }

    /** The same as a sentence for the holder and for approvers; empty if there is no such device. */
    public Optional<String> warning(EntityId holder, Service service) {
        List<String> names = of(holder, service).stream()
                .map(identity -> Devices.owner(view, identity.id())
                        .map(owner -> DeviceNames.host(view, identity, owner))
                        .orElse(identity.name()))
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("A grant of " + service.name() + " will not work on " + String.join(", ", names)
                        + ": the service accepts only verified connections, which OpenZiti's apps cannot make."
                        + " Use a device that has joined with 'ziti-pekko up'.");
    }

    /** Our SDK proves itself without the mark too. But {@code up} leaves the mark out only if it cannot. */
    private boolean cannotProve(Identity identity) {
        return rule.cause(identity.id())
                .filter(cause -> cause == AutoVerification.Cause.SELF_ENROLLED
                        || !"ziti-pekko-sdk".equals(identity.sdkInfo().get("type")))
                .isPresent();
    }

    private Stream<IdentityId> identities(EntityId holder) {
        return holder instanceof PersonId person
                ? Devices.ends(view, person).stream().map(Device::id)
                : Stream.of(new IdentityId(holder.value()));
    }

    /** Under {@code auto}, only an own end demands it. A host that has yet to enroll will probably be one. */
    private boolean demandsProof(Service service) {
        if (!AutoVerification.isOn(view, service)) {
            return VerifiedServices.requires(view, service);
        }
        Set<IdentityId> hosts = view.policies().identities(service.id(), PolicyType.BIND);
        return rule.demandsProof(service, PolicyType.DIAL, "")
                && (hosts.isEmpty()
                        || hosts.stream().anyMatch(host -> !rule.lifts(host) || AutoVerification.isOwn(view, host)));
    }
}
