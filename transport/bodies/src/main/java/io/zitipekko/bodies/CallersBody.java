package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.util.List;
import java.util.Optional;

/** Those of the requested identities that may dial a service. */
public record CallersBody(List<Caller> callers) {
    public record Query(@Doc("At most 500.") List<String> identityIds) {}

    public record Caller(
            String identityId,
            String identityName,

            @Doc("Without those that stand for the person and their groups.")
            List<String> roleAttributes,

            @Doc("The name of the person whose device it is.")
            Optional<String> person,

            List<String> groups) {}
}
