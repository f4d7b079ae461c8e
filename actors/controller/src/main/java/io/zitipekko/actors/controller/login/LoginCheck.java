package io.zitipekko.actors.controller.login;

import io.zitipekko.actors.controller.event.access.TokenSubject;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.ClaimedId;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SignerLogin;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.text.Reason;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of checking a credential. */
public sealed interface LoginCheck {

    /** This result for a verified token. */
    default LoginCheck of(TokenSubject subject) {
        return this instanceof Failed failed
                ? new Failed(
                        failed.reason(),
                        failed.identityId(),
                        failed.authenticatorId(),
                        failed.token(),
                        subject,
                        failed.told(),
                        failed.code())
                : this;
    }
    /**
     * The credential is valid, and its identity may log in with it.
     *
     * @param authenticatorId authenticator with the credential; {@link AuthenticatorId#INTERNAL} for a log-in by
     *     external id
     * @param leaf the client certificate; empty for other credentials
     * @param improperChain whether the client sent too few intermediates, so that the server had to add its own
     * @param thirdParty third party's authority that issued the certificate; empty for the network's own authorities
     * @param claimed external id by which the identity was found; empty if an authenticator was found
     * @param signerLogin external signer's token of the log-in; empty for other credentials
     */
    record Passed(
            Identity identity,
            AuthenticatorId authenticatorId,
            Optional<X509Certificate> leaf,
            boolean improperChain,
            Optional<CaId> thirdParty,
            Optional<ClaimedId> claimed,
            Optional<SignerLogin> signerLogin)
            implements LoginCheck {

        /** A log-in with only a token of an external signer. */
        public static Passed byToken(Identity identity, AuthenticatorId authenticatorId, SignerLogin login) {
            return new Passed(
                    identity,
                    authenticatorId,
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(login));
        }
    }

    /**
     * The credential is refused.
     *
     * @param reason reason for the log; contains no secret
     * @param identityId identity to which the credential seems to belong; null if unknown
     * @param authenticatorId authenticator to which the credential seems to belong; null if unknown
     * @param token result for the tokens of external signers; {@link TokenAnswer#MISSING} for other credentials
     * @param subject whom the refused token names; null unless it was verified
     * @param told what the caller may learn; null unless it has proved its credential
     * @param code that of a {@link Reason} or a {@link LoginRefusal}; empty for none
     */
    record Failed(
            String reason,
            @Nullable IdentityId identityId,
            @Nullable AuthenticatorId authenticatorId,
            TokenAnswer token,
            @Nullable TokenSubject subject,
            @Nullable LoginRefusal told,
            String code)
            implements LoginCheck {
        public Failed(LoginRefusal told, @Nullable IdentityId identityId, @Nullable AuthenticatorId authenticatorId) {
            this(
                    told.text(),
                    identityId,
                    authenticatorId,
                    TokenAnswer.MISSING,
                    null,
                    told,
                    told.reason().name());
        }

        public Failed(
                String reason,
                @Nullable IdentityId identityId,
                @Nullable AuthenticatorId authenticatorId,
                TokenAnswer token) {
            this(reason, identityId, authenticatorId, token, null, null, "");
        }

        public Failed(Reason reason, Authenticator authenticator) {
            this(
                    reason.text(),
                    authenticator.identityId(),
                    authenticator.id(),
                    TokenAnswer.MISSING,
                    null,
                    null,
                    reason.code().name());
        }

        public Failed(Reason reason, TokenAnswer token) {
            this(reason.text(), null, null, token, null, null, reason.code().name());
        }

        public Failed(String reason, @Nullable IdentityId identityId, @Nullable AuthenticatorId authenticatorId) {
            this(reason, identityId, authenticatorId, TokenAnswer.MISSING);
        }

        public Failed(String reason, TokenAnswer token) {
            this(reason, null, null, token);
        }

        public Failed(Reason reason) {
            this(reason, TokenAnswer.MISSING);
        }

        public Failed(String reason) {
            this(reason, null, null);
        }

        public Failed(String reason, Authenticator authenticator) {
            this(reason, authenticator.identityId(), authenticator.id());
        }

        /** The credential is right, but a restore awaits its confirmation. */
        public static Failed untilConfirmed(IdentityId identity, AuthenticatorId authenticator) {
            return new Failed(
                    new LoginRefusal(LoginRefusal.Reason.RESTORE_UNCONFIRMED, Restores.WAITING),
                    identity,
                    authenticator);
        }
    }
}
