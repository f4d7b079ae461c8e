package io.zitipekko.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;

/** The option {@code --group}, which sets a person's local groups. */
public final class LocalGroups {

    private LocalGroups() {}

    /** Accepts a group also as policies write it. */
    public static ObjectNode addTo(ObjectNode body, List<String> groups) {
        groups.stream()
                .map(group -> group.strip().replaceFirst("^#?group:", ""))
                .filter(group -> !group.isEmpty())
                .forEach(body.putArray("localGroups")::add);
        return body;
    }

    /** A sentence with all groups of a person of the management API. */
    public static String describe(JsonNode person) {
        String groups =
                person.path("groups").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        return "'" + person.path("name").asText() + "' is in "
                + (groups.isEmpty() ? "no group" : "these groups: " + groups);
    }
}
