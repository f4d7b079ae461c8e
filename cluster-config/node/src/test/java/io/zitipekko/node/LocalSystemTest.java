package io.zitipekko.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.controller.raft.PeerMessageSerializer;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.CollectionConverters;

class LocalSystemTest {
    @ParameterizedTest
    @ValueSource(strings = {"ziti-controller-node", "ziti-router-node", "ziti-application"})
    void startsWithTheSerializersOfPlainValuesOnly(String resource) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "local", LocalSystem.config(resource));
        try {
            Serialization serialization = SerializationExtension.get(Adapter.toClassic(system));
            assertThat(CollectionConverters.asJava(serialization.serializerByIdentity())
                            .values())
                    .hasAtLeastOneElementOfType(NoSerializer.class)
                    .allSatisfy(one -> assertThat(one.getClass().getPackageName())
                            .isIn("org.apache.pekko.serialization", "io.zitipekko.node"));
            byte[] bytes = serialization.serialize("plain").get();
            assertThat(serialization.deserialize(bytes, String.class).get()).isEqualTo("plain");
        } finally {
            system.terminate();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ziti-controller-node", "ziti-router-node", "ziti-application", "ziti-fleet"})
    void givesPekkoTimeToStartOnABusyMachine(String resource) {
        assertThat(List.of(
                        "pekko.logger-startup-timeout",
                        "pekko.actor.creation-timeout",
                        "pekko.io.tcp.register-timeout",
                        "pekko.remote.artery.bind.bind-timeout",
                        "pekko.stream.materializer.creation-timeout",
                        "pekko.stream.materializer.subscription-timeout.timeout"))
                .allSatisfy(key -> {
                    assertThat(ConfigFactory.defaultReference().hasPath(key))
                            .as("Pekko knows it")
                            .isTrue();
                    assertThat(LocalSystem.config(resource).getDuration(key))
                            .isGreaterThanOrEqualTo(Duration.ofMinutes(1));
                });
    }

    @Test
    void aControllerAmongOthersHasTheSerializersOfItsMessagesOnly() {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "among",
                LocalSystem.among(ConfigFactory.load(ConfigFactory.parseResourcesAnySyntax("ziti-controller-node"))));
        try {
            Serialization serialization = SerializationExtension.get(Adapter.toClassic(system));
            assertThat(CollectionConverters.asJava(serialization.serializerByIdentity())
                            .values())
                    .hasAtLeastOneElementOfType(PeerMessageSerializer.class)
                    .noneMatch(one -> one.getClass().getName().contains("cluster")
                            || one.getClass().getName().contains("jackson"));
            Serializer references = serialization.findSerializerFor(system);
            assertThat(serialization
                            .deserialize(
                                    references.toBinary(system),
                                    references.identifier(),
                                    Serializers.manifestFor(references, system))
                            .get())
                    .isEqualTo(system);
        } finally {
            system.terminate();
        }
    }
}
