package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.NameServers;
import io.zitipekko.actors.tunneler.dns.SearchList;
import io.zitipekko.actors.tunneler.dns.Upstream;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;

/**
 * The name servers that this machine would ask without us. They follow its network, because a call reads {@code resolv.conf}
 * again if the last reading is a second old. Thread-safe.
 */
public final class MachineNameServers implements NameServers {
    private static final long FRESH_MILLIS = 1_000;

    private record Reading(List<Upstream> servers, SearchList search) {}

    private final Machine machine;
    private final InstantSource clock;
    private Reading reading = new Reading(List.of(), SearchList.NONE);
    private long readAt;

    public MachineNameServers() {
        this(Machine.THIS, InstantSource.system());
    }

    MachineNameServers(Machine machine, InstantSource clock) {
        this.machine = machine;
        this.clock = clock;
    }

    /** The upstreams that the settings name, or else this machine's. */
    public static NameServers orThoseOf(NameServerSettings settings) {
        return settings.upstreams().isEmpty() ? new MachineNameServers() : settings::upstreams;
    }

    @Override
    public List<Upstream> all() {
        return current().all();
    }

    @Override
    public List<Upstream> of(String name) {
        return current().of(name);
    }

    public SearchList search() {
        return read().search();
    }

    /** The stub of systemd-resolved would send queries under our domains back to us. */
    private NameServers current() {
        return ResolvedLink.otherServers().orElseGet(() -> read()::servers);
    }

    private synchronized Reading read() {
        if (Math.abs(clock.millis() - readAt) >= FRESH_MILLIS) {
            readAt = clock.millis();
            ResolvConf file = new ResolvConf(machine.text("etc/resolv.conf"));
            reading = new Reading(
                    file.servers().stream()
                            .distinct()
                            .map(address -> new Upstream(new InetSocketAddress(address, 53), false))
                            .toList(),
                    file.search());
        }
        return reading;
    }
}
