package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.people.DeviceNames;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of entities in sentences. */
final class Names {

    private static final int MAX_COUNT = 3;

    private Names() {}

    static String quoted(String name) {
        return "'" + name + "'";
    }

    /** The first few names in order, and the number of the others. */
    static String some(Stream<String> names) {
        return some(names, MAX_COUNT);
    }

    static String some(Stream<String> names, int most) {
        List<String> all = names.distinct().sorted().toList();
        return all.stream().limit(most).map(Names::quoted).collect(Collectors.joining(", "))
                + (all.size() > most ? " and " + (all.size() - most) + " more" : "");
    }

    static String router(ModelView view, RouterId id) {
        return view.get(EdgeRouters.TYPE, id).map(EdgeRouter::name).orElse(id.value());
    }

    static String identity(ModelView view, IdentityId id) {
        return DeviceNames.of(view, id);
    }

    static String quoted(ModelView view, Identity identity) {
        return quoted(DeviceNames.of(view, identity));
    }

    static String routers(ModelView view, Collection<RouterId> ids) {
        return some(ids.stream().map(id -> router(view, id)));
    }

    /** Who hosts a terminator, and where. */
    static String host(ModelView view, Terminator terminator) {
        return quoted(hostName(view, terminator)) + " at router " + quoted(router(view, terminator.routerId()));
    }

    /** The hosting identity, or the address of a terminator without one. */
    static String hostName(ModelView view, Terminator terminator) {
        IdentityId host = terminator.hostId();
        return host == null ? terminator.address() : identity(view, host);
    }
}
