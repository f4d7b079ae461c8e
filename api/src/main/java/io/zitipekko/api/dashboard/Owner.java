package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.people.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who can have access: a person with their devices, or a single identity.
 *
 * @param person null for a single identity
 */
record Owner(String name, @Nullable Person person, List<Identity> identities) {

    /** @param kind {@code person} or {@code identity}, which is also the name of its page */
    record Ref(String kind, String name) {}

    static Owner of(Identity identity) {
        return new Owner(identity.name(), null, List.of(identity));
    }

    static Owner of(Subject subject) {
        return new Owner(subject.name(), subject.person(), subject.identities());
    }

    Ref ref() {
        return new Ref(person == null ? "identity" : "person", name);
    }
}
