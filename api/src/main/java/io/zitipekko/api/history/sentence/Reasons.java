package io.zitipekko.api.history.sentence;

import io.zitipekko.transport.text.RefusalText;
import java.util.List;

/** Why a connection or login did not come about, without the ids, codes and terms that the nodes use among themselves. */
public final class Reasons {
    private static final String IDENTITY = "identity (?:'.*'|\\S+)";

    /** A host's own text has another beginning, and may speak of another service. */
    private static final String OF_SERVICE = "^((the gateway cannot reach this app: .*)?service '.*' has )?";

    /** Pairs of a pattern and its replacement, which apply in this order. */
    private static final List<String> REWORDED = List.of(
            "^(dial|login) refused: | \\(reported by router .*",
            "",
            "^no policies provide access.*",
            "no rule allows it",
            "^posture checks failed.*",
            "the device fails a posture check",
            OF_SERVICE + "no terminators.*",
            "no machine hosts it",
            OF_SERVICE + "no online terminators.*|^invalid terminator.*",
            "its host is offline",
            "^(wrong password|the auth\\w* policy) (for|of) " + IDENTITY + "(?= does not |$)",
            "$1",
            ": to join with this device, use 'up URL'$",
            "",
            "^" + IDENTITY + " (is|has|belongs) ",
            "the account $1 ",
            "^(person )?'.*' is (revoked|deactivated)(: ask an administrator)?$",
            "the account is $2",
            "^INVALID_ENROLLMENT_TOKEN$",
            "its token is unknown, used or not valid",
            "^ENROLLMENT_EXPIRED$",
            "its token has expired",
            "^(CERT_IN_USE|ENROLLMENT_IDENTITY_ALREADY_ENROLLED)$",
            "it has joined before",
            "^[A-Z_]*(_CERT|CERT_|CERTIFICATE_|_CA_|_CAS)[A-Z_]*$",
            "its certificate is not accepted",
            "^(INVALID_ENROLLMENT_NOT_ALLOWED|UNAUTHORIZED)$",
            "it is not allowed to",
            "^SERVER_TOO_MANY_REQUESTS$",
            "the controller was too busy",
            "^[A-Z]+(_[A-Z]+)+$",
            "its request is not valid",
            "^no path$",
            "no path leads to its host",
            // Release 0.4.0 cut these texts before their reason.
            "(^|: )(exceeded maximum \\[|error creating route for|failed to establish connection with term).*",
            "",
            "^(conn(ection)? refused|dial timed out|rejected by application|dns resolution failed): (?=.)",
            "",
            "^conn(ection)? refused$",
            "nothing listens at its target",
            "^dial timed out$",
            "its target did not answer in time",
            "^(the host or a router refused the dial)?$",
            "its host or a router refused the connection");

    private Reasons() {}

    /** A reason that it does not know stays as it is. */
    public static String of(String recorded) {
        String reason = RefusalText.reason(recorded);
        for (int i = 0; i < REWORDED.size(); i += 2) {
            reason = reason.replaceAll(REWORDED.get(i), REWORDED.get(i + 1));
        }
        return reason;
    }
}
