package io.zitipekko.actors.controller.diagnosis;

import java.util.Map;

/**
 * What the command of a step's advice does, for pages that have a form for it.
 *
 * @param values those that the form needs
 */
public record Remedy(Code code, Map<String, String> values) {
    /** The names are in responses, so they never change. */
    public enum Code {
        CHANGE_SERVICE,
        APPROVE,
        UNDO_REVOCATION,
        LIST_SERVICES
    }

    static final Remedy LIST_SERVICES = new Remedy(Code.LIST_SERVICES, Map.of());

    static Remedy changeService(String name) {
        return new Remedy(Code.CHANGE_SERVICE, Map.of("service", name));
    }

    static Remedy approve(String request) {
        return new Remedy(Code.APPROVE, Map.of("id", request));
    }

    /** @param who as {@code revoke} takes it */
    static Remedy undoRevocation(String who) {
        return new Remedy(Code.UNDO_REVOCATION, Map.of("who", who));
    }
}
