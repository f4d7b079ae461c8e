package io.zitipekko.transport.control;

/**
 * Header ids of the control connection (protocol/03 section 3). Some numbers have several meanings, which depend on the
 * content type.
 */
public final class ControlHeader {
    /** Result: uint32, 1 = too busy. */
    public static final int RESULT_ERROR_CLASS = 10;
    /** CreateCircuit V2/V3 request and response: map of uint32 to bytes. */
    public static final int CIRCUIT_PEER_DATA = 10;
    /** V2 request: string, a secret. */
    public static final int CIRCUIT_SESSION_TOKEN = 11;
    /** V2/V3 request: string slice. */
    public static final int CIRCUIT_FINGERPRINTS = 12;
    /** V2/V3 request: string. */
    public static final int CIRCUIT_TERMINATOR_INSTANCE_ID = 13;
    /** V2/V3 request: string, a secret. */
    public static final int CIRCUIT_API_SESSION_TOKEN = 14;
    /** V3 request: string. */
    public static final int CIRCUIT_IDENTITY_ID = 15;
    /** V3 request: string. */
    public static final int CIRCUIT_SERVICE_ID = 16;
    /** V3 request: string, optional. */
    public static final int CIRCUIT_REQUESTED_ID = 17;
    /** V2/V3 response: string. */
    public static final int CIRCUIT_RESPONSE_ID = 11;
    /** V2/V3 response: string. */
    public static final int CIRCUIT_RESPONSE_ADDRESS = 12;
    /** V2/V3 response: map of string to string. */
    public static final int CIRCUIT_RESPONSE_TAGS = 13;
    /** 20002: uint32. */
    public static final int RETRY_HINT = 18;
    /** Router's hello: protobuf Listeners. */
    public static final int LISTENERS = 1000;
    /** Defined by the protocol, but no peer sends or reads it. */
    public static final int ROUTER_METADATA = 1001;
    /** Router's hello: protobuf CtrlChanListeners. */
    public static final int CTRL_CHAN_LISTENERS = 1003;
    /** Hello Result of a clustered controller. Older id: 11. */
    public static final int PEER_ADDR = 2000;
    /** Hello between controllers. Older id: 12. */
    public static final int SIGNING_CERT = 2001;
    /** Hello Result: JSON object. Older id: 13. */
    public static final int API_ADDRESSES = 2002;
    /** Hello between controllers. Older id: 14. */
    public static final int RAFT_CONN_ID = 2003;
    /** Hello Result of a clustered controller. Older id: 15. */
    public static final int CLUSTER_ID = 2004;
    /** Hello Result: byte, 1 for the preferred leader. */
    public static final int PREFERRED_LEADER = 2005;

    public static final int LEGACY_PEER_ADDR = 11;
    public static final int LEGACY_API_ADDRESSES = 13;
    public static final int LEGACY_CLUSTER_ID = 15;
    /** 20200: string "instant". */
    public static final int SYNC_STRATEGY_TYPE = 1013;
    /** 20200: JSON {id, isLast, sequence}. */
    public static final int SYNC_STRATEGY_STATE = 1014;
    /** 20002: uint32. */
    public static final int ERROR_CODE = 1014;
    /** 20002: string, if a circuit existed. */
    public static final int ERROR_CIRCUIT_ID = 1026;
    /** 20412: string. */
    public static final int TUNNEL_TERMINATOR_ID = 1022;
    /** 20412: bool. */
    public static final int TUNNEL_CHECK_PASSED = 1023;
    /** 20000 and 20001: bool. */
    public static final int DATA_MODEL_SUPPORTED = 1024;
    /** 20001 and 20506: uint64. */
    public static final int DATA_MODEL_INDEX = 1025;
    /** 20500 and 20501: string. */
    public static final int DATA_MODEL_SUBSCRIPTION_ID = 1026;
    /** 20505: bool. OpenZiti does not know it; see {@link DataModelParts}. */
    public static final int DATA_MODEL_IN_PARTS = 50_001;
    /** 20500: uint32. OpenZiti does not know it; see {@link DataModelParts}. */
    public static final int DATA_MODEL_PARTS_LEFT = 50_002;
    /** 1037: list of strings, the ids of removed controllers. OpenZiti does not know it. */
    public static final int REMOVED_CONTROLLERS = 50_003;
    /** Refused circuit: bool, whether another controller may open it. OpenZiti does not know it. */
    public static final int ASK_ANOTHER_CONTROLLER = 50_004;
    /** 50104: string, the id of an API session. */
    public static final int DEVICE_API_SESSION = 50_005;
    /** 50104: string, the id of an identity. */
    public static final int DEVICE_IDENTITY = 50_006;
    /** 20413: bool, whether the controllers have this cost and precedence already. OpenZiti does not know it. */
    public static final int TERMINATOR_REPEATED = 50_007;
    /** 50105: bool, whether the router refuses connections because of {@code maxStaleness}. */
    public static final int ROUTER_STALE = 50_008;
    /** 50106: string, the id of an identity. */
    public static final int REVOKED_IDENTITY = 50_009;
    /** bool in a controller's Result: it admits a terminator by an access token alone. */
    public static final int BINDS_WITHOUT_SESSION = 50_010;
    /** uint64 in the fault for a closed end: the milliseconds for which the router has had the circuit until then. */
    public static final int CIRCUIT_LIFETIME = 50_011;
    /** 50107: string. */
    public static final int OUTSIDE_ACTOR_CLUSTER = 50_012;
    /** 50191: string, the circuit's id. */
    public static final int REFUSED_CIRCUIT = 50_091;
    /** 50107: bool. */
    public static final int RESTART_DUE = 50_013;
    /** 50107: bool. */
    public static final int OVERLOADED = 50_014;
    /** 50107: string, one mistake on each line. */
    public static final int CONFIG_MISTAKES = 50_015;
    /** 20217 without a request: bool, whether the host may still use another router. Its connections may resume there. */
    public static final int HOST_HAS_ANOTHER_ROUTER = 50_016;
    /** 50180: string. */
    public static final int TERMINATOR_BINDING = 50_180;
    /** 50181: bytes, a bitmap of the buckets whose terminators are all listed. */
    public static final int LISTED_BUCKETS = 50_181;
    /** 50181: bool, whether further buckets differ. */
    public static final int MORE_BUCKETS = 50_182;
    /** 1001: string. */
    public static final int CIRCUIT_ADDRESS = 1100;
    /** 1022: uint32, mandatory. */
    public static final int ROUTE_ATTEMPT = 1101;
    /** 1022: its presence means success, whatever its value. Never send it on failure. */
    public static final int ROUTE_SUCCESS = 1102;
    /** 1022: string. */
    public static final int ROUTE_ERROR = 1103;
    /** 1022: byte, see {@link RouteErrorCode}. */
    public static final int ROUTE_ERROR_CODE = 1104;
    /** Peer data: string. */
    public static final int TERMINATOR_LOCAL_ADDRESS = 1110;
    /** Peer data: string. */
    public static final int TERMINATOR_REMOTE_ADDRESS = 1111;
    /** Peer data: string. */
    public static final int INITIATOR_LOCAL_ADDRESS = 1112;
    /** Peer data: string. */
    public static final int INITIATOR_REMOTE_ADDRESS = 1113;
    /** Peer data: bytes. */
    public static final int STICKINESS_TOKEN = 1114;
    /** Peer data: string. */
    public static final int DIALER_IDENTITY_ID = 1115;
    /** Peer data: string. */
    public static final int DIALER_IDENTITY_NAME = 1116;

    private ControlHeader() {}
}
