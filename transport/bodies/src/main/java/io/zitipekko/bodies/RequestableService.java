package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.util.List;

/** A service that the caller may ask for. */
public record RequestableService(
        String id,
        String name,

        @Doc("The names and ranges at which clients reach it.")
        List<String> addresses,

        @Doc("The longest duration, such as 8h.") String mayAskFor) {}
