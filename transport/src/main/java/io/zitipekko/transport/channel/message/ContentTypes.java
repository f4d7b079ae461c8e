package io.zitipekko.transport.channel.message;

/** Content types of the channel layer itself (protocol/01 section 6.1). */
public final class ContentTypes {
    /** First message of a dialer on every underlay. Its body is the id token. */
    public static final int HELLO = 0;
    /** Controllers answer it with Result "ok". */
    public static final int PING = 1;
    /** General answer: header 2 tells whether the request succeeded, the body is text. */
    public static final int RESULT = 2;
    /** Latency probe. The answer is a Result that echoes header 128. */
    public static final int LATENCY = 3;
    /** Not used by current peers. */
    public static final int LATENCY_RESPONSE = 4;
    /** Empty message that carries headers 5 and 6. */
    public static final int HEARTBEAT = 5;
    /** Used by datagram links only; never framed. */
    public static final int RAW = 6;

    private static final int PAYLOAD = 1100;
    private static final int EDGE_DATA = 60786;

    private ContentTypes() {}

    /** Whether such a message carries a circuit's data, and so has exactly one receiver. */
    public static boolean isCircuitData(int contentType) {
        return contentType == PAYLOAD || contentType == EDGE_DATA;
    }
}
