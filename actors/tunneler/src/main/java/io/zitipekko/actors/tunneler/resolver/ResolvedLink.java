package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.NameServers;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Our settings at systemd-resolved. They belong to an interface of our own, and vanish with it. */
final class ResolvedLink implements Registration {
    static final String INTERFACE = "ziti-dns";

    private static final String SOCKET = "run/systemd/resolve/io.systemd.Resolve";

    private static final Duration READ_EVERY = Duration.ofSeconds(30);

    /** Global, as the resolver is. Null while no link exists. */
    private static volatile @Nullable ResolvedServers others;

    private final Machine machine;
    private final Supplier<PoolRange> pool;
    private final InstantSource clock;
    private final IdleTun tun;
    private String configured = "";
    private @Nullable WantedNames routed;
    private String stamp = "";

    ResolvedLink(Machine machine, Supplier<PoolRange> pool, InstantSource clock) throws IOException {
        this.machine = machine;
        this.pool = pool;
        this.clock = clock;
        if (instance(machine).isEmpty()) {
            throw new IOException("it does not run in this network namespace");
        }
        this.tun = new IdleTun(INTERFACE);
    }

    /** The servers of the other links, while we are registered. */
    static Optional<NameServers> otherServers() {
        return Optional.ofNullable(others);
    }

    static boolean isInUse(Machine machine) {
        return new ResolvConf(machine.text("etc/resolv.conf")).namesResolvedStub()
                || (NameCheck.sources(machine).contains("resolve")
                        && instance(machine).isPresent());
    }

    /**
     * The inode of a socket at which systemd-resolved listens, which changes when it restarts. These tables show only our
     * network namespace. In another one, our interface index would name another interface.
     */
    static Optional<String> instance(Machine machine) {
        if (Files.exists(machine.root().resolve(SOCKET))) {
            return column(machine.text("proc/self/net/unix"), " 00010000 ", "/" + SOCKET, 6);
        }
        return Files.isDirectory(machine.root().resolve("run/systemd/resolve"))
                ? column(machine.text("proc/self/net/udp"), ": 3500007F:0035 ", "", 9)
                : Optional.empty();
    }

    private static Optional<String> column(String table, String part, String end, int index) {
        return table.lines()
                .filter(line -> line.contains(part) && line.endsWith(end))
                .map(line -> line.strip().split("\\s+", -1)[index])
                .findFirst();
    }

    @Override
    public boolean keep(WantedNames names) throws IOException {
        // While it restarts there is nothing to do, and no other method would help.
        String running = instance(machine).orElse("");
        if (running.isEmpty()) {
            return false;
        }
        PoolRange range = pool.get();
        ResolvedServers other = readOtherServers();
        boolean takesAll = other.needsFallback();
        String wanted = running + " " + range + " " + takesAll + " " + other.search();
        if (wanted.equals(configured) && names.equals(routed)) {
            return false;
        }
        if (!wanted.equals(configured)) {
            // It ignores an interface that is down or has no address. Before version 252.2 it sends its queries out of
            // the
            // interface, so only the interface's own address gets them.
            String own = range.own().getHostAddress();
            machine.run(
                    "ip",
                    List.of("-batch", "-"),
                    "address flush dev %2$s\naddress add %1$s/32 dev %2$s\nlink set %2$s up\n"
                            .formatted(own, INTERFACE));
            for (String feature : List.of("llmnr", "dnssec", "dnsovertls")) {
                set(feature, List.of("no"));
            }
            set("default-route", List.of(takesAll ? "yes" : "no"));
            set("dns", List.of(own));
        }
        set("domain", RoutingDomains.of(names, range, other.search()));
        machine.run("resolvectl", List.of("flush-caches"), "");
        configured = wanted;
        routed = names;
        return true;
    }

    /** It saves the settings of each link in a file, which only it may read. */
    private ResolvedServers readOtherServers() throws IOException {
        String now = machine.modified("run/systemd/resolve/netif") + " "
                + machine.modified("run/systemd/resolve/resolv.conf") + " " + clock.millis() / READ_EVERY.toMillis();
        ResolvedServers known = others;
        if (known == null || !now.equals(stamp)) {
            known = ResolvedServers.parse(machine.run("resolvectl", List.of("status", "--no-pager"), ""));
            others = known;
            stamp = now;
        }
        return known;
    }

    @Override
    public void doubt() {
        configured = "";
    }

    @Override
    public void close() {
        tun.close();
        others = null;
    }

    private void set(String setting, List<String> values) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(setting, INTERFACE));
        arguments.addAll(values);
        try {
            machine.run("resolvectl", arguments, "");
        } catch (IOException e) {
            boolean denied = Cause.text(e).matches("(?is).*(denied|authentication required).*");
            throw denied
                    ? new IOException(
                            Cause.text(e) + " Run as root, or allow this user org.freedesktop.resolve1.* in polkit", e)
                    : e;
        }
    }
}
