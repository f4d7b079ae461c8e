package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.controller.fabric.PeerView;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.dial.DialRetry;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.util.Optional;

/**
 * A router's request for a circuit, until it is answered. A controller in an HA cluster may lack something that the
 * others know. This class decides what follows from that: whether the dial is retried here, and whether a refusal sends
 * the router to another controller.
 */
public record DialRequest(ConnectedRouter router, Message message, PeerView others, long arrivedNanos) {
    public DialRequest(ConnectedRouter router, Message message, PeerView others) {
        this(router, message, others, System.nanoTime());
    }

    /** The time since the request arrived. */
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - arrivedNanos);
    }

    /** The delay before the admission is retried; empty if the refusal is final. */
    public Optional<Duration> retryAdmission(CircuitAdmission.Refused refused) {
        return refused.early() ? DialRetry.SESSION_NOT_REPLICATED.delay(elapsed()) : Optional.empty();
    }

    /** The delay before the search for a terminator and a path is retried; empty if its failure is final. */
    public Optional<Duration> retrySelection() {
        return selectionRetry(others, router.status().isOurs()).flatMap(reason -> reason.delay(elapsed()));
    }

    /** @param asksOthers whether the router tries another controller when it is told to. OpenZiti's routers do not */
    static Optional<DialRetry> selectionRetry(PeerView others, boolean asksOthers) {
        if (others.settling()) {
            return Optional.of(
                    asksOthers && others.mayDoMore()
                            ? DialRetry.ANOTHER_CONTROLLER_MAY_KNOW
                            : DialRetry.CONTROLLER_SYNCING);
        }
        // A controller that was suspended also needs a moment to notice that it is behind.
        return others.present() ? Optional.of(DialRetry.TERMINATOR_NOT_REPLICATED) : Optional.empty();
    }

    /** @return false if the router has disconnected */
    public boolean reply(Message answer) {
        return router.reply(Lane.HIGH, message, answer);
    }

    /** Refuses the dial for a reason that asking another controller would not help with. */
    public void refuse(EdgeErrorCode code, RetryHint hint, String text) {
        reply(CircuitReply.failure(message, code, hint, text, ""));
    }

    /** Refuses the dial for a reason that lies with this controller alone. */
    public void refer(String text) {
        reply(CircuitReply.last(
                CircuitReply.failure(message, EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, text, ""), false));
    }

    /** Refuses a dial that was not admitted. Permissions depend on the model, not on the routers within reach. */
    public void refuse(CircuitAdmission.Refused refused) {
        reply(CircuitReply.last(
                CircuitReply.failure(message, refused.code(), refused.hint(), refused.text(), ""), others.upToDate()));
    }

    /** Answers that the circuit could not be built. */
    public void fail(CircuitId circuit, EdgeErrorCode code, RetryHint hint, CircuitFailure failure) {
        reply(CircuitReply.last(
                CircuitReply.failure(message, code, hint, failure.text(), circuit.value()),
                !failure.isOfKnowledge() || !others.mayDoMore()));
    }
}
