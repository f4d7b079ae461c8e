package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.HostLabel;
import io.zitipekko.actors.model.type.Identities;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How output shows identities: a device as its owner and its host, such as {@code bob@example.com on laptop}, and any other
 * by its name. These texts are for reading. Commands take the identity's name.
 */
public final class DeviceNames {
    /** What {@link Identities#generatedName} puts after the person's name. */
    private static final Pattern GENERATED = Pattern.compile("-(?:([a-z0-9-]+)-)?([0-9a-f]{8})");

    /** @param suffix tells devices on the same host apart; empty if an administrator has renamed the device */
    private record Machine(String host, String suffix) {}

    private DeviceNames() {}

    public static String of(Entities entities, Identity identity) {
        return Devices.owner(entities, identity.id())
                .map(owner -> SsoAdministrators.isOne(identity)
                        ? owner.name() + " as administrator"
                        : owner.name() + " on " + host(entities, identity, owner))
                .orElse(identity.name());
    }

    /** The id stands for an identity that no longer exists. */
    public static String of(Entities entities, IdentityId id) {
        return entities.get(Identities.TYPE, id)
                .map(identity -> of(entities, identity))
                .orElse(id.value());
    }

    /** The device alone, for a place that names its owner. No other device of the owner has the same text. */
    public static String host(Entities entities, Identity device, Person owner) {
        Machine machine = machine(entities, device, owner);
        if (machine.host().isEmpty()) {
            return "device " + machine.suffix();
        }
        boolean shared = !machine.suffix().isEmpty()
                && devices(entities, owner).stream()
                        .anyMatch(other -> !other.id().equals(device.id())
                                && machine(entities, other, owner).host().equals(machine.host()));
        return shared ? machine.host() + " " + machine.suffix() : machine.host();
    }

    private static List<Identity> devices(Entities entities, Person owner) {
        return Devices.ends(entities, owner.id()).stream()
                .flatMap(device -> entities.get(Identities.TYPE, device.id()).stream())
                .toList();
    }

    private static Machine machine(Entities entities, Identity device, Person owner) {
        String name = device.name();
        Matcher rest = GENERATED.matcher(
                name.startsWith(owner.name()) ? name.substring(owner.name().length()) : "");
        if (!rest.matches()) {
            return new Machine(name, "");
        }
        String label = Objects.requireNonNullElse(rest.group(1), "");
        String reported = HostLabel.of(ReportedHost.of(device).name());
        boolean outdated = !reported.isEmpty() && (label.isEmpty() || hasNamedItself(entities, device, owner));
        return new Machine(outdated ? reported : label, rest.group(2));
    }

    /** A device that joined by SSO has the host name of that day in its name. An invitation's label was somebody's choice. */
    private static boolean hasNamedItself(Entities entities, Identity identity, Person owner) {
        return owner.providerId() != null
                && !SsoAdministrators.isOne(identity)
                && !BrowserDevices.isOne(entities, identity.id())
                && entities.get(Devices.TYPE, identity.id())
                        .filter(device -> device.invitation() == null)
                        .isPresent();
    }
}
