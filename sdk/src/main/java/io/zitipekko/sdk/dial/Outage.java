package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.edge.AttemptFailure;
import io.zitipekko.sdk.edge.RouterException;
import io.zitipekko.transport.channel.ChannelClosedException;
import io.zitipekko.transport.channel.hello.HandshakeException;
import io.zitipekko.transport.dial.DialException;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.RefusalCode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** What the failure of a dial says about the servers. */
enum Outage {
    /** A server has answered, and would give the same answer again. */
    NONE,
    /** A server has answered as it does just after its start, before its routers and hosts are back. */
    POSSIBLE,
    /** No server has answered. */
    UNANSWERED,
    /** A server is there, but has no time. */
    BUSY;

    private static final int MAX_CAUSES = 10;

    static Outage of(Throwable failure) {
        ConnectionFailure connection = ConnectionFailure.of(failure);
        if (connection == ConnectionFailure.CERTIFICATE_REFUSED) {
            return NONE;
        }
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        Outage worst = connection == ConnectionFailure.BUSY ? BUSY : NONE;
        for (Throwable cause : causes) {
            Outage own = cause instanceof RouterException router ? atRouter(router, causes) : ofOne(cause);
            worst = own.compareTo(worst) > 0 ? own : worst;
        }
        return worst;
    }

    private static Outage atRouter(RouterException failure, List<Throwable> causes) {
        if (failure.attemptFailure() == AttemptFailure.BUSY) {
            return BUSY;
        }
        // A load balancer takes the connection for a router that is down, and closes it without a word.
        boolean answered = failure.attemptFailure() == AttemptFailure.REFUSED
                && causes.stream()
                        .anyMatch(cause -> cause instanceof SSLException || cause instanceof HandshakeException);
        return answered ? POSSIBLE : UNANSWERED;
    }

    private static Outage ofOne(Throwable cause) {
        if (cause instanceof ApiException api) {
            return api.status() == 429 ? BUSY : api.status() >= 502 && api.status() <= 504 ? UNANSWERED : NONE;
        }
        if (cause instanceof DialException || cause instanceof ChannelClosedException) {
            return UNANSWERED;
        }
        if (!(cause instanceof ZitiException refusal)) {
            return NONE;
        }
        if (refusal.kind() == ZitiException.Kind.NO_CONTROLLER
                || RefusalCode.NO_CONTROLLER.caused(refusal)
                || RefusalCode.NO_DATA_MODEL.caused(refusal)
                // The host is between two channels. Data flows only after an answer, so another dial repeats none.
                || RefusalCode.HOST_MOVED.caused(refusal)
                // The router has closed the channel during the dial.
                || refusal.hint() == RetryHint.START_OVER && refusal.code().isEmpty()) {
            return UNANSWERED;
        }
        return refusal.kind() == ZitiException.Kind.NO_HOST || refusal.kind() == ZitiException.Kind.NO_ROUTER
                ? POSSIBLE
                : NONE;
    }
}
