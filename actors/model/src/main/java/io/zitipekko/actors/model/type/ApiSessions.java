package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.ClaimedId;
import io.zitipekko.actors.model.entity.SignerLogin;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.transport.identity.Fingerprint;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The entity type of legacy API sessions (protocol/05 section 5). */
public final class ApiSessions {
    /** Maximum number of sessions of one identity. Enough for a program that logs in 16 times a second. */
    public static final int MAX_COUNT = 30_000;

    /** Sessions that an identity may have while all sessions together take a third of the heap. */
    static final int MAX_WHEN_CROWDED = 1000;

    /** The heap that a session needs with its certificate. */
    private static final int HEAP_OF_SESSION = 3 * 1024;

    public static final Key<ApiSession> BY_TOKEN = new Key<>("token", session -> List.of(session.token()));
    public static final Key<ApiSession> BY_IDENTITY =
            new Key<>("identityId", session -> List.of(session.identityId().value()));
    /** Finds the sessions that an authenticator opened. They end with it. */
    public static final Key<ApiSession> BY_AUTHENTICATOR = new Key<>(
            "authenticatorId",
            session -> session.authenticatorId() == null || session.claimed() != null || session.signerLogin() != null
                    ? List.of()
                    : List.of(session.authenticatorId().value()));

    /**
     * Finds the sessions by the third party's authority behind their certificate. This is not a reference: sessions do
     * not prevent the authority's deletion, and they are deleted in later changes.
     */
    public static final Key<ApiSession> BY_CA = new Key<>(
            "caId",
            session ->
                    session.caId() == null ? List.of() : List.of(session.caId().value()));

    /** Finds the sessions by the external signer whose token opened them. This is not a reference either. */
    public static final Key<ApiSession> BY_SIGNER = new Key<>(
            "signerLogin",
            session -> session.signerLogin() == null
                    ? List.of()
                    : List.of(session.signerLogin().signer().value()));

    public static final EntityType<ApiSession> TYPE = EntityType.named(
                    "api-sessions", ApiSession.class, ApiSessionId::new)
            .unique(BY_TOKEN)
            .key(BY_CA)
            .key(BY_SIGNER)
            .reference(Reference.cascadeGradually(BY_IDENTITY, () -> Identities.TYPE))
            .reference(Reference.cascadeGradually(BY_AUTHENTICATOR, () -> Authenticators.TYPE))
            .crowded(BY_IDENTITY, MAX_COUNT)
            .rules(ApiSessions::check)
            .build();

    private ApiSessions() {}

    /**
     * Whether the credential that opened the session may still log in. The identity's authentication policy must allow
     * the method. If a third party's authority issued the certificate, it must exist and accept log-ins. If an external
     * id opened the session, the authority must have the same claim and the identity the same external id. Similar
     * rules apply if a token of an external signer opened the session.
     */
    public static boolean admitted(Entities entities, ApiSession session) {
        return byPolicy(entities, session) && byAuthority(entities, session) && byStrictMode(entities, session);
    }

    /** Whether a certificate opened the session, so its user has proved a private key. */
    public static boolean byCertificate(Entities entities, ApiSession session) {
        return session.claimed() != null
                || session.authenticatorId() != null
                        && entities.get(Authenticators.TYPE, session.authenticatorId())
                                .filter(known -> known.credential() instanceof Authenticator.Certificate)
                                .isPresent();
    }

    /** The certificate that opened the session; empty for other logins. Those that were issued to the session follow it. */
    public static Optional<Fingerprint> loginCertificate(Entities entities, ApiSession session) {
        return byCertificate(entities, session)
                ? session.certFingerprints().stream().findFirst()
                : Optional.empty();
    }

    /** Routers get or see the tokens of the client API. */
    public static boolean byStrictMode(Entities entities, ApiSession session) {
        return session.forManagement() || session.bound() || !StrictModes.isOn(entities);
    }

    private static boolean byPolicy(Entities entities, ApiSession session) {
        Optional<AuthPolicy> policy = entities.get(Identities.TYPE, session.identityId())
                .flatMap(identity -> entities.get(AuthPolicies.TYPE, identity.authPolicyId()));
        if (session.claimed() != null) {
            return policy.filter(AuthPolicy::certAllowed).isPresent();
        }
        SignerLogin login = session.signerLogin();
        if (login != null) {
            return policy.filter(known -> known.extJwt().admits(login.signer())).isPresent();
        }
        Optional<Authenticator.Credential> credential = session.authenticatorId() == null
                ? Optional.empty()
                : entities.get(Authenticators.TYPE, session.authenticatorId()).map(Authenticator::credential);
        // Without a stored authenticator there is no method to compare with the policy. Other checks cover such
        // sessions.
        return credential.isEmpty()
                || policy.filter(known -> credential.get() instanceof Authenticator.Password
                                ? known.updbAllowed()
                                : known.certAllowed())
                        .isPresent();
    }

