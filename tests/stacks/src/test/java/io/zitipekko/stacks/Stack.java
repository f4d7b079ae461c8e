package io.zitipekko.stacks;

import io.zitipekko.sdk.host.Caller;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;

/** A row of the guide's table: a server that hosts a service, and a client that calls it. */
@FunctionalInterface
interface Stack {
    /** @param system the applications' own */
    record Ends(ActorSystem system, ZitiSockets host, ZitiSockets client, String service, Deque<AutoCloseable> opened) {
        /** The test closes these in reverse order. */
        void closeLater(AutoCloseable resource) {
            opened.push(resource);
        }
    }

    /** Sends a text, and returns the server's {@link #answer}. */
    interface Call {
        String send(String text) throws Exception;
    }

    Call start(Ends ends) throws Exception;

    static String answer(Caller caller, String text) {
        return caller.getName() + caller.roles() + (caller.verified() ? " verified: " : " unverified: ") + text;
    }

    static <T> T await(CompletionStage<T> result) throws Exception {
        return result.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Those whose server knows its caller, by the names of their services. */
    static Map<String, Stack> all() {
        return new TreeMap<>(Map.of(
                "netty", NettyStacks::lines,
                "grpc", NettyStacks::grpc,
                "vertx", NettyStacks::vertx,
                "mvc", SpringStacks::mvc,
                "webflux", SpringStacks::webFlux,
                "pekko", PekkoStacks::http1,
                "pekko-h2", PekkoStacks::http2,
                "pekko-ws", PekkoStacks::webSocket,
                "pekko-grpc", PekkoStacks::grpc));
    }
}
