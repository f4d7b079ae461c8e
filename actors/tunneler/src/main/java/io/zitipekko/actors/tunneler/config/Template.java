package io.zitipekko.actors.tunneler.config;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the variables in instance ids and source addresses of configs (protocol/04 section 6). */
public final class Template {
    private static final Pattern VARIABLE = Pattern.compile("\\$(tunneler_id\\.name|tunneler_id\\.appData\\[([^]]*)]"
            + "|dst_hostname|(?:dst|src)_(?:protocol|ip|port))");

    private Template() {}

    /**
     * A value is never searched for further variables. A key that the identity's app data lacks is empty.
     *
     * @param client values by the name of their variable; the other variables of clients stay as they are
     */
    public static String fill(String template, Catalog identity, Map<String, String> client) {
        return VARIABLE.matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(2) != null
                                ? value(identity.appData(), found.group(2))
                                : found.group(1).equals("tunneler_id.name")
                                        ? identity.name()
                                        : client.getOrDefault(found.group(1), found.group())));
    }

    private static String value(String appData, String key) {
        try {
            JsonNode json = JSON.readTree(appData);
            return json == null ? "" : json.path(key).asText("");
        } catch (JsonProcessingException _) {
            return "";
        }
    }
}
