package io.zitipekko.actors.tunneler.tproxy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.jna.LastErrorException;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException.Missing;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Ports;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.OwnSockets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the nftables table and the policy routing of this network namespace. A shell waits for the end of a pipe from
 * this process, and then removes both, so that even SIGKILL leaves nothing. If the shell is killed too, the next start
 * does its work.
 */
final class KernelRules implements Kernel {
    private static final Logger LOG = LoggerFactory.getLogger(KernelRules.class);
    private static final Program SHELL = new Program(Path.of("/bin/sh"));

    private final Program ip;
    private final Program nft;
    private final NftTable table;
    private final Map<IpFamily, Ports> listeners;
    private final int lock;
    private final Map<IpFamily, Set<String>> routing = new EnumMap<>(IpFamily.class);

    private @Nullable Process janitor;
    /** Null while the kernel's state is unknown. */
    private @Nullable Wanted applied;

    private List<String> routingSeen = List.of();
    private List<String> collisions = List.of();
    private boolean closed;

    private KernelRules(Map<IpFamily, Ports> listeners) throws IOException {
        this.ip = Program.ip();
        this.nft = Program.nft();
        this.table = new NftTable(nft);
        this.listeners = listeners;
        this.lock = lock();
    }

    /** Sweeps what an earlier run has left, and applies rules that intercept nothing. */
    static KernelRules open(Map<IpFamily, Ports> listeners) throws IOException {
        KernelRules rules = new KernelRules(listeners);
        try {
            rules.converge(Wanted.NOTHING);
            return rules;
        } catch (IOException e) {
            rules.close();
            throw Preflight.refused(String.valueOf(e.getMessage()));
        }
    }

    /** An abstract socket's name belongs to the network namespace, and is free again when its process ends. */
    private static int lock() throws IOException {
        byte[] name = LibC.unixAddress("\0ziti-pekko-tproxy".getBytes(US_ASCII));
        int socket = LibC.socket(LibC.AF_UNIX, LibC.SOCK_STREAM | LibC.CLOEXEC, 0);
        try {
            LibC.bind(socket, name, name.length);
            return socket;
        } catch (LastErrorException e) {
            LibC.close(socket);
            throw new InterceptionUnavailableException(
                    Missing.EXCLUSIVE_USE,
                    "another tunneler already intercepts on this machine ('ss -xap | grep ziti-pekko-tproxy' shows"
                            + " it): stop it, or give all identities to one tunneler");
        }
    }

    @Override
    public synchronized List<String> converge(Wanted wanted) throws IOException {
        if (closed) {
            throw new IOException("interception has stopped");
        }
        if (janitor == null || !janitor.isAlive()) {
            janitor = SHELL.startDetached(script("trap '' HUP INT TERM; read -r _; sweep \"$@\""));
        }
        if (applied != null && !(table.isIntact() && showRouting().equals(routingSeen))) {
            LOG.warn("another program has removed the rules for interception: restoring them");
            applied = null;
        }
        if (applied == null) {
            table.release();
            SHELL.run("", script("sweep \"$@\""));
            routing.clear();
            table.create();
        }
        if (!wanted.equals(applied)) {
            change(wanted);
        }
        return collisions;
    }

    private void change(Wanted wanted) throws IOException {
        Wanted before = applied;
        OwnSockets.mark(
                Marks.OWN, address -> wanted.hostSources().stream().anyMatch(source -> source.contains(address)));
        // A refused transaction changes nothing, so the former rules stay in force.
        table.run(Ruleset.of(wanted, listeners));
        applied = null;
        for (IpFamily family : listeners.keySet()) {
            String routes = wanted.hostSources().isEmpty() ? "" : ip.run("", family.ipOption, "route", "show");
            route(family, RoutingPlan.of(family, wanted, routes));
        }
        routingSeen = showRouting();
        if (before == null || !before.pool().equals(wanted.pool())) {
            collisions = findCollisions(wanted.pool());
        }
        applied = wanted;
    }

    private void route(IpFamily family, Set<String> plan) throws IOException {
        Set<String> present = routing.getOrDefault(family, Set.of());
        Set<String> obsolete = new HashSet<>(present);
        obsolete.removeAll(plan);
        StringBuilder batch = new StringBuilder();
        plan.stream()
                .filter(command -> !present.contains(command))
                .forEach(command -> batch.append(command.replace("%s", "add")).append('\n'));
        obsolete.forEach(command -> batch.append(command.replace("%s", "del")).append('\n'));
        if (!batch.isEmpty()) {
            ip.run(batch.toString(), family.ipOption, "-batch", "-");
        }
        routing.put(family, plan);
    }

    /** Our own lines only, so that the rules of other programs may come and go. */
    private List<String> showRouting() {
        List<String> lines = new ArrayList<>();
        for (IpFamily family : listeners.keySet()) {
            try {
                ip.run(RoutingPlan.SHOW, family.ipOption, "-batch", "-")
                        .lines()
                        .filter(RoutingPlan::isOurs)
                        .forEach(lines::add);
            } catch (IOException e) {
                lines.add(String.valueOf(e.getMessage()));
            }
        }
        return lines;
    }

    private List<String> findCollisions(List<AddressRange> pool) throws IOException {
        List<String> found = new ArrayList<>();
        for (AddressRange part : pool) {
            if (listeners.containsKey(IpFamily.of(part))) {
                String routes = ip.run("", IpFamily.of(part).ipOption, "-oneline", "route", "show", "table", "all");
                found.addAll(RoutingPlan.collisions(part, routes));
            }
        }
        return List.copyOf(found);
    }

    private String[] script(String commands) {
        return new String[] {
            "-c",
            RoutingPlan.SWEEP + commands,
            "ziti-pekko-sweep",
            ip.file().toString(),
            nft.file().toString()
        };
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        table.release();
        try {
            if (janitor != null && janitor.isAlive()) {
                CompletableFuture<Boolean> inTime = Program.deadline(janitor);
                janitor.getOutputStream().close();
                janitor.onExit().join();
                inTime.complete(true);
            } else {
                SHELL.run("", script("sweep \"$@\""));
            }
        } catch (IOException e) {
            LOG.warn("the routing rules for interception stay until the next start: {}", e.getMessage());
        } finally {
            OwnSockets.stopMarking();
            LibC.close(lock);
        }
    }
}
