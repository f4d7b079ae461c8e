package io.zitipekko.actors.controller.history.fact;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Fact} as the file keeps it, and as controllers send it. A controller thus also keeps and passes on what only a later release can read.
 *
 * @param json empty if there is none
 */
public record StoredFact(String json) {
    public static final StoredFact NONE = new StoredFact("");

    private static final Logger LOG = LoggerFactory.getLogger(StoredFact.class);

    /** Our own are far shorter. */
    private static final int MAX_LENGTH = 100_000;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .registerSubtypes(Fact.class.getPermittedSubclasses())
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    public StoredFact {
        json = json.length() > MAX_LENGTH ? "" : json;
    }

    public static StoredFact of(Fact fact) {
        try {
            return new StoredFact(JSON.writeValueAsString(fact));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty if an earlier release has written the record, or a later one has a new kind of fact. The record's detail then says it. */
    public Optional<Fact> read() {
        try {
            return json.isEmpty() ? Optional.empty() : Optional.ofNullable(JSON.readValue(json, Fact.class));
        } catch (JsonProcessingException e) {
            LOG.debug("a record of the history has a fact that this release cannot read: {}", e.getOriginalMessage());
            return Optional.empty();
        }
    }
}
