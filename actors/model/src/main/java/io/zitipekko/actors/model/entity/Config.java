package io.zitipekko.actors.model.entity;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;

/**
 * Settings for applications or routers, in the form of one config type (protocol/06 section 6.7).
 *
 * @param name unique
 * @param data a JSON object that the schema of the config type accepts
 */
public record Config(ConfigId id, Meta meta, String name, ConfigTypeId configTypeId, JsonNode data) implements Entity {}
