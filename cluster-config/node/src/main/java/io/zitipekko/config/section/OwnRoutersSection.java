package io.zitipekko.config.section;

import io.zitipekko.actors.controller.settings.OwnRouterSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The section {@code ownRouters} of a controller. */
public final class OwnRoutersSection {
    private OwnRoutersSection() {}

    public static Optional<OwnRouterSettings> read(Section root) {
        return root.section("ownRouters").map(section -> {
            List<String> names = section.texts("names");
            if (names.isEmpty()) {
                throw section.missing("names");
            }
            return new OwnRouterSettings(names, Path.of(section.requiredPath("tokenFile")));
        });
    }
}
