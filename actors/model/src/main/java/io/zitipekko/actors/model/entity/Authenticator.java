package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;

/**
 * A credential of an identity: a certificate, or a user name with a password (protocol/06 section 6.9).
 *
 * @param credential the certificate or the password
 */
public record Authenticator(AuthenticatorId id, Meta meta, IdentityId identityId, Credential credential)
        implements Entity {
    /** The data that a log-in is compared with. {@code toString} hides password hashes. */
    @com.fasterxml.jackson.annotation.JsonTypeInfo(
            use = com.fasterxml.jackson.annotation.JsonTypeInfo.Id.NAME,
            property = "method")
    @com.fasterxml.jackson.annotation.JsonSubTypes({
        @com.fasterxml.jackson.annotation.JsonSubTypes.Type(value = Certificate.class, name = "cert"),
        @com.fasterxml.jackson.annotation.JsonSubTypes.Type(value = Password.class, name = "updb")
    })
    public sealed interface Credential {}

    /**
     * @param fingerprint of the leaf certificate; unique among all authenticators
     * @param pem the certificate, leaf first
     * @param issuedByNetwork whether the network's own authority issued the certificate; only then it can be renewed
     * @param pendingFingerprint of a renewed certificate that the client has not confirmed yet
     * @param pendingPem the renewed certificate
     * @param extendRequest an administrator's request to renew the certificate; null if there is none
     */
    public record Certificate(
            io.zitipekko.transport.identity.Fingerprint fingerprint,
            String pem,
            boolean issuedByNetwork,
            io.zitipekko.transport.identity.@org.jspecify.annotations.Nullable Fingerprint pendingFingerprint,
            @org.jspecify.annotations.Nullable String pendingPem,
            @org.jspecify.annotations.Nullable ExtendRequest extendRequest)
            implements Credential {
        public Certificate(
                io.zitipekko.transport.identity.Fingerprint fingerprint,
                String pem,
                boolean issuedByNetwork,
                io.zitipekko.transport.identity.@org.jspecify.annotations.Nullable Fingerprint pendingFingerprint,
                @org.jspecify.annotations.Nullable String pendingPem) {
            this(fingerprint, pem, issuedByNetwork, pendingFingerprint, pendingPem, null);
        }

        /** The same certificate with an administrator's request to renew it. */
        public Certificate withExtendRequest(ExtendRequest wish) {
            return new Certificate(fingerprint, pem, issuedByNetwork, pendingFingerprint, pendingPem, wish);
        }

        /** Whether the next renewal must use a new key. */
        public boolean keyRollRequested() {
            return extendRequest != null && extendRequest.rollKeys();
        }
    }

    /**
     * An administrator's request to renew a certificate early.
     *
     * @param rollKeys whether the renewal must use a new key
     */
    public record ExtendRequest(java.time.Instant at, boolean rollKeys) {}

    /**
     * @param username unique among all authenticators
     * @param salt base64
     * @param hash base64 of the Argon2id hash
     * @param wrongAttempts wrong passwords since the last successful log-in; counted only if the policy limits them
     * @param strong whether the hash has today's cost, and not OpenZiti's
     * @param setBy the login that has set it, and so outlives the change; null if there is none
     */
    public record Password(
            String username,
            String salt,
            String hash,
            int wrongAttempts,
            boolean strong,
            @org.jspecify.annotations.Nullable ApiSessionId setBy)
            implements Credential {
        public Password(String username, String salt, String hash) {
            this(username, salt, hash, 0);
        }

        public Password(String username, String salt, String hash, int wrongAttempts) {
            this(username, salt, hash, wrongAttempts, false, null);
        }

        public Password withUsername(String name) {
            return new Password(name, salt, hash, 0, strong, setBy);
        }

        public Password withWrongAttempts(int wrong) {
            return new Password(username, salt, hash, wrong, strong, setBy);
        }

        public Password withSetBy(@org.jspecify.annotations.Nullable ApiSessionId session) {
            return new Password(username, salt, hash, wrongAttempts, strong, session);
        }

        @Override
        public String toString() {
            return "Password[" + username + ", ***]";
        }
    }
}
