package io.zitipekko.transport.channel;

import java.time.Duration;

/**
 * Limits and times of channels. The defaults are those of protocol/01, but with more time for a dial.
 *
 * @param helloTimeout time for the Hello and its Result, or for a whole dial
 * @param maxMessageBytes headers and body together; a longer message ends the connection
 * @param laneBytes high-water mark of each outbound lane, in bytes
 * @param closeUnresponsive the channel closes after this time without an answered heartbeat; 0 means never
 * @param firstResponseGrace extra time for the first heartbeat answer
 * @param startupDelay time before a dialer adds further underlays
 * @param connectTimeout time for the TCP connection of a dial, if it is shorter than {@code helloTimeout}
 */
public record ChannelOptions(
        Duration helloTimeout,
        int maxMessageBytes,
        int laneBytes,
        Duration closeUnresponsive,
        Duration firstResponseGrace,
        Duration startupDelay,
        Duration connectTimeout) {
    /** A busy machine needs many seconds for it. So does a slow line with a full queue. */
    private static final Duration HELLO = Duration.ofSeconds(20);

    /** As in OpenZiti. The peer's slow work, the TLS handshake, is done by then. */
    private static final Duration AWAITED_HELLO = Duration.ofSeconds(5);

    private static final Duration CONNECT = Duration.ofSeconds(5);

    /** OpenZiti's SDKs send each write of an application as one message, however long. Routers take this much. */
    private static final int MAX_WRITE_LENGTH = 64 << 20;
    /**
     * Limit of links and of SDKs. It is the same everywhere, and has room for further headers: a payload that one router
     * has taken must not end the connections on its way.
     */
    private static final int MAX_PAYLOAD_LENGTH = MAX_WRITE_LENGTH + (64 << 10);

    public static final ChannelOptions CONTROL = new ChannelOptions(
            HELLO, 128 << 20, 64 << 20, Duration.ofSeconds(30), Duration.ofSeconds(60), Duration.ofSeconds(5));
    public static final ChannelOptions LINK = new ChannelOptions(
            HELLO, MAX_PAYLOAD_LENGTH, 4 << 20, Duration.ofSeconds(60), Duration.ofSeconds(120), Duration.ofSeconds(3));
    public static final ChannelOptions EDGE = new ChannelOptions(
            HELLO, MAX_PAYLOAD_LENGTH, 4 << 20, Duration.ofSeconds(60), Duration.ofSeconds(60), Duration.ZERO);

    /** Options with one time for the connection, TLS and the Hello together. */
    public ChannelOptions(
            Duration helloTimeout,
            int maxMessageBytes,
            int laneBytes,
            Duration closeUnresponsive,
            Duration firstResponseGrace,
            Duration startupDelay) {
        this(
                helloTimeout,
                maxMessageBytes,
                laneBytes,
                closeUnresponsive,
                firstResponseGrace,
                startupDelay,
                helloTimeout);
    }

    /** These options with less time for the TCP connection of a dial, because after a cut a new attempt is faster. */
    public ChannelOptions forDialer() {
        return new ChannelOptions(
                helloTimeout, maxMessageBytes, laneBytes, closeUnresponsive, firstResponseGrace, startupDelay, CONNECT);
    }

    /** These options with the time that a listener waits for the Hello. */
    public ChannelOptions forListener() {
        return withHelloTimeout(AWAITED_HELLO);
    }

    /** These options with one time for the connection, TLS and the Hello together. */
    public ChannelOptions withHelloTimeout(Duration timeout) {
        return new ChannelOptions(
                timeout, maxMessageBytes, laneBytes, closeUnresponsive, firstResponseGrace, startupDelay);
    }

    /** For a router's channels with SDKs. A small heap has a lower limit, so that a few connections cannot use it up. */
    public static final ChannelOptions EDGE_LISTENER = new ChannelOptions(
            AWAITED_HELLO,
            (int) Math.max(
                    16 << 20, Math.min(MAX_WRITE_LENGTH, Runtime.getRuntime().maxMemory() / 16)),
            EDGE.laneBytes,
            EDGE.closeUnresponsive,
            EDGE.firstResponseGrace,
            EDGE.startupDelay);
}
