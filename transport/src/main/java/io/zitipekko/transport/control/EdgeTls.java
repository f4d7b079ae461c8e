package io.zitipekko.transport.control;

import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A router's answer about the TLS of one identity's channels: a line for each version and group. OpenZiti's routers give none. */
public final class EdgeTls {
    /** The inspection's name, before the identity's id. */
    public static final String INSPECTION = "identity-tls:";

    /** Followed by an identity's id: whether one of its channels responds to a request now, as {@code true} or {@code false}. */
    public static final String RESPONDS = "identity-responds:";

    /** Copies of one identity may run on different software. */
    private static final int MAX_COUNT = 8;

    private EdgeTls() {}

    public static String write(Stream<NegotiatedTls> channels) {
        return channels.map(NegotiatedTls::toString).distinct().sorted().collect(Collectors.joining("\n"));
    }

    public static List<NegotiatedTls> read(String answer) {
        return answer.lines()
                .limit(MAX_COUNT)
                .map(NegotiatedTls::parse)
                .distinct()
                .toList();
    }
}
