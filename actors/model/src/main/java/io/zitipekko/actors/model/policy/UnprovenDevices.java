package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.transport.verified.Verification;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the warnings for a grant whose holder has devices that cannot make verified connections, such as OpenZiti's tunnelers. The holder
 * is a person or an identity. There are two cases:
 *
 * <ul>
 *   <li>The service requires verified connections, so the grant will not work on those devices: {@link #refusal}.
 *   <li>The service verifies only those who can, and has no trusted router, so a router could pose as those devices: {@link #lifting}.
 * </ul>
 *
 * An instance reads one view of the model, and is not thread-safe.
 */
public final class UnprovenDevices {
    private static final int MAX_NAMED = 5;

    private final ModelView view;
    private final AutoVerification rule;

    public UnprovenDevices(ModelView view) {
        this.view = view;
        this.rule = new AutoVerification(view);
    }

    /** The first few of the holder's identities that the service would refuse. */
    public List<Identity> of(EntityId holder, Service service) {
        return !VerifiedServices.requires(view, service)
                ? List.of()
                : identities(holder)
                        .flatMap(id -> view.get(Identities.TYPE, id).stream())
                        .filter(this::cannotProve)
                        .limit(MAX_NAMED)
                        .toList();
    }

    /** Both warnings, for the person who is about to give the grant. Empty if neither applies. */
    public Optional<String> warning(EntityId holder, Service service) {
        return Stream.concat(lifting(holder, service).stream(), refusal(holder, service).stream())
                .reduce((first, second) -> first + " " + second);
    }

    /** Names the devices on which the grant will not work; empty if there is none. */
    public Optional<String> refusal(EntityId holder, Service service) {
        List<Identity> refused = of(holder, service);
        if (refused.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("A grant of " + service.name() + " will not work on " + hosts(refused.stream())
                + ": the service accepts only verified connections, which OpenZiti's tunnelers cannot make."
                + " Use a device that has joined with 'ziti-pekko up', or ask an administrator.");
    }

    /**
     * Says that the grant lifts verification for its holder's apps, or will once the holder has added one.
     */
    public Optional<String> lifting(EntityId holder, Service service) {
        if (!AutoVerification.isOn(view, service) || !rule.grantLacksTrust(service)) {
            return Optional.empty();
        }
        String apps = hosts(identities(holder)
                .filter(rule::lacksProof)
                .limit(MAX_NAMED)
                .flatMap(id -> view.get(Identities.TYPE, id).stream()));
        boolean mayAdd = provider(holder).filter(SsoProvider::allowsApps).isPresent()
                && (holder instanceof PersonId
                        || view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, holder)
                                .isEmpty());
        return apps.isEmpty() && !mayAdd
                ? Optional.empty()
                : Optional.of("No trusted router leads to " + service.name()
                        + ". So with a grant, a hostile router could pose as "
                        + (apps.isEmpty()
                                ? "its holder, if they add one of OpenZiti's tunnelers, which cannot prove themselves."
                                : apps + ", which cannot prove itself."));
    }

    private Optional<SsoProvider> provider(EntityId holder) {
        return holder instanceof PersonId
                ? view.get(People.TYPE, holder).flatMap(person -> SsoProviders.of(view, person))
                : LoginPeriods.provider(view, new IdentityId(holder.value()));
    }

    /** The names of the devices as their owner knows them. */
    private String hosts(Stream<Identity> devices) {
        return devices.map(identity -> Devices.owner(view, identity.id())
                        .map(owner -> DeviceNames.host(view, identity, owner))
                        .orElse(identity.name()))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /**
     * Whether an identity cannot make verified connections. Our SDK makes them even if the identity is not marked as able to. But a device
     * that has enrolled itself lacks that mark only if it really cannot.
     */
    private boolean cannotProve(Identity identity) {
        return rule.cause(identity.id())
                .filter(cause -> cause == AutoVerification.Cause.SELF_ENROLLED || !hasProvingSdk(identity))
                .isPresent();
    }

    public static boolean hasOurSdk(Identity identity) {
        return "ziti-pekko-sdk".equals(identity.sdkInfo().get("type"));
    }

    static boolean hasProvingSdk(Identity identity) {
        return hasOurSdk(identity)
                && !Verification.UNABLE_BUILD.equals(identity.sdkInfo().get("branch"));
    }

    private Stream<IdentityId> identities(EntityId holder) {
        return holder instanceof PersonId person
                ? Devices.ends(view, person).stream().map(Device::id)
                : Stream.of(new IdentityId(holder.value()));
    }
}
