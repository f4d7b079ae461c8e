package io.zitipekko.transport.xgress;

/** Channel headers of the data plane (protocol/04 sections 2.1 and 2.4). Integers are little-endian. */
public final class XgressHeader {
    /** First of the 256 payload headers. Key k has the number {@code PAYLOAD_FIRST + k}. Its value is raw bytes. */
    public static final int PAYLOAD_FIRST = 2000;

    public static final int PAYLOAD_LAST = 2255;
    /** Payload header 0: trace UUID, edge header 128. */
    public static final int TRACE_UUID = PAYLOAD_FIRST;
    /** Payload header 1: capabilities of the sending end, 4 bytes <em>big-endian</em>. */
    public static final int CAPABILITIES = PAYLOAD_FIRST + 1;
    /** Payload header 0xd0 in an end's first payload: it can take a direct path (protocol/02 section 20). Our own. */
    public static final int DIRECT = PAYLOAD_FIRST + 0xd0;
    /** Payload header 0x10: edge flags, 4 bytes little-endian. */
    public static final int EDGE_FLAGS = PAYLOAD_FIRST + 0x10;

    public static final int CIRCUIT_ID = 2256;
    /** uint64. Only the low 32 bits count, as a signed number. */
    public static final int SEQUENCE = 2257;

    public static final int FLAGS = 2258;
    /** uint32: bytes that the acknowledging end has stored and not yet passed on. */
    public static final int RECEIVE_BUFFER = 2259;
    /** uint16: low 16 bits of the Unix milliseconds at which the acknowledged copy was sent; 0 when unknown. */
    public static final int RTT_STAMP = 2260;

    public static final int TRACE_HOP_COUNT = 20;
    public static final int TRACE_HOP_TYPE = 21;
    public static final int TRACE_HOP_ID = 22;
    public static final int TRACE_TIMESTAMP = 23;
    public static final int TRACE_USER_VALUE = 24;
    public static final int TRACE_ERROR = 25;

    private XgressHeader() {}

    /** Whether this channel header is a payload header. Those travel from end to end. */
    public static boolean isPayloadHeader(int id) {
        return id >= PAYLOAD_FIRST && id <= PAYLOAD_LAST;
    }
}
