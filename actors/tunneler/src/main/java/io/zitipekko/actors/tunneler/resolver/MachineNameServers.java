package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.Upstream;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The name servers that this machine would ask without us. They follow its network, because a call reads a few small
 * files again if the last reading is a second old. Thread-safe.
 */
public final class MachineNameServers implements Supplier<List<Upstream>> {
    private static final long FRESH_MILLIS = 1_000;

    private final Machine machine;
    private final InstantSource clock;
    private List<Upstream> servers = List.of();
    private long readAt;

    public MachineNameServers() {
        this(Machine.THIS, InstantSource.system());
    }

    MachineNameServers(Machine machine, InstantSource clock) {
        this.machine = machine;
        this.clock = clock;
    }

    /** The upstreams that the settings name, or else this machine's. */
    public static Supplier<List<Upstream>> orThoseOf(NameServerSettings settings) {
        return settings.upstreams().isEmpty() ? new MachineNameServers() : settings::upstreams;
    }

    @Override
    public synchronized List<Upstream> get() {
        if (Math.abs(clock.millis() - readAt) >= FRESH_MILLIS) {
            readAt = clock.millis();
            servers = files().flatMap(file -> new ResolvConf(machine.text(file)).servers().stream())
                    .distinct()
                    .map(address -> new Upstream(new InetSocketAddress(address, 53), false))
                    .toList();
        }
        return servers;
    }

    private Stream<String> files() {
        if (new ResolvConf(machine.text("etc/resolv.conf")).namesResolvedStub()
                && machine.text("proc/self/net/dev").contains(ResolvedLink.INTERFACE + ":")) {
            // The stub would send queries under our domains back to us.
            return Stream.of("run/systemd/resolve/resolv.conf");
        }
        return Stream.concat(Stream.of("etc/resolv.conf"), ResolvconfRecord.hiddenSources(machine));
    }
}
