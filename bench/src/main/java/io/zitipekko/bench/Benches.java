package io.zitipekko.bench;

import io.zitipekko.bench.cluster.ClusterBench;
import io.zitipekko.bench.cluster.FaultBench;
import io.zitipekko.bench.control.BindBench;
import io.zitipekko.bench.control.GrantsBench;
import io.zitipekko.bench.control.ListBench;
import io.zitipekko.bench.control.LoginBench;
import io.zitipekko.bench.control.ManyIdentitiesBench;
import io.zitipekko.bench.control.MemoryBench;
import io.zitipekko.bench.control.PeopleBench;
import io.zitipekko.bench.control.RestartBench;
import io.zitipekko.bench.control.ScimBench;
import io.zitipekko.bench.control.StartupBench;
import io.zitipekko.bench.control.WriteBench;
import io.zitipekko.bench.crowd.CrowdBench;
import io.zitipekko.bench.data.DialBench;
import io.zitipekko.bench.data.OnePortBench;
import io.zitipekko.bench.data.RoundTripBench;
import io.zitipekko.bench.data.ThroughputBench;
import io.zitipekko.bench.fleet.FleetBench;
import io.zitipekko.bench.footprint.CliBench;
import io.zitipekko.bench.footprint.FootprintBench;
import io.zitipekko.bench.gateway.GatewayBench;
import io.zitipekko.bench.history.HistoryBench;
import io.zitipekko.bench.path.DelayBench;
import io.zitipekko.bench.path.DistanceBench;
import io.zitipekko.bench.path.OfficeBench;
import io.zitipekko.bench.path.PathsBench;
import io.zitipekko.bench.path.SessionsBench;
import io.zitipekko.bench.revocation.RevocationBench;
import io.zitipekko.bench.scale.ScaleBench;
import io.zitipekko.bench.scale.SlowReaderBench;
import io.zitipekko.bench.sdk.SdkBench;
import io.zitipekko.bench.soak.SoakBench;
import io.zitipekko.bench.tunnel.TunnelBench;
import io.zitipekko.bench.versus.VersusBench;
import java.util.List;
import java.util.stream.Collectors;

/** All benches, in the order of their execution. */
final class Benches {
    // Benches that enlarge the model come last.
    static final List<Bench> ALL = List.of(
            new StartupBench(),
            new CliBench(),
            new FootprintBench(),
            new ThroughputBench(),
            new OnePortBench(),
            new RoundTripBench(),
            new DialBench(),
            new SdkBench(),
            new LoginBench(),
            new BindBench(),
            new WriteBench(),
            new ScimBench(),
            new ListBench(),
            new MemoryBench(),
            new RevocationBench(),
            new CrowdBench(),
            new RestartBench(),
            new ScaleBench(),
            new SlowReaderBench(),
            new FleetBench(),
            new ManyIdentitiesBench(),
            new PeopleBench(),
            new GrantsBench(),
            new HistoryBench(),
            new DelayBench(),
            new PathsBench(),
            new SessionsBench(),
            new OfficeBench(),
            new DistanceBench(),
            new TunnelBench(),
            new GatewayBench(),
            new VersusBench(),
            new ClusterBench(),
            new FaultBench(),
            new SoakBench());

    private Benches() {}

    /**
     * The benches with these names. Without names, all that can run.
     *
     * @throws IllegalArgumentException when a name is unknown, or its bench lacks the peer
     */
    static List<Bench> named(List<String> names, boolean withPeer) {
        if (names.isEmpty()) {
            return ALL.stream().filter(bench -> withPeer || !bench.needsPeer()).toList();
        }
        List<Bench> chosen = names.stream().map(Benches::named).toList();
        for (Bench bench : chosen) {
            if (bench.needsPeer() && !withPeer) {
                throw new IllegalArgumentException(
                        "bench '" + bench.name() + "' needs --peer with the path of OpenZiti's 'ziti' program");
            }
        }
        return chosen;
    }

    private static Bench named(String name) {
        return ALL.stream()
                .filter(bench -> bench.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("bench '" + name + "' (expected: "
                        + ALL.stream().map(Bench::name).collect(Collectors.joining(", ")) + ")"));
    }
}
