package io.zitipekko.api.management.router;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.api.client.json.RouterJson;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.transport.channel.message.VersionInfo;
import java.math.BigInteger;
import java.util.Optional;

/** The JSON of a router: its configuration, and its state according to its control channel. protocol/06 sections 6.4 and 7. */
public final class RouterShape {
    /** The version of a router that is not connected. */
    private static final VersionInfo NO_VERSION = new VersionInfo("", "", "", "", "");

    /** Clients read the capabilities as a number with a sign and 64 bits. A greater one would spoil the whole list for them. */
    private static final BigInteger READABLE_CAPABILITIES = BigInteger.valueOf(Long.MAX_VALUE);

    private RouterShape() {}

    /** Adds the fields that edge routers and other routers have in common, without the common fields of all entities. */
    public static void describe(EdgeRouter router, ObjectNode out, Reading reading) {
        Optional<RouterStatus> status = reading.fabric().router(router.id());
        out.put("name", router.name());
        out.put("cost", router.cost());
        out.put("noTraversal", router.noTraversal());
        out.put("disabled", router.disabled());
        out.set("configs", Shapes.textsOrNull(router.configs()));
        if (!router.ctrlChanListeners().isEmpty()) {
            out.set("ctrlChanListeners", Json.tree(router.ctrlChanListeners()));
        }
        // The next two fields are our own. OpenZiti's clients ignore them.
        if (!router.allowedNames().isEmpty()) {
            out.set(AllowedNames.FIELD, Json.tree(router.allowedNames()));
        }
        if (router.fleet() != null) {
            String fleet = reading.view()
                    .get(Fleets.TYPE, router.fleet())
                    .map(Fleet::name)
                    .orElse(null);
            out.set("fleet", Shapes.ref("fleets", router.fleet(), fleet));
        }
        out.put("isOnline", status.isPresent());
        out.put("isVerified", router.verified());
        describeCertificates(router, out);
        describeStatus(status, router, out);
        if (!router.verified()) {
            describeEnrollment(router, out, reading);
        }
    }

    private static void describeCertificates(EdgeRouter router, ObjectNode out) {
        if (router.fingerprint() != null) {
            out.put("fingerprint", router.fingerprint().hex());
        }
        out.put("certPem", router.certPem());
        out.put("unverifiedCertPem", router.unverifiedCertPem());
        out.put(
                "unverifiedFingerprint",
                router.unverifiedFingerprint() == null
                        ? null
                        : router.unverifiedFingerprint().hex());
    }

    /** Adds the state of the control channel. The host name of a router that is not connected is empty. */
    private static void describeStatus(Optional<RouterStatus> status, EdgeRouter router, ObjectNode out) {
        out.put("hostname", status.map(RouterStatus::hostname).orElse(""));
        out.set(
                "supportedProtocols",
                Json.tree(status.map(RouterStatus::supportedProtocols).orElse(java.util.Map.of())));
        RouterStatus.SyncStatus sync = status.map(RouterStatus::syncStatus)
                .orElse(router.verified() ? RouterStatus.SyncStatus.DISCONNECTED : RouterStatus.SyncStatus.UNKNOWN);
        out.put("syncStatus", sync.json());
        out.putNull("capabilities");
        out.set("versionInfo", version(status.map(RouterStatus::version).orElse(NO_VERSION)));
        status.ifPresent(online -> {
            out.set("capabilities", Shapes.textsOrNull(online.capabilities()));
            out.put("capabilitiesMask", online.capabilityMask().and(READABLE_CAPABILITIES));
        });
        out.set("interfaces", RouterJson.interfaces(status));
    }

    private static ObjectNode version(VersionInfo version) {
        return Json.object()
                .put("version", version.version())
                .put("revision", version.revision())
                .put("buildDate", version.buildDate())
                .put("os", version.os())
                .put("arch", version.arch());
    }

    private static void describeEnrollment(EdgeRouter router, ObjectNode out, Reading reading) {
        for (Enrollment enrollment : reading.view()
                .findAll(Enrollments.TYPE, Enrollments.BY_ROUTER, router.id().value())) {
            if (reading.callerWrites("router")) {
                out.put("enrollmentToken", enrollment.token());
                out.put("enrollmentJwt", enrollment.jwt());
            }
            out.put("enrollmentCreatedAt", Json.date(enrollment.meta().createdAt()));
            out.put("enrollmentExpiresAt", Json.date(enrollment.expiresAt()));
        }
    }
}
