package io.zitipekko.bench.revocation;

import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.control.ApiConnection;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A router whose removal ends the connections of all its clients. First it goes through several removals as a warm-up,
 * because a new process does everything slowly the first time. Not thread-safe.
 */
final class ThirdRouter {
    /** Attribute of identities that may use only this router. */
    static final String ATTRIBUTE = "at-third-router";
    /**
     * Number of clients that lose the router at once. A figure covers several removals, each of which ends several
     * circuits.
     */
    static final int CONNECTED = 10;

    private static final int INDEX = BenchNetwork.ROUTERS;
    /**
     * Circuits of each client during the warm-up. With more ended circuits, the code for ending them is compiled
     * sooner.
     */
    private static final int VISITORS_CIRCUITS = 20;
    /** Length of the warm-up as a multiple of other benches' warm-up. Their routers have already carried traffic. */
    private static final int TIMES_THE_WARMUP = 6;

    private final BenchNetwork network;
    private final ApiConnection admin;
    private final Duration warmup;
    private final Supplier<Path> enrolled;
    private final List<Path> files = new ArrayList<>();
    private boolean deleted;

    /** @param enrolled creates an identity that may dial and may use this router, and returns its file */
    ThirdRouter(BenchNetwork network, ApiConnection admin, Duration warmup, Supplier<Path> enrolled) {
        this.network = network;
        this.admin = admin;
        this.warmup = warmup;
        this.enrolled = enrolled;
    }

    /** Creates the policy that lets identities use the router. */
    void prepare() {
        network.setup()
                .createPolicy(
                        "edge-router-policies",
                        ATTRIBUTE,
                        "",
                        List.of("#" + ATTRIBUTE),
                        List.of("#" + NetworkHome.routerAttribute(INDEX)));
    }

    /** Starts the router, or enables it again, and waits until it accepts circuits. */
    void start() {
        if (deleted) {
            network.shrink();
            deleted = false;
        }
        boolean isNew = network.routerCount() <= INDEX;
        if (isNew) {
            network.growTo(INDEX + 1);
        } else {
            enable();
        }
        LocalNetwork.awaitUntil("the third router accepts SDKs", this::takesSdks);
        if (isNew) {
            warmUp();
        }
    }

    /** Clients whose connections end when the router is disabled. */
    Victims victimsOfDisabling(int count) {
        return victims(count, new OneEvent(this::disable));
    }

    /** Clients whose connections end when the router is deleted. */
    Victims victimsOfDeleting(int count) {
        String router = path();
        return victims(count, new OneEvent(() -> {
            admin.delete(router);
            deleted = true;
        }));
    }

    private Victims victims(int count, OneEvent event) {
        while (files.size() < count) {
            files.add(enrolled.get());
        }
        return new Victims(
                network,
                files.stream()
                        .limit(count)
                        .map(file -> new Victim(file, BenchNetwork.ENCRYPTED, event))
                        .toList());
    }

    /** Whether the router accepts SDKs. Until it has the data model, it knows no identities, nor that it is enabled. */
    private boolean takesSdks() {
        try {
            victims(1, new OneEvent(this::disable)).connect();
            Victims.leave(network);
            return true;
        } catch (BenchException notYet) {
            return false;
        }
    }

    private void warmUp() {
        long until = System.nanoTime() + warmup.multipliedBy(TIMES_THE_WARMUP).toNanos();
        OneEvent disabling = new OneEvent(this::disable);
        Victims visitors = victims(CONNECTED, disabling);
        visitors.connect();
        do {
            visitors.end(false);
            enable();
            dialAgain(visitors);
            disabling.again();
        } while (System.nanoTime() < until);
        Victims.leave(network);
    }

    /** The router is online a moment before it has the data model, by which it is enabled. */
    private static void dialAgain(Victims visitors) {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RevocationBench.TIMEOUT_MILLIS);
        while (true) {
            try {
                visitors.dialAgain(VISITORS_CIRCUITS);
                return;
            } catch (BenchException notYet) {
                if (System.nanoTime() - until >= 0) {
                    throw notYet;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }

    private void disable() {
        admin.patch(path(), "{\"disabled\":true}");
    }

    private void enable() {
        admin.patch(path(), "{\"disabled\":false}");
        network.awaitMesh();
    }

    private String path() {
        return ApiConnection.MANAGEMENT + "edge-routers/" + network.routerId(INDEX);
    }

    /** One removal that all clients share. The time of all of them starts with the same answer. */
    private static final class OneEvent implements Victim.Ending {
        private final Runnable call;
        private OptionalLong answered = OptionalLong.empty();

        OneEvent(Runnable call) {
            this.call = call;
        }

        @Override
        public long run(String apiSession) {
            if (answered.isEmpty()) {
                call.run();
                answered = OptionalLong.of(System.nanoTime());
            }
            return answered.getAsLong();
        }

        /** Lets the next client cause a new removal. */
        void again() {
            answered = OptionalLong.empty();
        }
    }
}
