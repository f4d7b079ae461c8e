package io.zitipekko.junit;

import com.typesafe.config.ConfigFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Services and identities in memory, with no controller, router or port. As a JUnit extension it ends after each test, or after all
 * of them if its field is static. Thread-safe.
 *
 * <pre>{@code
 * @RegisterExtension
 * final TestNetwork network = new TestNetwork().service("shop", "#billing");
 * }</pre>
 */
public final class TestNetwork implements BeforeAllCallback, AfterEachCallback, AfterAllCallback, AutoCloseable {
    /** All networks share it, because its start takes longer than a test. Its threads do not keep the JVM alive. */
    private static final class Shared {
        static final ActorSystem SYSTEM = ActorSystem.create(
                "ziti-test-network",
                ConfigFactory.parseString(
                                "pekko { daemonic = on, log-dead-letters = off, loglevel = ERROR, stdout-loglevel = ERROR,"
                                        + " coordinated-shutdown.run-by-jvm-shutdown-hook = off, jvm-exit-on-fatal-error = off }")
                        .withFallback(ConfigFactory.defaultReference()));
    }

    private final Switchboard switchboard = new Switchboard(Shared.SYSTEM);
    private final Map<String, TestIdentity> identities = new HashMap<>();
    /** The test classes that are running, with their nested ones. JUnit tells only a static field of them. */
    private final AtomicInteger classes = new AtomicInteger();

    /**
     * Adds a service, or changes who may dial it. Its addresses are its name and {@code NAME.ziti}, with any port. Every identity may host it.
     *
     * @param allowed as for {@code expose --allow}: {@code #role}, {@code #all}, {@code group:NAME}, or the name of an identity or a
     *     person. None allows everybody
     */
    public TestNetwork service(String name, String... allowed) {
        switchboard.declare(name, allowed.length == 0 ? List.of("#all") : List.of(allowed));
        return this;
    }

    /**
     * Adds an identity, or gives the one of this name these roles instead of its own. A revoked identity is replaced by a new one.
     *
     * @param roles role attributes, without {@code #}
     * @throws IllegalArgumentException if a role begins with {@code #}
     */
    public TestIdentity identity(String name, String... roles) {
        for (String role : roles) {
            if (role.startsWith("#")) {
                throw new IllegalArgumentException("role '" + role + "' (expected: '" + role.substring(1) + "')");
            }
        }
        TestIdentity identity;
        synchronized (identities) {
            identity = identities.compute(
                    name,
                    (_, known) -> known == null || known.hasEnded()
                            ? new TestIdentity(Shared.SYSTEM, switchboard, name)
                            : known);
        }
        identity.setRoles(Set.copyOf(List.of(roles)));
        return identity;
    }

    /** Revokes all identities. The services stay, so the network can be used again. */
    @Override
    public void close() {
        List<TestIdentity> all;
        synchronized (identities) {
            all = List.copyOf(identities.values());
            identities.clear();
        }
        all.forEach(TestIdentity::revoke);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        classes.incrementAndGet();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (classes.get() == 0) {
            close();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (classes.decrementAndGet() == 0) {
            close();
        }
    }
}
