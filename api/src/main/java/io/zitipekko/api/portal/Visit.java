package io.zitipekko.api.portal;

import io.zitipekko.actors.controller.login.external.PortalSessions;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.api.dashboard.Search;
import io.zitipekko.api.http.RequestContext;
import java.time.Instant;
import java.util.List;

/** One request of a person's session, with the state in which that session was found valid. */
record Visit(RequestContext request, PortalSessions.Session session, ModelView view) {
    Person person() {
        return session.person();
    }

    Instant now() {
        return request.now();
    }

    Search search() {
        return Search.of(request);
    }

    /** Without a device, so neither a device's roles nor an administrator's rights count. */
    Decider decider() {
        return Decider.of(person());
    }

    Proposal.Author author() {
        return new Proposal.Author("person", person().id().value(), person().name(), request.source());
    }

    List<Identity> devices() {
        return Devices.ends(view, person().id()).stream()
                .flatMap(device -> view.get(Identities.TYPE, device.id()).stream())
                .toList();
    }
}
