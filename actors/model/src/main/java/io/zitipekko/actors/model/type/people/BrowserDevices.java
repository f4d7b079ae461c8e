package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.RemovedControllers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The device as which the web gateway dials for a person. All their browsers share it, and each controller has a certificate
 * of its own for it. Pure.
 */
public final class BrowserDevices {
    /** The tag of such a certificate, with the id of its controller. */
    public static final String CONTROLLER_TAG = "ziti-pekko-gateway";

    public static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(90);

    /** On the device and not on its identity, whose tags administrators can change. */
    static final String TAG = "browser";

    private BrowserDevices() {}

    public static boolean isOne(Device device) {
        return device.meta().tags().containsKey(TAG);
    }

    public static boolean isOne(Entities entities, IdentityId id) {
        return entities.get(Devices.TYPE, id).filter(BrowserDevices::isOne).isPresent();
    }

    /** Empty until they first open a web app. */
    public static Optional<Device> of(Entities entities, PersonId person) {
        return Devices.of(entities, person).stream()
                .filter(BrowserDevices::isOne)
                .findFirst();
    }

    /**
     * The changes that start the device's login period.
     *
     * @param id for the device, if the person has none yet
     */
    public static List<Change> login(
            Entities entities, Person person, SsoProvider provider, IdentityId id, Instant loginAt, Instant now) {
        Device device = of(entities, person.id()).orElse(null);
        if (device == null) {
            Device created = new Device(id, Entity.Meta.created(now, Map.of(TAG, true)), person.id(), loginAt, null);
            return Devices.create(person, created, TAG, provider.authPolicyId());
        }
        return device.loggedOutAt() == null
                        && device.lastLogin() != null
                        && !device.lastLogin().isBefore(loginAt)
                ? List.of()
                : List.of(new Change.Put<>(
                        Devices.TYPE,
                        device.loggedIn(loginAt).withMeta(device.meta().touched(now)),
                        device));
    }

    /** Deletes the certificates that have expired, and those of removed controllers. */
    public static Stream<Change> due(ModelView view, Instant now) {
        return view.all(Devices.TYPE).stream()
                .filter(BrowserDevices::isOne)
                .flatMap(device -> view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, device.id()).stream())
                .filter(own -> own.meta().tags().get(CONTROLLER_TAG) instanceof String controller
                        && (isOfRemoved(view, controller)
                                || !own.meta()
                                        .createdAt()
                                        .plus(CERTIFICATE_LIFETIME)
                                        .isAfter(now)))
                .map(own -> new Change.Delete(Authenticators.TYPE, own.id()));
    }

    private static boolean isOfRemoved(Entities entities, String controller) {
        return EntityId.isPossible(controller)
                && entities.get(RemovedControllers.TYPE, new ControllerId(controller))
                        .isPresent();
    }
}
