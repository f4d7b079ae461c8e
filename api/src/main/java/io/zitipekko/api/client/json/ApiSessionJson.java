package io.zitipekko.api.client.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.api.entity.Links;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import java.util.List;
import java.util.Optional;

/** The JSON of an API session for its owner, and of the session's certificates (protocol/05 sections 5.1 and 5.6). */
public final class ApiSessionJson {
    private ApiSessionJson() {}

    /**
     * Contains the session's token, so only the owner may get it.
     *
     * @param outstanding factors that the log-in needs to be complete
     */
    public static ObjectNode of(AuthenticatedSession authenticated, List<AuthQuery> outstanding, ModelView view) {
        ApiSession session = authenticated.session();
        ObjectNode out = Shapes.base(session, "api-sessions", Links.below("api-sessions"));
        out.put("token", session.token());
        out.set("identity", IdentityJson.ref(authenticated.identity()));
        out.put("identityId", session.identityId().value());
        out.put(
                "authenticatorId",
                session.authenticatorId() == null
                        ? ""
                        : session.authenticatorId().value());
        out.set("authQueries", AuthQueryJson.all(outstanding));
        ArrayNode types = out.putArray("configTypes");
        session.configTypes().forEach(types::add);
        out.put("ipAddress", session.ipAddress());
        String lastActivity = Json.date(authenticated.lastActivityAt());
        out.put("lastActivityAt", lastActivity).put("cachedLastActivityAt", lastActivity);
        out.put("expiresAt", Json.date(authenticated.expiresAt()));
        out.put("expirationSeconds", authenticated.timeout().toSeconds());
        putMfa(out, session, view);
        Optional<OidcClaims> access = authenticated.access();
        // If there is an access token, its claims count until the next token is issued.
        out.put("isCertExtendable", access.map(OidcClaims::certExtendable).orElseGet(() -> extendable(session, view)));
        access.ifPresent(_ -> out.put("isMfaRequired", false)
                .put("isCertExtendRequested", false)
                .put("isCertKeyRollRequested", false));
        // A token's claims are those of its login, which an app keeps for as long as it runs.
        certificate(session, view)
                .filter(certificate -> certificate.extendRequest() != null)
                .ifPresent(certificate -> out.put("isCertExtendRequested", true)
                        .put("isCertKeyRollRequested", certificate.keyRollRequested()));
        if (session.improperClientCertChain()) {
            out.put("improperClientCertChain", true);
        }
        return out;
    }

    /** Adds whether the log-in needs a one-time password, and whether the identity has given one. */
    public static void putMfa(ObjectNode out, ApiSession session, ModelView view) {
        out.put("isMfaRequired", mfaRequired(session, view)).put("isMfaComplete", session.totpAt() != null);
    }

    /** Whether the log-in needs a one-time password. Remains true if the identity has given one and then removes its enrollment. */
    public static boolean mfaRequired(ApiSession session, ModelView view) {
        return session.totpAt() != null || Mfas.enrolled(view, session.identityId());
    }

    /** Whether a certificate of the network opened the session. Its owner can extend it. */
    public static boolean extendable(ApiSession session, ModelView view) {
        return certificate(session, view)
                .filter(Authenticator.Certificate::issuedByNetwork)
                .isPresent();
    }

    /** The certificate that opened the session; empty if another credential opened it. */
    public static Optional<Authenticator.Certificate> certificate(ApiSession session, ModelView view) {
        return Optional.ofNullable(session.authenticatorId())
                .flatMap(id -> view.get(Authenticators.TYPE, id))
                .map(Authenticator::credential)
                .filter(Authenticator.Certificate.class::isInstance)
                .map(Authenticator.Certificate.class::cast);
    }

    /** A certificate of the session. */
    public static ObjectNode of(ApiSessionCertificate certificate) {
        ObjectNode out = Shapes.base(certificate, "current-api-session/certificates", List.of());
        out.put("subject", certificate.subject());
        out.put("fingerprint", certificate.fingerprint().hex());
        out.put("validFrom", Json.date(certificate.validFrom()));
        out.put("validTo", Json.date(certificate.validTo()));
        out.put("certificate", certificate.pem());
        return out;
    }
}
