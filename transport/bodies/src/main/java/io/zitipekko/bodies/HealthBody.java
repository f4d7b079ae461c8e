package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.util.List;
import java.util.stream.Stream;

/** What is unhealthy in a network, as one controller sees it. */
public record HealthBody(
        Section controllers,
        Section routers,
        Section services,
        Section certificates,
        Section webhooks,
        Section providers) {
    public record Section(
            int total,
            @Doc("The number of all problems.") int unhealthy,
            @Doc("The first of them.") List<Problem> problems) {}

    public record Problem(String name, String text) {}

    public boolean healthy() {
        return Stream.of(controllers, routers, services, certificates, webhooks, providers)
                .allMatch(section -> section.unhealthy() == 0);
    }
}
