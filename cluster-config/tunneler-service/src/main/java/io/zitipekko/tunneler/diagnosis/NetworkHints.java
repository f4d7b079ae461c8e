package io.zitipekko.tunneler.diagnosis;

import io.zitipekko.transport.text.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Guesses why a tunneler cannot reach its network. */
public final class NetworkHints {
    /** The whole internet, or a half of it, as VPNs route it. */
    private static final Pattern WIDE_ROUTE = Pattern.compile(".*/[01]");

    /** The TLS engines word it differently. */
    private static final Pattern SILENT_HANDSHAKE = Pattern.compile("handshake.*tim(ed |e)out");

    private NetworkHints() {}

    /**
     * What else may keep a machine from its server. A captive portal drops or refuses connections, and its page needs a request that leaves the
     * machine. A path that drops large packets passes ping and the TCP handshake, and then stalls in that of TLS.
     *
     * @param intercepted the addresses of the tunneler's services
     */
    public static Optional<String> of(String problem, Stream<String> intercepted) {
        List<String> hints = new ArrayList<>();
        boolean silent = RefusalCode.NO_RESPONSE.isIn(problem)
                || RefusalCode.NO_COMPLETE_RESPONSE.isIn(problem)
                || SILENT_HANDSHAKE.matcher(problem).find();
        if (!problem.isEmpty()
                && intercepted.anyMatch(address -> WIDE_ROUTE.matcher(address).matches())) {
            hints.add(
                    "In a hotel or guest network, a captive portal may be in the way. Its page cannot open while the tunneler takes all traffic:"
                            + " stop that with 'down', log in there, and run 'up' again.");
        } else if (silent) {
            hints.add("The server may be down, or a firewall or a captive portal may be in the way.");
        }
        if (silent) {
            hints.add("If ping reaches the server, the path may drop large packets: try an MTU of 1280.");
        }
        return Optional.of(String.join(" ", hints)).filter(text -> !text.isEmpty());
    }
}
