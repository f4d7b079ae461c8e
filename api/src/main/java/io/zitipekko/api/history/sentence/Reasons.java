package io.zitipekko.api.history.sentence;

import io.zitipekko.transport.text.RefusalText;
import java.util.Locale;

/** Says why a connection or login did not come about, without the ids and terms that the nodes use among themselves. */
public final class Reasons {
    private Reasons() {}

    /**
     * @param code of a {@code Reason}, {@code RefusalCode} or {@code LoginRefusal}, of a circuit's failure, or of a refused enrollment
     * @param text is shown if the code is empty or says too little. It may be a host's own
     */
    public static String of(String code, String text) {
        return switch (code) {
            case "NO_POLICY" -> "no rule allows it";
            case "POSTURE_FAILED" -> "the device fails a posture check";
            case "NO_TERMINATORS" -> "no machine hosts it";
            case "NO_ONLINE_TERMINATORS", "ROUTER_ERR_INVALID_TERMINATOR" -> "its host is offline";
            case "NO_PATH" -> "no path leads to its host";
            case "ROUTER_ERR_CONN_REFUSED" -> text.isEmpty() ? "nothing listens at its target" : text;
            case "ROUTER_ERR_DIAL_TIMED_OUT" -> text.isEmpty() ? "its target did not answer in time" : text;
            case "ROUTER_ERR_GENERIC" -> text.isEmpty() ? "its host or a router refused the connection" : text;
            case "WRONG_PASSWORD" -> "wrong password";
            case "PASSWORD_NOT_ALLOWED" -> "the auth policy does not allow password login";
            case "PASSWORD_OFF" -> "the password is off, because a provider has an admin group";
            case "APPROVAL_NEEDED" -> "the account needs an administrator's approval";
            case "AUTH_POLICY" -> "the auth policy does not allow certificate login";
            case "IDENTITY_DISABLED" -> "the account is disabled";
            case "RESTORE_UNCONFIRMED" -> "a restore awaits its confirmation";
            case "LOCKED_OUT" -> "the account has too many failed login attempts";
            case "APPS_FORBIDDEN" -> "the device runs OpenZiti's tunneler, which its SSO provider does not allow";
            case "ACCOUNT_REVOKED", "PERSON_REVOKED" -> "the account is revoked";
            case "ACCOUNT_DEACTIVATED", "PERSON_DEACTIVATED" -> "the account is deactivated";
            case "NOT_ADMINISTRATOR" -> "the account is not in the administrators' group";
            case "INVALID_ENROLLMENT_TOKEN" -> "its token is unknown, used or not valid";
            case "ENROLLMENT_EXPIRED" -> "its token has expired";
            case "CERT_IN_USE", "ENROLLMENT_IDENTITY_ALREADY_ENROLLED" -> "it has joined before";
            case "INVALID_ENROLLMENT_NOT_ALLOWED", "UNAUTHORIZED" -> "it is not allowed to";
            case "SERVER_TOO_MANY_REQUESTS" -> "the controller was too busy";
            default -> otherwise(code, text);
        };
    }

    /** A refused enrollment has only the API's error code, and so has a circuit that failed before a host could answer. */
    private static String otherwise(String code, String text) {
        if (!code.isEmpty() && text.equals(code)) {
            return code.matches(".*(_CERT|CERT_|CERTIFICATE_|_CA_|_CAS).*")
                    ? "its certificate is not accepted"
                    : "its request is not valid";
        }
        return text.isEmpty()
                ? code.replace("ROUTER_ERR_", "").replace('_', ' ').toLowerCase(Locale.ROOT)
                : RefusalText.reason(text);
    }
}
