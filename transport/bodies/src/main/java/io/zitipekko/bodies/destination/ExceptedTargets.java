package io.zitipekko.bodies.destination;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The targets that are cut out of a service: its {@value #CONFIG_TYPE} config. */
public record ExceptedTargets(List<Target> targets) {
    public static final String CONFIG_TYPE = "excepted-targets.v1";
    public static final ExceptedTargets NONE = new ExceptedTargets(List.of());

    private static final String KEY = "targets";

    /** @throws IllegalArgumentException if one is no target. The service must then refuse every dial */
    public static ExceptedTargets read(JsonNode config) {
        return new ExceptedTargets(
                texts(config).stream().map(Target::parsePattern).toList());
    }

    /** As they were written. */
    public static List<String> texts(JsonNode config) {
        List<String> texts = new ArrayList<>();
        config.path(KEY).forEach(text -> texts.add(text.asText()));
        return texts;
    }

    public static ObjectNode config(List<String> texts) {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        texts.forEach(config.putArray(KEY)::add);
        return config;
    }

    public boolean contains(Destination destination) {
        return targets.stream().anyMatch(target -> target.contains(destination));
    }

    /** Whether nothing of this target is left. */
    public boolean cover(Target whole) {
        Addresses addresses = whole.addresses();
        return whole.protocols().stream().allMatch(protocol -> {
            BitSet left = new BitSet();
            whole.ports().forEach(range -> left.set(range.low(), range.high() + 1));
            targets.stream()
                    .filter(target -> target.protocols().contains(protocol)
                            && target.addresses().covers(addresses))
                    .flatMap(target -> target.ports().stream())
                    .forEach(range -> left.clear(range.low(), range.high() + 1));
            return left.isEmpty();
        });
    }

    /** Why a connection to it is refused or closed. */
    public static String refusal(Destination destination) {
        return destination + " is cut out of this service";
    }
}
