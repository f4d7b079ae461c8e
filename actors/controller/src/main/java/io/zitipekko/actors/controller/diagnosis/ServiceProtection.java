package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.transport.text.RefusalText;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what protects a service connection, and which path it takes. */
public final class ServiceProtection {
    private ServiceProtection() {}

    /** What a service demands of the ends of its connections. */
    public static String ends(ModelView view, Service service) {
        if (VerifiedServices.requires(view, service)) {
            return "verification required";
        }
        if (AutoVerification.isOn(view, service)) {
            AutoVerification rule = new AutoVerification(view);
            return "encrypted, verification auto"
                    + liftedBy(Stream.of(PolicyType.values()).flatMap(type -> rule.lifters(service, type).stream()));
        }
        return service.encryptionRequired() ? "encrypted, verification optional" : "encryption not required";
    }

    /** @param required whether both ends must prove themselves */
    record Ends(String text, boolean required) {}

    /** What holds between this client, or any own end, and this host. */
    static Ends ends(ModelView view, Service service, Optional<IdentityId> client, Terminator host) {
        if (!AutoVerification.isOn(view, service)) {
            return new Ends(ends(view, service), VerifiedServices.requires(view, service));
        }
        AutoVerification rule = new AutoVerification(view);
        boolean ofClient = client.filter(id -> Vouching.givesNoProof(view, id)).isEmpty();
        boolean ofHost = host.hostId() != null && !Vouching.givesNoProof(view, host.hostId());
        if (ofClient && ofHost) {
            return rule.isLifted(service, PolicyType.BIND)
                    ? new Ends(
                            "encrypted, verified unless a router poses as a host"
                                    + liftedBy(rule.lifters(service, PolicyType.BIND).stream()),
                            false)
                    : new Ends("verification required (auto)", true);
        }
        boolean trusted = (host.hostId() == null || Vouching.isSafe(view, host.hostId(), host.routerId()))
                && client.map(id -> Vouching.hasSafeRouter(view, id, service.id()))
                        .orElseGet(() -> !rule.isLifted(service, PolicyType.BIND));
        return new Ends(
                trusted
                        ? "encrypted, with keys that pass only through trusted routers"
                        : "encrypted, with keys that an untrusted router could swap",
                false);
    }

    /** What a controller knows about the path of a connection. @param refusal why it may take no direct one */
    static String path(Optional<String> refusal) {
        return refusal.map(reason -> RefusalText.ROUTED + reason)
                .orElse("verified ends may search a direct path; 'ping' on the client shows whether they find one");
    }

    private static String liftedBy(Stream<String> lifters) {
        String names = Names.some(lifters);
        return names.isEmpty() ? "" : "; proof is optional for " + names;
    }
}
