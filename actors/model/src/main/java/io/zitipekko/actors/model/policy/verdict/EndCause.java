package io.zitipekko.actors.model.policy.verdict;

/** Why access has ended. Each needs a row in the manual's table, which a test enforces. */
public enum EndCause {
    IDENTITY_DELETED("identity is deleted"),
    IDENTITY_DISABLED("identity is disabled"),
    PERSON_REVOKED("person is revoked"),
    PERSON_DEACTIVATED("person is deactivated"),
    MAY_NOT_JOIN("person may no longer join"),
    APPS_FORBIDDEN("SSO provider does not allow apps"),
    RESTORE_UNCONFIRMED("network awaits an administrator's confirmation of a restore"),
    SSO_LOGIN_EXPIRED("SSO login has expired"),
    /** All logins of the identity or person were ended. */
    LOGGED_OUT("identity was logged out everywhere"),
    RE_ENROLLED("identity was re-enrolled"),
    NEW_PASSWORD("password was changed"),
    /** It was deleted, or its CA, signer or auth policy no longer accepts it. */
    CREDENTIAL_REFUSED("credential is no longer accepted"),
    CERTIFICATE_EXPIRED("certificate has expired"),
    /** Also after a restore, and when the auth policy became stricter. */
    REVOKED("access token is revoked"),
    SESSION_ENDED("API session is no longer valid"),
    STRICT_MODE("login is from before strict mode"),
    KEYS_REPLACED("login is from before the assertion keys were replaced"),
    SECOND_FACTOR_MISSING("login lacks a second factor"),
    SERVICE_SESSION_ENDED("session was deleted"),
    /** No policy or grant allows it, or none whose posture checks pass. */
    NOT_PERMITTED("identity no longer has permission for the service"),
    ROUTER_NOT_PERMITTED("identity may no longer use the router for the service");

    private final String text;

    EndCause(String text) {
        this.text = text;
    }

    /** The rest of a sentence that begins with "its" or "the". */
    public String text() {
        return text;
    }
}
