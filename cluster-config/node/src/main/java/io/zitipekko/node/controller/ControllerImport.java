package io.zitipekko.node.controller;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.openziti.ModelImport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Creates a controller's store from the store of an OpenZiti controller with the same file. */
public final class ControllerImport {
    private ControllerImport() {}

    /**
     * Fails with {@link NodeException} when either controller is running, and for the reasons of
     * {@link ModelImport#run}.
     */
    public static CompletionStage<ModelImport.Result> run(ControllerConfig file, Path store, Clock clock) {
        var control = file.settings().control();
        if (listens(control.bindHost(), control.bindPort())) {
            return CompletableFuture.failedFuture(
                    new NodeException("a controller is still listening at " + control.bindHost() + ":"
                            + control.bindPort()
                            + ": stop it first, because its database must not change during the import"));
        }
        if (!ControllerSystem.holdsLog(file)) {
            try {
                // The start begins a network. After a refused import this controller could not join another one.
                ModelImport.read(store);
            } catch (NodeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
        return ControllerSystem.whileStopped(
                file, clock, context -> ModelImport.run(store, context.model(), file.dataDir()));
    }

    /**
     * OpenZiti's lock is not visible from here. Every user may connect to a port below 1024, but only some may open it.
     */
    static boolean listens(String host, int port) {
        boolean everywhere = host.equals("0.0.0.0") || host.equals("::");
        try (Socket controller = new Socket(Proxy.NO_PROXY)) {
            controller.connect(
                    everywhere
                            ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                            : new InetSocketAddress(host, port),
                    1000);
            return true;
        } catch (IOException nobodyAnswers) {
            return false;
        }
    }
}
