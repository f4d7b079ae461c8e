package io.zitipekko.command.tunnel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.node.agent.ProcessSocket;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Answers {@code tunnel status} with the state of an engine and its front ends, until the actor system ends. */
final class StatusSocket {
    private final Engine engine;
    private final Map<String, Supplier<?>> frontEnds = new ConcurrentSkipListMap<>();

    private StatusSocket(Engine engine) {
        this.engine = engine;
    }

    static StatusSocket open(ActorSystem<?> system, Engine engine) {
        StatusSocket status = new StatusSocket(engine);
        ProcessSocket.ofTunneler(() -> status.json().toString())
                .ifPresent(socket -> system.getWhenTerminated().whenComplete((done, failure) -> socket.close()));
        return status;
    }

    /** @param state gives a record, which appears under this key */
    void add(String key, Supplier<?> state) {
        frontEnds.put(key, state);
    }

    JsonNode json() {
        ObjectMapper mapper = new ObjectMapper()
                .registerModule(new SimpleModule()
                        .addSerializer(Instant.class, ToStringSerializer.instance)
                        .addSerializer(Optional.class, new StdDelegatingSerializer(new AsText())));
        ObjectNode json = mapper.valueToTree(engine.status());
        frontEnds.forEach((key, state) -> json.set(key, mapper.valueToTree(state.get())));
        return json;
    }

    /** Like the other texts of a status, it is empty where there is nothing to say. */
    private static final class AsText extends StdConverter<Optional<?>, String> {
        @Override
        public String convert(Optional<?> value) {
            return value.map(Object::toString).orElse("");
        }
    }
}
