package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.type.ConfigTypes;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The config types that an SDK requests at its log-in, by id or by name (protocol/05 section 5.1). */
public final class WantedConfigTypes {
    private static final String ALL = "all";

    private WantedConfigTypes() {}

    /** Replaces names by ids and drops unknown entries. Returns only {@code all} if the list contains it. */
    public static List<String> ids(ModelView view, List<String> wanted) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        if (wanted.contains(ALL)) {
            return List.of(ALL);
        }
        Set<String> known = new LinkedHashSet<>();
        Collection<ConfigType> types = view.all(ConfigTypes.TYPE);
        for (String name : wanted) {
            types.stream()
                    .filter(type ->
                            type.id().value().equals(name) || type.name().equals(name))
                    .forEach(type -> known.add(type.id().value()));
        }
        return List.copyOf(known);
    }
}
