package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.intercept.Interception;
import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** Answers {@code tunnel status} with the state of an engine and its front ends, until the actor system ends. */
public final class StatusSocket {
    private final Engine engine;
    private final Supplier<List<TunnelerStatus.Paths>> paths;

    // The front ends start after the socket.
    private volatile @Nullable Interception interception;
    private volatile Optional<LocalProxy.Listening> proxy = Optional.empty();
    private volatile Optional<Supplier<List<TunnelerStatus.Port>>> forwards = Optional.empty();
    private volatile Optional<Supplier<List<TunnelerStatus.Login>>> logins = Optional.empty();
    private volatile Optional<Supplier<List<String>>> warnings = Optional.empty();

    private StatusSocket(Engine engine, Supplier<List<TunnelerStatus.Paths>> paths) {
        this.engine = engine;
        this.paths = paths;
    }

    public static StatusSocket open(ActorSystem<?> system, Engine engine, Supplier<List<TunnelerStatus.Paths>> paths) {
        StatusSocket status = new StatusSocket(engine, paths);
        AgentSocket socket = AgentSocket.ofTunneler(() -> JsonText.of(Bodies.json(status.now())));
        system.getWhenTerminated().whenComplete((_, _) -> socket.close());
        return status;
    }

    public void show(Interception started) {
        interception = started;
    }

    public void show(LocalProxy.Listening listening) {
        proxy = Optional.of(listening);
    }

    void showForwards(Supplier<List<TunnelerStatus.Port>> now) {
        forwards = Optional.of(now);
    }

    public void showLogins(Supplier<List<TunnelerStatus.Login>> now) {
        logins = Optional.of(now);
    }

    public void showWarnings(Supplier<List<String>> now) {
        warnings = Optional.of(now);
    }

    boolean intercepts() {
        return interception != null;
    }

    /**
     * What keeps this machine's programs from the tunneler now.
     *
     * @param service the one that matters most, or an empty string
     */
    CompletionStage<MachineProblems> machine(String service) {
        Interception running = interception;
        return running == null ? CompletableFuture.completedStage(MachineProblems.NONE) : running.selfTest(service);
    }

    /** Blocks for some seconds if the network does not respond. */
    public TunnelerStatus now() {
        return new TunnelerStatus(
                Foreground.await(engine.checked(machine(""))),
                ProcessHandle.current().pid(),
                Optional.of(engine.allowed().toString()),
                engine.portUsers(_ -> true),
                forwards.map(Supplier::get),
                Optional.ofNullable(interception).map(Interception::status),
                logins.map(Supplier::get),
                paths.get(),
                proxy,
                warnings.map(Supplier::get),
                Optional.empty());
    }
}
