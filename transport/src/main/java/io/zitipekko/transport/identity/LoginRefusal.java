package io.zitipekko.transport.identity;

import io.zitipekko.transport.refusal.PlainText;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a credential cannot log in. A controller tells this only to a caller that has proved it. It is
 * the {@code cause} of an error that keeps OpenZiti's code.
 *
 * @param text a sentence without its period, such as {@code person 'alice' is revoked}
 */
public record LoginRefusal(Reason reason, String text) {
    /** The names are on the wire. */
    public enum Reason {
        LOGIN_EXPIRED,
        PERSON_REVOKED,
        PERSON_DEACTIVATED,
        /** It was revoked or disabled, or is locked out. */
        IDENTITY_DISABLED,
        /** The network has issued the certificate, but no identity has it any more. */
        IDENTITY_DELETED,
        APPS_FORBIDDEN,
        AUTH_POLICY,
        CERTIFICATE_DATES,
        RESTORE_UNCONFIRMED,
        /** The device itself refuses the controller's certificate. No controller sends this, nor the next two. */
        UNTRUSTED_CONTROLLER,
        /** The same, if something else than a node has answered. */
        OTHER_SERVER,
        /** The same, if the certificate is not valid at the device's time. */
        CONTROLLER_DATES
    }

    /** Reads what a controller has sent. Empty if this release does not know the code. */
    public static Optional<LoginRefusal> of(String code, String text) {
        return Stream.of(Reason.values())
                .filter(reason -> reason.name().equals(code))
                .findAny()
                .map(reason -> new LoginRefusal(reason, PlainText.of(text)));
    }
}
