package io.zitipekko.actors.tunneler.tproxy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.jna.LastErrorException;
import io.zitipekko.actors.tunneler.tproxy.InterceptionUnavailableException.Missing;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Ports;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.OwnSockets;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the nftables tables and the policy routing of this network namespace, and adapts them to the machine's other rules and
 * routes. The {@link Janitor} removes them. If it is killed too, the next start does its work.
 */
final class KernelRules implements Kernel {
    private static final Logger LOG = LoggerFactory.getLogger(KernelRules.class);

    /** All that the rules depend on. */
    private record State(
            Wanted wanted, Surroundings surroundings, Map<IpFamily, Integer> priorities, boolean wireGuard) {}

    private final Program ip;
    private final Janitor janitor;
    private final NftTable table;
    private final Map<IpFamily, Ports> listeners;
    private final int lock;
    private final Map<IpFamily, Set<String>> routing = new EnumMap<>(IpFamily.class);

    /** Null while the kernel's state is unknown. */
    private @Nullable State applied;

    /** False after a failure, which leaves the routing unknown. */
    private boolean routed;

    private long checkedAt = System.nanoTime();
    private boolean closed;

    private KernelRules(Map<IpFamily, Ports> listeners) throws IOException {
        this.ip = Program.ip();
        this.janitor = new Janitor(ip, Program.nft());
        this.table = new NftTable(Program.nft());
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
            throw Preflight.refused(Cause.text(e));
        }
    }

    /** @throws InterceptionUnavailableException if a tunneler runs */
    static void sweep() throws IOException {
        int lock = lock();
        try {
            new Janitor(Program.ip(), Program.nft()).finish();
        } finally {
            LibC.close(lock);
        }
    }

    /** Any user can take the socket's name, but only a tunneler can create the table. One that has just started gets some time for that. */
    private static boolean anotherHasRules() throws IOException {
        NftTable table = new NftTable(Program.nft());
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (!table.has(Ruleset.TABLE)) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
        return true;
    }

    /** An abstract socket's name belongs to the network namespace, and is free again when its process ends. */
    private static int lock() throws IOException {
        byte[] name = LibC.unixAddress("\0ziti-pekko-tproxy".getBytes(US_ASCII));
        int socket = LibC.socket(LibC.AF_UNIX, LibC.SOCK_STREAM | LibC.CLOEXEC, 0);
        try {
            LibC.bind(socket, name, name.length);
            return socket;
        } catch (LastErrorException _) {
            if (!anotherHasRules()) {
                LOG.warn("a program that is no tunneler holds the socket ziti-pekko-tproxy: 'ss -xap' shows it");
                return socket;
            }
            LibC.close(socket);
            throw new InterceptionUnavailableException(
                    Missing.EXCLUSIVE_USE,
                    "another tunneler already intercepts on this machine ('ss -xap | grep ziti-pekko-tproxy' shows"
                            + " it): stop it, or give all identities to one tunneler");
        }
    }

    @Override
    public synchronized Surroundings converge(Wanted wanted) throws IOException {
        if (closed) {
            throw new IOException("interception has stopped");
        }
        janitor.keepWaiting();
        // Two programs would delay a new service, and the next check of the rules follows in a moment.
        boolean isChecked = System.nanoTime() - checkedAt < 2 * RuleKeeper.CHECK_EVERY.toNanos();
        if (isChecked
                && applied != null
                && differsOnlyInNames(applied.wanted(), wanted)
                && table.isIntact()
                && !routing.isEmpty()) {
            State next = new State(wanted, applied.surroundings(), applied.priorities(), applied.wireGuard());
            changeTables(next);
            return next.surroundings();
        }
        checkedAt = System.nanoTime();
        Map<IpFamily, String> shown = showRouting(wanted);
        if (applied != null && !table.isIntact()) {
            LOG.warn("another program has removed the rules for interception: restoring them");
            applied = null;
        }
        if (applied == null) {
            table.release();
            janitor.sweep();
            routing.clear();
            table.create();
        } else if (!routed || !isInForce(shown)) {
            LOG.warn("another program has removed the routing rules for interception: restoring them");
            // The table stays, because it knows the open connections.
            janitor.sweepRouting();
            routing.clear();
        }
        State next = stateFor(wanted, shown);
        if (!next.equals(applied) || routing.isEmpty() || !table.has(Guard.TABLE)) {
            change(next);
        }
        return next.surroundings();
    }

    private static boolean differsOnlyInNames(Wanted before, Wanted now) {
        return !before.equals(now) && before.withoutNames().equals(now.withoutNames());
    }

    private static State stateFor(Wanted wanted, Map<IpFamily, String> shown) {
        Map<IpFamily, Integer> priorities = new EnumMap<>(IpFamily.class);
        shown.forEach((family, text) -> priorities.put(family, RoutingPlan.priority(text)));
        String all = String.join("\n", shown.values());
        return new State(
                wanted,
                Surroundings.of(wanted, MachineRoutes.onLink(all), MachineRoutes.uplinks(all)),
                priorities,
                RoutingPlan.hasWireGuard(all));
    }

    private void changeTables(State next) throws IOException {
        Wanted wanted = next.wanted();
        OwnSockets.mark(
                Marks.OWN, address -> wanted.hostSources().stream().anyMatch(source -> source.contains(address)));
        // A refused transaction changes nothing, so the former rules stay in force.
        String rules = Ruleset.of(wanted, next.surroundings(), listeners) + "; " + Guard.of(wanted, listeners.keySet());
        if (!next.wireGuard() || !isAccepted(rules + "; " + Guard.pastWireGuard(listeners.keySet()))) {
            table.run(rules);
        }
        applied = next;
    }

    /** The routes go first, or a connection in between would be intercepted with the machine's address. */
    private void change(State next) throws IOException {
        changeRoutes(next);
        try {
            changeTables(next);
        } catch (IOException refused) {
            if (applied != null) {
                changeRoutes(applied);
            }
            throw refused;
        }
    }

    private void changeRoutes(State next) throws IOException {
        Wanted wanted = next.wanted();
        routed = false;
        for (IpFamily family : listeners.keySet()) {
            String routes = wanted.hostSources().isEmpty() ? "" : ip.run("", family.ipOption, "route", "show");
            int priority = Objects.requireNonNull(next.priorities().get(family));
            route(family, RoutingPlan.of(family, wanted, next.surroundings(), routes, priority));
        }
        routed = true;
    }

    private boolean isAccepted(String rules) {
        try {
            table.run(rules);
            return true;
        } catch (IOException e) {
            LOG.warn("cannot add the rules that let replies pass those of wg-quick: {}", Cause.text(e));
            return false;
        }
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

    private Map<IpFamily, String> showRouting(Wanted wanted) throws IOException {
        boolean onLink =
                wanted.ownLan() != Wanted.OwnLan.INTERCEPT && !wanted.networks().isEmpty();
        Map<IpFamily, String> shown = new EnumMap<>(IpFamily.class);
        for (IpFamily family : listeners.keySet()) {
            String commands = (onLink ? MachineRoutes.showOnLink(family) : "") + RoutingPlan.show(family);
            // It fails for a table that does not exist.
            shown.put(
                    family,
                    RoutingCache.OF_THIS_MACHINE.get(
                            family + commands,
                            () -> ip.attempt(commands, family.ipOption, "-force", "-batch", "-")
                                    .output()));
        }
        return shown;
    }

    private boolean isInForce(Map<IpFamily, String> shown) {
        return routing.entrySet().stream()
                .allMatch(plan -> RoutingPlan.isInForce(plan.getValue(), shown.getOrDefault(plan.getKey(), "")));
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        table.release();
        try {
            janitor.finish();
        } catch (IOException e) {
            LOG.warn("the routing rules for interception stay until the next start: {}", Cause.text(e));
        } finally {
            OwnSockets.stopMarking();
            LibC.close(lock);
        }
    }
}
