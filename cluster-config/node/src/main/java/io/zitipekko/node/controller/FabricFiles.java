package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.actors.controller.fabric.peer.KnownCircuits;
import io.zitipekko.actors.controller.fabric.peer.KnownHosts;
import io.zitipekko.transport.thread.Timers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The files in which a controller remembers hosts, circuits and the time of grants over a restart. One of several needs them, too, because all
 * may restart together. Thread-safe.
 */
final class FabricFiles implements AutoCloseable {
    private final HostsFile hosts;
    private final CircuitsFile circuits;
    private final GrantTimeFile grants;
    private final List<Timers.Timer> writing = new ArrayList<>();
    private boolean closed;

    private FabricFiles(HostsFile hosts, CircuitsFile circuits, GrantTimeFile grants) {
        this.grants = grants;
        this.hosts = hosts;
        this.circuits = circuits;
    }

    /**
     * Call it when the other controllers have told what they know, and before routers can connect. Blocks.
     *
     * @param hasRouters whether the network has routers, so that there may be circuits
     */
    static FabricFiles open(
            Path dataDir,
            KnownHosts hosts,
            KnownCircuits circuits,
            GrantClock grants,
            boolean hasRouters,
            Instant now) {
        if (circuits.othersWentOn()) {
            // They know better than these files.
            HostsFile.forget(dataDir);
            CircuitsFile.forget(dataDir);
        } else if (hasRouters && !CircuitsFile.exists(dataDir)) {
            // The last run was an earlier release, which kept no circuits, or the folder is a restored backup.
            circuits.missBefore(now);
        }
        return new FabricFiles(
                HostsFile.open(dataDir, hosts),
                CircuitsFile.open(dataDir, circuits),
                GrantTimeFile.open(dataDir, grants));
    }

    /** Writes the changes from now on, until {@link #close}. */
    synchronized void keepWriting(Timers timers) {
        writing.add(timers.every(HostsFile.PAUSE, HostsFile.PAUSE, hosts::write));
        writing.add(timers.every(CircuitsFile.PAUSE, CircuitsFile.PAUSE, circuits::write));
        writing.add(timers.every(GrantTimeFile.PAUSE, GrantTimeFile.PAUSE, grants::write));
    }

    /** Whether the data directory was moved away. It must not come back with this file only. */
    static boolean lacksFolder(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        return folder != null && Files.notExists(folder);
    }

    /** Writes the last changes. Blocks. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            writing.forEach(Timers.Timer::cancel);
            hosts.close();
            circuits.close();
            grants.close();
        }
    }
}