    private static boolean byAuthority(Entities entities, ApiSession session) {
        if (session.signerLogin() != null) {
            return bySigner(entities, session, session.signerLogin());
        }
        if (session.caId() == null) {
            // Only certificates of a third party's authority contain an external id.
            return session.claimed() == null;
        }
        Optional<Ca> ca = entities.get(Cas.TYPE, session.caId()).filter(Ca::admitsLogIn);
        ClaimedId claimed = session.claimed();
        return ca.isPresent()
                && (claimed == null
                        || claimed.claim().equals(ca.get().externalIdClaim())
                                && entities.get(Identities.TYPE, session.identityId())
                                        .filter(identity -> claimed.externalId().equals(identity.externalId()))
                                        .isPresent());
    }

    private static boolean bySigner(Entities entities, ApiSession session, SignerLogin login) {
        return entities.get(ExternalJwtSigners.TYPE, login.signer())
                .filter(signer -> ExternalJwtSigners.admits(signer, login)
                        && entities.get(Identities.TYPE, session.identityId())
                                .filter(identity -> signer.names(identity, login.claim()))
                                .isPresent())
                .isPresent();
    }

    /** Whether an identity may have a further session. */
    static boolean hasRoom(long heap, int all, int ofIdentity) {
        return ofIdentity < MAX_WHEN_CROWDED || (long) all * HEAP_OF_SESSION < heap / 3;
    }

    private static void check(ApiSession session, @Nullable ApiSession before, Entities entities) {
        String identity = session.identityId().value();
        if (before == null
                && !hasRoom(
                        Runtime.getRuntime().maxMemory(),
                        entities.count(ApiSessions.TYPE),
                        entities.count(ApiSessions.TYPE, BY_IDENTITY, identity))) {
            throw new ModelException(
                    Kind.OVERLOADED,
                    "API sessions use a third of the heap, and identity '" + identity + "' has more than "
                            + MAX_WHEN_CROWDED + ": delete some of them, or give the controllers a larger heap",
                    "identityId",
                    identity);
        }
        if (session.token() == null || session.token().isBlank()) {
            throw FieldRules.invalid("token", "", "expected a non-blank string");
        }
        if (before != null && !before.identityId().equals(session.identityId())) {
            throw FieldRules.invalid(
                    "identityId", session.identityId(), "cannot be changed, it is '" + before.identityId() + "'");
        }
        if (before != null && !Objects.equals(before.caId(), session.caId())) {
            throw FieldRules.invalid("caId", session.caId(), "cannot be changed, it is '" + before.caId() + "'");
        }
        if (before != null && !Objects.equals(before.claimed(), session.claimed())) {
            throw FieldRules.invalid("claimed", session.claimed(), "cannot be changed, it is " + before.claimed());
        }
        if (before != null && !Objects.equals(before.signerLogin(), session.signerLogin())) {
            throw FieldRules.invalid(
                    "signerLogin", session.signerLogin(), "cannot be changed, it is " + before.signerLogin());
        }
        if (session.signerLogin() != null && session.caId() != null) {
            throw FieldRules.invalid("signerLogin", session.signerLogin(), "a session has either a signer or a CA");
        }
        if (session.claimed() != null && session.caId() == null) {
            throw FieldRules.invalid(
                    "claimed",
                    session.claimed(),
                    "only a session authenticated by a third-party CA can have an external id");
        }
        if (!byPolicy(entities, session)) {
            throw new ModelException(
                    Kind.REFERENCE_NOT_FOUND,
                    "the authentication policy of identity '" + session.identityId() + "' does not allow this login",
                    "authenticatorId",
                    String.valueOf(session.authenticatorId()));
        }
        // The authority or the external id may have been withdrawn during the log-in.
        if (session.caId() != null && !byAuthority(entities, session)) {
            throw new ModelException(
                    Kind.REFERENCE_NOT_FOUND,
                    "CA '" + session.caId() + "' does not exist or cannot authenticate identity '"
                            + session.identityId() + "'",
                    "caId",
                    session.caId().value());
        }
        if (session.signerLogin() != null && !admitted(entities, session)) {
            throw new ModelException(
                    Kind.REFERENCE_NOT_FOUND,
                    "external JWT signer '" + session.signerLogin().signer()
                            + "' does not exist or cannot authenticate identity '" + session.identityId() + "'",
                    "signerLogin",
                    session.signerLogin().signer().value());
        }
    }
}
