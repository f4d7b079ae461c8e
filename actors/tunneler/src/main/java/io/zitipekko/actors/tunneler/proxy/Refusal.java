package io.zitipekko.actors.tunneler.proxy;

import io.zitipekko.transport.system.SystemError;
import java.util.Locale;

/** Why a client gets no connection, with the codes of RFC 1928 and of HTTP. */
public enum Refusal {
    NO_SERVICE(2, "403 Forbidden"),
    UNREACHABLE(4, "502 Bad Gateway"),
    REFUSED(5, "502 Bad Gateway"),
    TIMEOUT(6, "504 Gateway Timeout");

    public final int socks;
    public final String http;

    Refusal(int socks, String http) {
        this.socks = socks;
        this.http = http;
    }

    /** A host reports its failure to the client only as text. */
    public static Refusal ofDial(String reason) {
        if (SystemError.CONNECTION_REFUSED.isNamedIn(reason)) {
            return REFUSED;
        }
        return reason.toLowerCase(Locale.ROOT).contains("timeout") || SystemError.TIMED_OUT.isNamedIn(reason)
                ? TIMEOUT
                : UNREACHABLE;
    }
}
