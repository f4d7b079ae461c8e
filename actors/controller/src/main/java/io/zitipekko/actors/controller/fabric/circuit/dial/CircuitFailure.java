package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.RefusalText;

/**
 * The reason why a circuit could not be built.
 *
 * @param cause for events
 * @param text for the requester
 */
public record CircuitFailure(Cause cause, String text) {
    /** What the host or a router has said, as one short line. Empty for other causes, whose names say it all. */
    public String reason() {
        return cause.name().startsWith("ROUTER_ERR_") ? PlainText.of(RefusalText.reason(text)) : "";
    }

    /** Whether it follows from the known terminators, routers and links, and no host was dialed. */
    public boolean isOfKnowledge() {
        return switch (cause) {
            case NO_TERMINATORS, NO_ONLINE_TERMINATORS, NO_PATH -> true;
            default -> false;
        };
    }

    /** OpenZiti's causes (protocol/03 section 8.4). Events contain these names. */
    public enum Cause {
        ID_GENERATION_ERR,
        NO_TERMINATORS,
        NO_ONLINE_TERMINATORS,
        NO_PATH,
        INVALID_STRATEGY,
        ROUTER_RESPONSE_TIMEOUT,
        ENCRYPTION_DATA_MISSING,
        ROUTER_ERR_GENERIC,
        ROUTER_ERR_INVALID_TERMINATOR,
        ROUTER_ERR_MISCONFIGURED_TERMINATOR,
        ROUTER_ERR_DIAL_TIMED_OUT,
        ROUTER_ERR_CONN_REFUSED,
        ROUTER_ERR_REJECTED_BY_APPLICATION,
        ROUTER_ERR_DNS_RESOLUTION_FAILED,
        ROUTER_ERR_PORT_NOT_ALLOWED,
        ROUTER_ERR_INVALID_LINK_DESTINATION,
        ROUTER_ERR_RESOURCES_NOT_AVAILABLE;

        public static Cause of(RouteErrorCode code) {
            return switch (code) {
                case GENERIC, MISCONFIGURED_TERMINATOR -> ROUTER_ERR_GENERIC;
                case INVALID_TERMINATOR -> ROUTER_ERR_INVALID_TERMINATOR;
                case DIAL_TIMED_OUT -> ROUTER_ERR_DIAL_TIMED_OUT;
                case CONNECTION_REFUSED -> ROUTER_ERR_CONN_REFUSED;
                case REJECTED_BY_APPLICATION -> ROUTER_ERR_REJECTED_BY_APPLICATION;
                case DNS_RESOLUTION_FAILED -> ROUTER_ERR_DNS_RESOLUTION_FAILED;
                case PORT_NOT_ALLOWED -> ROUTER_ERR_PORT_NOT_ALLOWED;
                case INVALID_LINK_DESTINATION -> ROUTER_ERR_INVALID_LINK_DESTINATION;
                case RESOURCES_NOT_AVAILABLE -> ROUTER_ERR_RESOURCES_NOT_AVAILABLE;
            };
        }
    }
}
