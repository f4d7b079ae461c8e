package io.zitipekko.stacks;

import io.zitipekko.junit.TestIdentity;
import io.zitipekko.junit.TestNetwork;
import java.util.ArrayDeque;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The service {@code shop} in memory, with its host and a caller. */
abstract class InMemory {
    private static ActorSystem system;

    @RegisterExtension
    final TestNetwork network = new TestNetwork().service("shop");

    final TestIdentity host = network.identity("shop-1");
    final TestIdentity alice = network.identity("alice", "billing");
    final Stack.Ends ends = new Stack.Ends(system, host.sockets(), alice.sockets(), "shop", new ArrayDeque<>());

    @BeforeAll
    static void startSystem() {
        system = ActorSystem.create("application");
    }

    @AfterAll
    static void stopSystem() throws Exception {
        system.terminate();
        Stack.await(system.getWhenTerminated());
    }

    @AfterEach
    void closeStacks() throws Exception {
        for (AutoCloseable resource : ends.opened()) {
            resource.close();
        }
    }
}
