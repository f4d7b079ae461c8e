package io.zitipekko.actors.controller.settings;

import java.nio.file.Path;
import java.util.List;

/**
 * The routers that are installed together with a controller, as in the chart. They share one token, as a fleet does.
 *
 * @param names each may end in {@code *}
 * @param tokenFile is read for each enrollment, so that it can be replaced
 */
public record OwnRouterSettings(List<String> names, Path tokenFile) {
    public OwnRouterSettings {
        names = List.copyOf(names);
    }

    public boolean includes(String name) {
        return names.stream()
                .anyMatch(own ->
                        own.endsWith("*") ? name.startsWith(own.substring(0, own.length() - 1)) : name.equals(own));
    }
}
