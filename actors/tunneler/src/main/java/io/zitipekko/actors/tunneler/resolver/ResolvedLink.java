package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.transport.address.AddressText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Our settings at systemd-resolved. They belong to an interface of our own, and vanish with it. */
final class ResolvedLink implements Registration {
    static final String INTERFACE = "ziti-dns";

    private static final String SOCKET = "run/systemd/resolve/io.systemd.Resolve";

    private final Machine machine;
    private final InetSocketAddress server;
    private final PoolRange pool;
    private final IdleTun tun;
    private String configured = "";
    private @Nullable WantedNames routed;

    ResolvedLink(Machine machine, InetSocketAddress server, PoolRange pool) throws IOException {
        this.machine = machine;
        this.server = server;
        this.pool = pool;
        if (instance(machine).isEmpty()) {
            throw new IOException("it does not run in this network namespace");
        }
        this.tun = new IdleTun(INTERFACE);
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
        if (running.isEmpty() || (running.equals(configured) && names.equals(routed))) {
            return false;
        }
        if (!running.equals(configured)) {
            // It ignores an interface that is down or has no address.
            String own = pool.own().getHostAddress();
            machine.run(
                    "ip",
                    List.of("-batch", "-"),
                    "address replace " + own + "/32 dev " + INTERFACE + "\nlink set " + INTERFACE + " up\n");
            for (String feature : List.of("default-route", "llmnr", "dnssec", "dnsovertls")) {
                set(feature, List.of("no"));
            }
            set("dns", List.of(server.getPort() == 53 ? server.getAddress().getHostAddress() : AddressText.of(server)));
        }
        set("domain", RoutingDomains.of(names, pool));
        machine.run("resolvectl", List.of("flush-caches"), "");
        configured = running;
        routed = names;
        return true;
    }

    @Override
    public void doubt() {
        configured = "";
    }

    @Override
    public void close() {
        tun.close();
    }

    private void set(String setting, List<String> values) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(setting, INTERFACE));
        arguments.addAll(values);
        try {
            machine.run("resolvectl", arguments, "");
        } catch (IOException e) {
            boolean denied = String.valueOf(e.getMessage()).matches("(?is).*(denied|authentication required).*");
            throw denied
                    ? new IOException(
                            e.getMessage() + " Run as root, or allow this user org.freedesktop.resolve1.* in polkit", e)
                    : e;
        }
    }
}
