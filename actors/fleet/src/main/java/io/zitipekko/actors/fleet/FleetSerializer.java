package io.zitipekko.actors.fleet;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;

/**
 * Writes each {@link FleetMessage} as CBOR under a fixed name. It takes the place of Pekko's serializer
 * {@code jackson-cbor}, with which release 0.1.0 writes the same bytes under the name of the class.
 */
public final class FleetSerializer extends SerializerWithStringManifest {
    private static final int JACKSON_CBOR = 33;

    /** These names never change, even if the classes are renamed. */
    private static final Map<String, Class<? extends FleetMessage>> BY_NAME = Map.of(
            "io.zitipekko.actors.fleet.FleetDoor$Knock", FleetEndpoint.Knock.class,
            "io.zitipekko.actors.fleet.FleetDoor$Enter", FleetEndpoint.Enter.class,
            "io.zitipekko.actors.fleet.FleetDoor$Answer", FleetEndpoint.Answer.class);

    private final ObjectMapper mapper;

    /** Called by Pekko. */
    public FleetSerializer(ExtendedActorSystem system) {
        // Pekko's mapper knows references to actors and streams.
        this.mapper =
                JacksonObjectMapperProvider.get(system).getOrCreate("jackson-cbor", Optional.of(new CBORFactory()));
    }

    @Override
    public int identifier() {
        return JACKSON_CBOR;
    }

    @Override
    public String manifest(Object message) {
        return BY_NAME.entrySet().stream()
                .filter(named -> named.getValue().isInstance(message))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no wire name for " + message.getClass()));
    }

    @Override
    public byte[] toBinary(Object message) {
        try {
            return mapper.writeValueAsBytes(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        Class<? extends FleetMessage> type = BY_NAME.get(manifest);
        if (type == null) {
            throw new NotSerializableException("unknown message from another member");
        }
        try {
            FleetMessage message = mapper.readValue(bytes, type);
            if (message == null) {
                throw new IOException("null instead of a message");
            }
            return message;
        } catch (IOException e) {
            throw new NotSerializableException("message '" + manifest + "' from another member: " + e.getMessage());
        }
    }
}
