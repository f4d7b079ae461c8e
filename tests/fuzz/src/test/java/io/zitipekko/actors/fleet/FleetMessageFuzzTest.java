package io.zitipekko.actors.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.fuzz.Bounds;
import java.io.IOException;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages in a fleet's cluster, which any member router may send: refused as the serializer promises, or read. */
class FleetMessageFuzzTest {
    /** Without remoting, so a reference in an input leads nowhere. */
    private static final ActorSystem SYSTEM = ActorSystem.create(
            "fuzz", ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ConfigFactory.load()));

    private static final FleetSerializer SERIALIZER = new FleetSerializer((ExtendedActorSystem) SYSTEM);

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    static Stream<byte[]> messages() throws IOException {
        String nowhere = "pekko://fuzz/deadLetters";
        return Stream.of(
                new CBORMapper().writeValueAsBytes(null),
                SERIALIZER.toBinary(new FleetEndpoint.Answer("ctrl1", false, "full")),
                new CBORMapper().writeValueAsBytes(Map.of("replyTo", nowhere)),
                new CBORMapper().writeValueAsBytes(Map.of("from", "r1", "sent", nowhere, "received", nowhere)));
    }

    @MethodSource("messages")
    @FuzzTest
    void aMessageIsRefusedOrRead(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            for (String name : List.of("Knock", "Enter", "Answer")) {
                String manifest = "io.zitipekko.actors.fleet.FleetDoor$" + name;
                try {
                    assertThat(SERIALIZER.manifest(SERIALIZER.fromBinary(bytes, manifest)))
                            .isEqualTo(manifest);
                } catch (NotSerializableException refused) {
                    assertThat(refused.getMessage()).contains(manifest);
                }
            }
        });
    }
}
