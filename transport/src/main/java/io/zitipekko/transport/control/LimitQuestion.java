package io.zitipekko.transport.control;

import java.util.Optional;

/**
 * The name of an inspection: whether the limits of a tunneler's machine block a service, or else what its host knows
 * against the server. A router answers for its own tunneler, and passes the name on to the SDKs of any other identity. The
 * value is the reason, or empty. OpenZiti's programs give none.
 *
 * @param identity its id
 * @param hosts whether the identity is the service's host, and not its client
 * @param service its id
 * @param appData that of the dial in question, as JSON; may be empty
 * @param mayConnect whether a host may connect to its server, to check the certificate
 */
public record LimitQuestion(String identity, boolean hosts, String service, String appData, boolean mayConnect) {
    public static final String INSPECTION = "identity-limits:";
    /** Of a value, in characters. */
    public static final int LONGEST_REASON = 1_000;

    /** The answer to {@link #ofTargets} where the owner has named none. */
    public static final String ANY_TARGET = "any target";

    /** The answer to {@link #ofPorts} where nothing is lacking. It tells such a host from one that gives no value. */
    public static final String ALL_PORTS = "all ports";

    public LimitQuestion(String identity, boolean hosts, String service, String appData) {
        this(identity, hosts, service, appData, true);
    }

    /** Asks a client how its connections to a service travel. The value is a clause for people. */
    public static LimitQuestion ofPaths(String identity, String service, String serviceName) {
        return new LimitQuestion(identity, false, service, serviceName, false);
    }

    /** Asks a host whether its owner has limited its targets at all. */
    public static LimitQuestion ofTargets(String identity) {
        return new LimitQuestion(identity, true, "", "", false);
    }

    /** Asks a host which ports the protocol of this dial lacks. */
    public static LimitQuestion ofPorts(String identity, String service, String appData) {
        return new LimitQuestion(identity, true, service, appData.isEmpty() ? "{}" : appData, false);
    }

    public boolean isOfPorts() {
        return hosts && !mayConnect && !service.isEmpty() && !appData.isEmpty();
    }

    /** Asks a host whether it would refuse a target, as {@code expose} takes it. */
    public static LimitQuestion ofTarget(String identity, String target) {
        return new LimitQuestion(identity, true, "", target, false);
    }

    /** Then {@link #appData} is the target. */
    public boolean isOfOneTarget() {
        return !appData.isEmpty() && equals(ofTarget(identity, appData));
    }

    public boolean isOfTargets() {
        return equals(ofTargets(identity));
    }

    /** Then {@link #appData} is the service's name. */
    public boolean isOfPaths() {
        return !hosts && !mayConnect;
    }

    /** @param text the name without {@link #INSPECTION} */
    public static Optional<LimitQuestion> parse(String text) {
        String[] parts = text.split("\n", 4);
        return parts.length == 4 && parts[1].matches("host|known|dial|paths")
                ? Optional.of(new LimitQuestion(
                        parts[0], parts[1].matches("host|known"), parts[2], parts[3], parts[1].matches("host|dial")))
                : Optional.empty();
    }

    public String name() {
        String kind = hosts ? (mayConnect ? "host" : "known") : (mayConnect ? "dial" : "paths");
        return INSPECTION + String.join("\n", identity, kind, service, appData);
    }
}
