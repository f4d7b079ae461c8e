package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.util.List;

/** The routers that may carry the keys of ends without proof. */
public record TrustedRoutersBody(
        @Doc("False only at a controller of 0.7.0 that has them off.")
        boolean enabled,

        List<Router> routers) {
    public record Router(
            String id,
            String name,

            @Doc("The controller in whose process it runs; empty if an administrator has named it.")
            String controller) {}
}
