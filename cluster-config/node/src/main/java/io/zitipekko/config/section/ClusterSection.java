package io.zitipekko.config.section;

import io.zitipekko.actors.controller.raft.RaftSettings.Timing;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.SettingsDigests;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.text.ProgramName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the part of a controller's file that concerns other controllers (protocol/07 section 5): OpenZiti's section
 * {@code cluster}, and in it our own section {@code pekko} with the address of this controller for the others.
 */
public final class ClusterSection {
    private static final String[] TIMES = {"heartbeatTimeout", "electionTimeout", "applyTimeout"};
    private static final Duration MIN_DURATION = Duration.ofMillis(100);
    private static final Duration MAX_DURATION = Duration.ofMinutes(5);

    private ClusterSection() {}

    /**
     * @param found the section {@code cluster}
     * @param nodeId id that the certificate of this controller must confirm to the others
     * @param certificates files of the certificates that the other controllers see, not those of HTTP servers
     */
    public static ControllerConfig.Cluster read(
            Optional<Section> found, Identity identity, String trustDomain, String nodeId, List<Path> certificates) {
        Optional<Section> own = found.flatMap(cluster -> cluster.section("pekko"));
        if (own.isEmpty()) {
            found.ifPresent(cluster -> {
                cluster.ignore(TIMES);
                cluster.ignore("preferredLeader");
            });
            return ControllerConfig.Cluster.LONE;
        }
        Section cluster = found.orElseThrow();
        requireName(cluster, identity, SpiffeId.controller(trustDomain, nodeId), certificates);
        return new ControllerConfig.Cluster(
                Optional.of(MemberHost.host(own.get())),
                own.get().integer("port", 1, 65535).orElseThrow(() -> own.get().missing("port")),
                MemberHost.bind(own.get()),
                cluster.bool("preferredLeader").orElse(false),
                timing(cluster),
                peers(own.get()),
                ownSettings(own.get()));
    }

    private static Set<String> ownSettings(Section own) {
        List<String> sections = own.texts("ownSettings");
        for (String section : sections) {
            if (!SettingsDigests.sections().contains(section)) {
                throw own.wrong("ownSettings", section, String.join(", ", SettingsDigests.sections()));
            }
        }
        return Set.copyOf(sections);
    }

    private static List<TransportAddress> peers(Section own) {
        return own.texts("peers").stream().map(text -> peer(own, "peers", text)).toList();
    }

    private static TransportAddress peer(Section own, String key, String text) {
        try {
            return Section.transportAddress(text);
        } catch (IllegalArgumentException _) {
            throw own.wrong(key, text, "tls:HOST:PORT for each of the other controllers");
        }
    }

    /** The other controllers accept only certificates that name a controller, so this one could never join them. */
    private static void requireName(Section cluster, Identity identity, SpiffeId expected, List<Path> certificates) {
        String named;
        try {
            named = CertificateNames.spiffeId(identity.clientChain().getFirst())
                    .map(SpiffeId::toString)
                    .orElse("no SPIFFE id");
        } catch (UntrustedPeerException e) {
            named = e.getMessage();
        }
        if (!named.equals(expected.toString())) {
            throw cluster.error(
                    "pekko",
                    ": the certificate in identity.cert has " + named
                            + " (expected: " + expected
                            + ", which identifies this controller to the cluster): renew it with '"
                            + ProgramName.typed()
                            + " pki renew --spiffe-id " + expected
                            + certificates.stream().map(file -> " " + file).collect(Collectors.joining()) + "'");
        }
    }

    /**
     * OpenZiti has one time-out for a silent leader and one for an election without a result. Our log has one time-out
     * for both, chosen at random between two values.
     */
    private static Timing timing(Section cluster) {
        Timing usual = Timing.DEFAULT;
        Duration shortest = time(cluster, "heartbeatTimeout").orElse(usual.electionMin());
        if (time(cluster, "electionTimeout")
                .filter(time -> time.compareTo(shortest) < 0)
                .isPresent()) {
            throw cluster.wrong(
                    "electionTimeout",
                    cluster.text("electionTimeout").orElse(""),
                    "at least the heartbeatTimeout, " + GoDuration.text(shortest));
        }
        Duration longest = time(cluster, "electionTimeout")
                .filter(time -> time.compareTo(shortest) > 0)
                .orElse(shortest.multipliedBy(2));
        return new Timing(
                shortest,
                longest,
                usual.request(),
                time(cluster, "applyTimeout").orElse(usual.proposal()));
    }

    private static Optional<Duration> time(Section cluster, String key) {
        Optional<Duration> time = cluster.duration(key);
        if (time.isPresent()
                && (time.get().compareTo(MIN_DURATION) < 0 || time.get().compareTo(MAX_DURATION) > 0)) {
            throw cluster.wrong(key, cluster.text(key).orElse(""), "100ms to 5m");
        }
        return time;
    }
}
