package io.zitipekko.transport.channel.frame;

/**
 * Limits on the length of a frame, checked before memory is allocated for it.
 *
 * @param headers most bytes of headers
 * @param body most bytes of body
 * @param total most bytes of both
 */
public record FrameLimits(long headers, long body, long total) {
    /** Limits of a listener that does not know its peer yet. */
    public static final FrameLimits HELLO = new FrameLimits(16384, 4192, 16384 + 4192);
    /** Limits of a dialer for the answer to its Hello. The answer may list the API addresses of a whole cluster. */
    public static final FrameLimits RESULT = ofTotal(1 << 20);

    /** The longest known headers have 128 values of 8 KiB. They are copied in one piece, so longer ones are refused. */
    private static final long MAX_HEADERS_LENGTH = (1 << 20) + (64 << 10);

    /** Limits for peers that have proved their identity. */
    public static FrameLimits ofTotal(long total) {
        return new FrameLimits(Math.min(total, MAX_HEADERS_LENGTH), total, total);
    }
}
