package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.ResolverHost;
import io.zitipekko.actors.tunneler.dns.Upstreams;
import io.zitipekko.actors.tunneler.resolver.MachineNameServers;
import io.zitipekko.actors.tunneler.resolver.MachineSources;
import io.zitipekko.bodies.destination.Addresses;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.Target;
import io.zitipekko.transport.address.IpLiteral;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Answers the DNS queries of a service's clients, for the names and addresses that they may dial. Thread-safe. */
final class NameLookups {
    private final AllowedTargets targets;
    private final Upstreams upstreams;
    private final MachineSources machine = new MachineSources();
    private final boolean asksOtherServers;

    NameLookups(ClassicActorSystemProvider system, NameServerSettings dns, AllowedTargets targets) {
        this.targets = targets;
        this.upstreams = new Upstreams(system, MachineNameServers.orThoseOf(dns), dns.mode(), dns.addresses());
        this.asksOtherServers = !dns.upstreams().isEmpty();
    }

    Flow<ByteString, ByteString, NotUsed> flow(HostTerminator config) {
        // The client's copy of the config may differ from this host's.
        boolean dialsOtherwise = asksOtherServers
                || config.proxy().isPresent()
                || !config.target().address().isEmpty();
        ResolverHost.OtherSources others = new ResolverHost.OtherSources() {
            @Override
            public boolean lists(String name) {
                return machine.lists(name);
            }

            @Override
            public boolean mayHave(String name) {
                return dialsOtherwise || machine.mayHave(name);
            }

            @Override
            public List<String> searchDomains() {
                return machine.searchDomains();
            }
        };
        return new ResolverHost(host -> allows(config.target(), host) && targets.allowsLookup(host), upstreams, others)
                .flow();
    }

    static boolean allows(HostTarget target, String host) {
        boolean dialed = target.allows(host) || Addresses.of(target.address()).equals(Addresses.of(host));
        boolean translated = IpLiteral.matches(host) && !target.translations().isEmpty();
        return dialed
                && !translated
                && target.targets().stream()
                        .noneMatch(whole -> !target.excepted().targets().isEmpty()
                                && target.excepted().cover(new Target(whole.protocols(), host, whole.ports())));
    }
}
