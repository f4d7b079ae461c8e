package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.VerifiedServices;

/**
 * One of the connections that a dial depends on.
 *
 * @param kind {@code api}, {@code cluster}, {@code control}, {@code edge}, {@code link} or {@code service}
 * @param protection the TLS version and group, or why they are unknown. For a service connection, what its ends prove
 * @param seenBy whose word this is; empty if it is unknown
 */
public record Connection(String kind, String from, String to, String protection, String seenBy) {

    /** What a service demands of the ends of its connections. */
    public static String ends(ModelView view, Service service) {
        if (VerifiedServices.requires(view, service)) {
            return "verification required";
        }
        return service.encryptionRequired() ? "encrypted, verification optional" : "encryption not required";
    }
}
