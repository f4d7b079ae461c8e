package io.zitipekko.transport.control;

import java.util.Optional;

/**
 * What a controller can ask a tunneler about its machine. The question travels as the name of an inspection. A router answers for its
 * own tunneler, and passes the name on to the SDKs of any other identity. The answer is the inspection's value: a reason, or empty.
 * OpenZiti's programs give none.
 *
 * <p>Identities and services are named by their ids. App data is that of the dial in question, as JSON.
 */
public sealed interface LimitQuestion {
    String INSPECTION = "identity-limits:";

    /** Of an answer, in characters. */
    int MAX_REASON = 1_000;

    /** The answer to {@link AnyTarget} where the owner has named no targets. */
    String ANY_TARGET = "any target";

    /** The answer to {@link Ports} where nothing is lacking. It tells such a host from one that gives no answer. */
    String ALL_PORTS = "all ports";

    /** Asks a client whether its limits keep it from intercepting a service. The app data may be empty. */
    record Client(@Override String identity, String service, String appData) implements LimitQuestion {}

    /** Asks a client how its connections to a service travel. The answer is a clause for people. */
    record Paths(@Override String identity, String service, String serviceName) implements LimitQuestion {}

    /**
     * Asks a host whether its limits block a dial, or else what is wrong with the server. It may connect to the server for that. The app
     * data may be empty.
     */
    record Host(@Override String identity, String service, String appData) implements LimitQuestion {}

    /** Asks the same as {@link Host}, but the host answers from what it knows already. */
    record KnownFault(@Override String identity, String service) implements LimitQuestion {}

    /** Asks a host which ports the protocol of a dial lacks. */
    record Ports(@Override String identity, String service, String appData) implements LimitQuestion {
        public Ports {
            // On the wire, only its app data tells this question from KnownFault.
            appData = appData.isEmpty() ? "{}" : appData;
        }
    }

    /** Asks a host whether it would refuse a target, as {@code expose} takes it. */
    record OneTarget(@Override String identity, String target) implements LimitQuestion {}

    /** Asks a host whether its owner has left its targets unlimited. */
    record AnyTarget(@Override String identity) implements LimitQuestion {}

    String identity();

    /** The name of the inspection: {@link #INSPECTION}, and then four lines with the identity, a kind, the service and a value. */
    default String name() {
        String rest = switch (this) {
            case Client client -> "dial\n" + client.service() + "\n" + client.appData();
            case Paths paths -> "paths\n" + paths.service() + "\n" + paths.serviceName();
            case Host host -> "host\n" + host.service() + "\n" + host.appData();
            case KnownFault fault -> "known\n" + fault.service() + "\n";
            case Ports ports -> "known\n" + ports.service() + "\n" + ports.appData();
            case OneTarget one -> "known\n\n" + one.target();
            case AnyTarget _ -> "known\n\n";
        };
        return INSPECTION + identity() + "\n" + rest;
    }

    /** @param text the name without {@link #INSPECTION} */
    static Optional<LimitQuestion> parse(String text) {
        String[] lines = text.split("\n", 4);
        if (lines.length < 4) {
            return Optional.empty();
        }
        String identity = lines[0];
        String service = lines[2];
        String value = lines[3];
        return Optional.ofNullable(
                switch (lines[1]) {
                    case "dial" -> new Client(identity, service, value);
                    case "paths" -> new Paths(identity, service, value);
                    case "host" -> new Host(identity, service, value);
                    case "known" -> known(identity, service, value);
                    default -> null;
                });
    }

    private static LimitQuestion known(String identity, String service, String value) {
        if (service.isEmpty()) {
            return value.isEmpty() ? new AnyTarget(identity) : new OneTarget(identity, value);
        }
        return value.isEmpty() ? new KnownFault(identity, service) : new Ports(identity, service, value);
    }
}
