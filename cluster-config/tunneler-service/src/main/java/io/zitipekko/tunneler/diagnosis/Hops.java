package io.zitipekko.tunneler.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.ObjIntConsumer;

/** Asks the hops of a circuit in turn, and names their routers. */
public final class Hops {

    public static final int MAX_COUNT = 255;

    private Hops() {}

    /**
     * Asks the hops from {@code first} to {@code last}, until the circuit ends or one has an error.
     *
     * @param each gets each answer with its number. A hop that does not answer has an empty type and an error
     */
    public static void walk(
            RouteTrace trace, int first, int last, Duration timeout, ObjIntConsumer<RouteTrace.Hop> each) {
        for (int number = first; number <= last; number++) {
            RouteTrace.Hop hop = Foreground.await(trace.hop(number, timeout)
                    .exceptionally(failure -> new RouteTrace.Hop(
                            "",
                            "",
                            timeout,
                            false,
                            Cause.of(failure) instanceof TimeoutException
                                    ? "no response"
                                    : Explanation.of(Cause.of(failure)))));
            if (hop.beyondEnd() && hop.error().isEmpty() && number > first) {
                return;
            }
            each.accept(hop, number);
            if (!hop.error().isEmpty()) {
                return;
            }
        }
    }

    public static boolean isRouter(RouteTrace.Hop hop) {
        return hop.type().equals("forwarder");
    }

    /** An identity learns only the names of the routers that it may use. */
    public static Optional<String> ownRouterName(ZitiContext ziti, String id) {
        String filter = "id=" + ManagementClient.quoted(id);
        JsonNode own =
                Foreground.await(ziti.get("current-identity/edge-routers?filter=" + DialSelection.encoded(filter)));
        return Optional.ofNullable(own.path(0).path("name").textValue());
    }
}
