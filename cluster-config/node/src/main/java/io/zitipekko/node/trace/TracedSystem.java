package io.zitipekko.node.trace;

import com.typesafe.config.Config;
import io.zitipekko.transport.dial.HttpProxy;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Creates actor systems that export their spans if the environment names a collector. Otherwise no class of
 * OpenTelemetry's SDK is loaded.
 *
 * @param service kind of the node, such as {@code ziti-router}, unless the environment names the service
 * @param instance id of the node; empty if it has none
 */
public record TracedSystem(String service, String instance) {
    /** A system for commands that dial or host with the SDK. */
    public static ActorSystem<Void> ofApplication(String name, Config config) {
        return new TracedSystem("ziti-application", "")
                .create(
                        Behaviors.empty(),
                        name,
                        ActorSystemSetup.create(BootstrapSetup.create(config), HttpProxy.Choice.ofTheJvm()));
    }

    /** The system sends its last spans when it terminates. */
    public <T> ActorSystem<T> create(Behavior<T> guardian, String name, ActorSystemSetup setup) {
        TraceExport export = TraceSettings.ofEnvironment()
                .flatMap(settings -> TraceExport.start(settings, service, instance))
                .orElse(null);
        if (export == null) {
            return ActorSystem.create(guardian, name, setup);
        }
        try {
            ActorSystem<T> system = ActorSystem.create(guardian, name, setup.withSetup(export.tracer()));
            system.classicSystem().registerOnTermination((Runnable) export::close);
            return system;
        } catch (RuntimeException e) {
            export.close();
            throw e;
        }
    }
}
