package io.zitipekko.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.transport.staleness.StaleHeaders;
import io.zitipekko.transport.system.SystemError;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Reason;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/** Decides whether another controller may get a request that has failed at one. */
final class RepeatPolicy {
    /** Requests that may arrive twice, because the second one changes nothing more. */
    private static final Set<String> REPEATABLE = Set.of("GET", "PUT", "PATCH");

    private RepeatPolicy() {}

    /** Whether another controller may get the request after this failure of a connection. */
    static boolean mayRepeat(String method, IOException failure) {
        return REPEATABLE.contains(method) || neverConnected(failure);
    }

    /** Whether another controller may get the request after this answer. */
    static boolean mayRepeat(String method, int status, JsonNode answer) {
        return status == 503 && (REPEATABLE.contains(method) || wasNotTried(answer.path("error")));
    }

    private static boolean wasNotTried(JsonNode error) {
        return error.path("code").asText().equals(StaleHeaders.REFUSAL)
                || error.at("/reason/code").asText().equals(Reason.Code.NOTHING_CHANGED.name());
    }

    /**
     * Whether no attempt has reached the controller. The HTTP library repeats a call on a connection that breaks, and adds the earlier failures to
     * the last one.
     */
    private static boolean neverConnected(Throwable failure) {
        boolean refused = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (!Stream.of(cause.getSuppressed()).allMatch(RepeatPolicy::neverConnected)) {
                return false;
            }
            refused |= lacksConnection(cause);
        }
        return refused;
    }

    private static boolean lacksConnection(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof SSLHandshakeException && ConnectionFailure.of(cause) == ConnectionFailure.BUSY
                || cause instanceof BindException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException
                || cause instanceof SocketException
                        && (SystemError.NETWORK_UNREACHABLE.isReportedBy(cause)
                                || SystemError.HOST_DOWN.isReportedBy(cause))
                || cause instanceof SocketTimeoutException && "Connect timed out".equals(Cause.text(cause));
    }
}
