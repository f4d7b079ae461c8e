package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.network.Membership;
import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells an engine the networks of its identity files, and keeps their names in the identity directory, if there is one. Thread-safe. */
public final class NetworkMemory {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkMemory.class);

    private final Networks networks;
    private final List<Path> named;
    private final Optional<NetworksFile> file;
    private final AtomicBoolean pending = new AtomicBoolean();
    private final LogOnce failures = new LogOnce();

    /** Whether the first identities may have had names of which there is no record. */
    private volatile boolean older;

    /**
     * @param named the files of {@code -i}
     * @param ofUp whether the directory is that of {@code up}, which records each network as it joins
     */
    public NetworkMemory(Networks networks, List<Path> named, Optional<Path> directory, boolean ofUp) {
        this.networks = networks;
        this.named = named;
        this.file = directory.map(NetworksFile::new);
        this.older = ofUp || file.isEmpty();
    }

    /** Call it before any identity logs in. */
    public void restore() {
        List<Network> stored = List.of();
        try {
            stored = file.isPresent() ? file.get().read() : stored;
        } catch (IOException e) {
            LOG.warn(
                    "cannot read which network has which name: {}. In several networks, no name then leads to a service, and the local DNS server may answer for it: {}",
                    Explanation.of(e),
                    Owners.REPAIR);
            networks.markRecordLost(file.orElseThrow().path().toString());
            older = true;
        }
        networks.restore(stored, () -> {
            if (file.isPresent() && pending.compareAndSet(false, true)) {
                Background.THREADS.execute(this::flush);
            }
        });
    }

    /** @param found the files that the directory has now */
    public void follow(Collection<Path> found) {
        networks.setIdentities(
                Stream.concat(named.stream(), found.stream())
                        .map(NetworksFile::membership)
                        .distinct()
                        .sorted(Comparator.comparing(Membership::key))
                        .toList(),
                older);
        older = false;
    }

    /** Blocks. */
    public synchronized void flush() {
        if (pending.getAndSet(false) && !networks.isRecordLost()) {
            List<Network> now = networks.all();
            try {
                file.orElseThrow().write(now);
                failures.clear();
            } catch (IOException e) {
                // Mounted secrets are read-only, and in one network no name can move.
                failures.log(
                        now.size() > 1 ? LOG::warn : LOG::debug,
                        "cannot record which network has which name, so a restart may move new names: "
                                + Explanation.of(e));
            }
        }
    }
}
