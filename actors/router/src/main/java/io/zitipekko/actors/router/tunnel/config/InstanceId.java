package io.zitipekko.actors.router.tunnel.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the templates of instance ids in configs (protocol/04 section 6). */
public final class InstanceId {
    private static final Pattern APP_DATA = Pattern.compile("\\$tunneler_id\\.appData\\[([^]]*)]");
    private static final ObjectMapper JSON = new ObjectMapper();

    private InstanceId() {}

    /**
     * An unknown value is empty.
     *
     * @param name name of the router's identity
     * @param appData JSON object with data of this identity; may be empty
     */
    public static String fill(String template, String name, String appData) {
        Matcher values = APP_DATA.matcher(template.replace("$tunneler_id.name", name));
        return values.replaceAll(found -> Matcher.quoteReplacement(value(appData, found.group(1))));
    }

    private static String value(String appData, String key) {
        try {
            JsonNode json = JSON.readTree(appData);
            return json == null ? "" : json.path(key).asText("");
        } catch (JsonProcessingException e) {
            return "";
        }
    }
}
