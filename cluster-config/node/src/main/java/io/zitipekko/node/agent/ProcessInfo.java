package io.zitipekko.node.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/**
 * The names by which OpenZiti's command line chooses a process.
 *
 * @param type {@code controller} or {@code router}
 * @param id id of the node
 * @param version version of the node
 */
public record ProcessInfo(String type, String id, String version) {
    public static final String CONTROLLER = "controller";

    boolean isController() {
        return type.equals(CONTROLLER);
    }

    String json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("type", type)
                .put("id", id)
                .put("version", version)
                .toString();
    }
}
