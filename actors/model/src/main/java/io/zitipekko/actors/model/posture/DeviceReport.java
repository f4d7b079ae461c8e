package io.zitipekko.actors.model.posture;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.zitipekko.actors.model.entity.DeviceState;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The posture of one device, as a router tells it to a controller that asks. Most devices report to routers only.
 *
 * @param connected whether the device has a channel to the router. Otherwise this is its last report
 */
public record DeviceReport(boolean connected, DeviceState state) {

    /** The name of the inspection, which an identity's id follows. */
    public static final String INSPECTION = "identity-posture:";

    /** Limit on the devices in one answer. */
    public static final int MAX_COUNT = 8;

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .registerModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new FromStringDeserializer<>(Instant.class) {
                        @Override
                        protected Instant _deserialize(String text, DeserializationContext context) {
                            return Instant.parse(text);
                        }
                    }));

    public DeviceReport {
        Objects.requireNonNull(state, "state");
    }

    public static String write(List<DeviceReport> reports) {
        return JSON.valueToTree(reports).toString();
    }

    /** @throws IllegalArgumentException if the text is no list of reports */
    public static List<DeviceReport> read(String text) {
        try {
            DeviceReport[] reports = JSON.readValue(text, DeviceReport[].class);
            return Stream.ofNullable(reports)
                    .flatMap(Arrays::stream)
                    .filter(Objects::nonNull)
                    .limit(MAX_COUNT)
                    .toList();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("device reports cannot be read: " + e.getOriginalMessage(), e);
        }
    }
}
