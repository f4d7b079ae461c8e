package io.zitipekko.node;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.transport.provider.NativeCryptography;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.lang.management.ManagementFactory;

/**
 * Initializes libraries in other threads while a node's main thread does the steps before them
 * (design/decisions/0017-node-startup.md). Each library does this work once per process, so the main thread
 * finds it done, waits for it, or does it itself. Nothing here changes how a node behaves.
 */
public final class HeadStart {
    private static final long MAX_WAIT_AT_EXIT_MILLIS = 2000;

    private HeadStart() {}

    /** For the time in which a node parses its command line. Logs nothing, because the log's format is not known yet. */
    public static void beforeArguments() {
        begin("cryptography", NativeCryptography::preload);
        begin("defaults", ConfigFactory::defaultReference);
    }

    /** For the time in which a tunneler parses its command line and starts its log. */
    public static void ofTunneler() {
        begin("defaults", ConfigFactory::defaultReference);
    }

    /** For the time in which a router reads its config file and its keys. */
    public static void ofRouter() {
        begin("tls", NativeTls::isAvailable);
    }

    /** For the time in which a controller reads its config file and its keys, and starts its actor system. */
    public static void ofController(Runnable codec) {
        begin("controller", () -> {
            NativeTls.isAvailable();
            codec.run();
        });
        // Ratis always registers an MBean.
        begin("jmx", ManagementFactory::getPlatformMBeanServer);
    }

    private static void begin(String name, Runnable work) {
        Thread thread = new Thread(work, "head-start-" + name);
        thread.setDaemon(true);
        // A process that refuses its config file would otherwise leave a half unpacked native library behind.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> await(thread), "await-" + name));
        thread.start();
    }

    private static void await(Thread thread) {
        try {
            thread.join(MAX_WAIT_AT_EXIT_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
