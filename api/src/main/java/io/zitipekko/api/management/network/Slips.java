package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.transport.text.Lookalikes;

/** Warns of values that are valid, but probably not what their author meant. */
final class Slips {
    private Slips() {}

    /** @param mayBeEmpty whether empty keys are usual, as in OpenZiti's export */
    static void warn(JsonNode value, Shape shape, Place at, boolean mayBeEmpty, Findings findings) {
        if (value.isTextual()) {
            Lookalikes.in(value.asText())
                    .ifPresent(odd ->
                            findings.warning(at, "a value has " + odd + ", which counts as a letter: retype it"));
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            String entry = value.get(i).asText();
            if (entry.contains(" - ") && shape.note("x-roles") == null && shape.note("x-names") == null) {
                findings.warning(at.item(i), "'" + entry + "' is one entry: if you meant two, indent them equally");
            }
            warn(value.get(i), shape.item(), at.item(i), mayBeEmpty, findings);
        }
        value.properties().forEach(field -> {
            String key = field.getKey();
            if (field.getValue().isNull() && !mayBeEmpty && shape.properties().containsKey(key)) {
                findings.warning(
                        at.key(key), "'" + key + "' is empty, so it counts as left out: give it a value, or remove it");
            }
            warn(field.getValue(), shape.member(key), at.key(key), mayBeEmpty, findings);
        });
    }
}
