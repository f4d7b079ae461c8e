package io.zitipekko.transport.edge;

/** Header ids of the edge connection (protocol/02 section 2). */
public final class EdgeHeader {
    /** 16 bytes: message trace id. */
    public static final int UUID = 128;
    /** uint32. */
    public static final int CONN_ID = 1000;
    /** uint32, informational. */
    public static final int SEQ = 1001;
    /** API session token in a Hello. A secret. */
    public static final int SESSION_TOKEN = 1002;
    /** bytes. */
    public static final int PUBLIC_KEY = 1003;
    /** uint16. */
    public static final int COST = 1004;
    /** byte. */
    public static final int PRECEDENCE = 1005;
    /** string. */
    public static final int TERMINATOR_IDENTITY = 1006;
    /** bytes. A secret. */
    public static final int TERMINATOR_IDENTITY_SECRET = 1007;
    /** string. The dialer's own claim. */
    public static final int CALLER_ID = 1008;
    /** Encoded as one byte (Go), int32 (JVM) or text (C). */
    public static final int CRYPTO_METHOD = 1009;
    /** uint32, see {@link EdgeFlags}. */
    public static final int FLAGS = 1010;
    /** bytes. */
    public static final int APP_DATA = 1011;
    /** bool on Connect, Bind and StateConnected; uint32 on Dial. */
    public static final int ROUTER_PROVIDED_CONN_ID = 1012;
    /** bool. */
    public static final int HEALTH_STATUS = 1013;
    /** uint32, see {@link EdgeErrorCode}. */
    public static final int ERROR_CODE = 1014;
    /** uint64, milliseconds. */
    public static final int TIMESTAMP = 1015;
    /** uint32. */
    public static final int TRACE_HOP_COUNT = 1016;
    /** string. */
    public static final int TRACE_HOP_TYPE = 1017;
    /** string. */
    public static final int TRACE_HOP_ID = 1018;
    /** uint32. */
    public static final int TRACE_SOURCE_REQUEST_ID = 1019;
    /** string. */
    public static final int TRACE_ERROR = 1020;
    /** opaque bytes. */
    public static final int LISTENER_ID = 1021;
    /** byte: 0 invalid, 1 dial, 2 bind, 3 unknown. */
    public static final int CONN_TYPE = 1022;
    /** bool. */
    public static final int SUPPORTS_INSPECT = 1023;
    /** bool. */
    public static final int SUPPORTS_BIND_SUCCESS = 1024;
    /** string. Also carries the offer of a verified connection. */
    public static final int CONNECTION_MARKER = 1025;
    /** string. */
    public static final int CIRCUIT_ID = 1026;
    /** bytes. */
    public static final int STICKINESS_TOKEN = 1027;
    /** bool. */
    public static final int USE_XGRESS_TO_SDK = 1028;
    /** string. */
    public static final int XGRESS_CTRL_ID = 1029;
    /** string. */
    public static final int XGRESS_ADDRESS = 1030;
    /** string slice. */
    public static final int INSPECT_REQUESTED_VALUES = 1031;
    /** bool. */
    public static final int SUPPORTS_POSTURE_CHECKS = 1032;
    /** JSON, see {@link StructuredError}. */
    public static final int STRUCTURED_ERROR = 1033;
    /** string. The dialer's router has verified it. */
    public static final int DIALER_IDENTITY_ID = 1034;
    /** string. The dialer's router has verified it. */
    public static final int DIALER_IDENTITY_NAME = 1035;
    /** string. */
    public static final int SERVICE_ID = 1036;
    /** byte: 0 means that SERVICE_ID holds an id, 1 a name. */
    public static final int SERVICE_IDENTIFIER_TYPE = 1037;
    /** Reserved. */
    public static final int CONNECT_REQUEST_ID = 1038;
    /** capability mask. */
    public static final int ROUTER_CAPABILITIES = 1039;
    /** Reserved. */
    public static final int SERVICE_SUBSCRIPTION_INDEX = 1040;

    /** string: W3C's {@code traceparent}. Our own; OpenZiti's nodes ignore it. */
    public static final int TRACE_CONTEXT = 1990;
    /** bool on Bind: the SDK is ready for BindSuccess at any time. Our own; OpenZiti's nodes ignore it. */
    public static final int READY_FOR_BIND_SUCCESS = 1991;
    /** bool in a router's Result: a Bind may name its service in {@link #SERVICE_ID}, and have no token. Our own. */
    public static final int BINDS_WITHOUT_SESSION = 1992;
    /** bool in an SDK's Hello: it wants {@link EdgeContentType#CONTROLLERS}, at once and after each change. Our own. */
    public static final int WANTS_CONTROLLERS = 1993;
    /** bool in an SDK's Hello: its subscription wants {@link EdgeContentType#NOTICE} in place of posture states. Our own. */
    public static final int WANTS_NOTICES = 1987;
    /** uint64 on what a router pushes to such an SDK: a controller with this index of the model has the change. Our own. */
    public static final int MODEL_INDEX = 1988;

    /** bool: a router asks a controller about a host, not about a dialer. Our own. */
    public static final int PEER_HOSTS = 1995;
    /** string in that request: the instance that the dial names. Our own. */
    public static final int PEER_INSTANCE = 1981;
    /** string in that request: what the dial shows to be a controller's trial. Our own. */
    public static final int PEER_TRIAL = 1982;
    /** In the peer data that a controller sends a router's tunneler: it must ask before it goes on without proof. Our own. */
    public static final int AUTO_VERIFIED = 1983;
    /** Of {@code VERIFY_PEER}: the identity that has proved the certificate earlier. */
    public static final int PEER_IDENTITY = 1984;

    /** string on {@link EdgeContentType#CONTROLLERS}: the digest of the router's retirements, if it has any. Our own. */
    public static final int RETIREMENTS = 1989;

    /** bytes: an end's terms for resuming, in a dial and its answer; the host's proof in the answer to a resume. Our own. */
    public static final int RESUME = 1970;
    /** string from the controller to both ends of a circuit that may resume: the instance id that leads to its host. Our own. */
    public static final int RESUME_TARGET = 1971;
    /** string in a Bind and in its terminator: names the host's process. Our own. */
    public static final int RESUME_MARK = 1972;
    /** uint8 in an Unroute: the notice for the circuit's resumable ends. Our own. */
    public static final int PATH_NOTICE = 1973;
    /**
     * string from the controller to both ends of a circuit: {@link #DIRECT_ALLOWED}, or why they may not take a direct
     * path. Our own.
     */
    public static final int DIRECT = 1974;

    public static final String DIRECT_ALLOWED = "yes";
    /**
     * bytes in a verified dial and in its answer: names the sender's process for a direct path. Only routers that know
     * {@link #FIRST_LEASE} pass it on. Our own.
     */
    public static final int DIRECT_PROCESS = 1977;
    /** bool in the answer to such a dial: the host has a direct path to that process, and the dial counts as a lease. Our own. */
    public static final int FIRST_LEASE = 1978;
    /** bool in Hello and Result: the sender knows {@link #FORMER_CHANNEL} and {@link EdgeContentType#DRAINING}. Our own. */
    public static final int CHANGES_CHANNELS = 1975;
    /** string on an SDK's close: the connection id of its session's other channel, to which the close applies. Our own. */
    public static final int FORMER_CHANNEL = 1976;

    private EdgeHeader() {}
}
