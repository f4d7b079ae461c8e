package io.zitipekko.actors.token;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.identity.SpiffeId;

/**
 * Reads names in certificates that the controllers issued. A name belongs to an identity or to one of its API sessions
 * (protocol/05 section 5.6).
 */
public final class IssuedName {
    private static final String IDENTITY = "/identity/";
    private static final String API_SESSION = "/apiSession/";
    private static final String CERTIFICATE = "/apiSessionCertificate/";

    private IssuedName() {}

    /** Whether the name is {@code /identity/<id>}. */
    public static boolean isIdentity(SpiffeId name, IdentityId identity) {
        return name.path().equals(IDENTITY + identity);
    }

    /** Whether the name belongs to another identity, or to an API session of another identity. */
    public static boolean isOfAnother(SpiffeId name, IdentityId identity) {
        return name.path().startsWith(IDENTITY)
                && !isIdentity(name, identity)
                && !name.path().startsWith(IDENTITY + identity + "/");
    }

    /** Whether the name is {@code /identity/<id>/apiSession/<asid>[/apiSessionCertificate/<cert>]}. */
    public static boolean isSession(SpiffeId name, IdentityId identity, ApiSessionId session) {
        String path = name.path();
        String ofSession = IDENTITY + identity + API_SESSION + session;
        if (path.equals(ofSession)) {
            return true;
        }
        String certificate = ofSession + CERTIFICATE;
        return path.startsWith(certificate)
                && path.length() > certificate.length()
                && path.indexOf('/', certificate.length()) < 0;
    }
}
