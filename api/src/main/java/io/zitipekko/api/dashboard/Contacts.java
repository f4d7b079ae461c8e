package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.access.TokenSessionEvent;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.People;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/** When each identity last logged in at this controller, used its dashboard, or was connected to a router. Not stored. Thread-safe. */
final class Contacts {
    /** Nothing earlier is known. */
    final Instant since;

    private final Model model;
    private final Map<IdentityId, Instant> latest = new ConcurrentHashMap<>();

    private final Map<PersonId, Instant> inPortal = new ConcurrentHashMap<>();

    Contacts(Model model, Instant since) {
        this.model = model;
        this.since = since;
    }

    void on(Event event) {
        if (event instanceof SdkEvent sdk) {
            note(sdk.identityId(), Objects.requireNonNullElse(sdk.silentSince(), sdk.at()));
        } else if (event instanceof TokenSessionEvent tokens) {
            note(tokens.identityId(), tokens.at());
        } else if (event instanceof AuthenticationEvent login && login.success() && login.identityId() != null) {
            note(login.identityId(), login.at());
        } else if (event instanceof AuthenticationEvent login && login.success() && login.personId() != null) {
            inPortal.put(login.personId(), login.at());
            ModelView view = model.view();
            if (inPortal.size() > 2 * view.count(People.TYPE)) {
                inPortal.keySet().removeIf(id -> view.get(People.TYPE, id).isEmpty());
            }
        }
    }

    void note(IdentityId identity, Instant at) {
        ModelView view = model.view();
        // A silence is reported some seconds after it began.
        latest.merge(identity, at, BinaryOperator.maxBy(Comparator.<Instant>naturalOrder()));
        if (latest.size() > 2 * view.count(Identities.TYPE)) {
            latest.keySet().removeIf(id -> view.get(Identities.TYPE, id).isEmpty());
        }
    }

    Optional<Instant> of(IdentityId identity) {
        return Optional.ofNullable(latest.get(identity));
    }

    /** The last login to the portal. */
    Optional<Instant> of(PersonId person) {
        return Optional.ofNullable(inPortal.get(person));
    }
}
