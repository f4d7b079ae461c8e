package io.zitipekko.actors.controller.cluster;

import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.transport.channel.message.Release;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which members are too old for this controller. A member's beats tell its release. Those of 0.7.0 and before do not, so its
 * entry in the model counts then, which it writes at each start. Thread-safe.
 */
public final class MemberReleases {
    private static final Logger LOG = LoggerFactory.getLogger(MemberReleases.class);

    private final KnownControllers known;
    private final Map<String, String> told = new ConcurrentHashMap<>();
    private final Set<String> warnedOf = ConcurrentHashMap.newKeySet();

    public MemberReleases(KnownControllers known) {
        this.known = known;
    }

    /** @param release from the member's latest beat; empty if that has none */
    public void heard(String nodeId, String release) {
        told.put(nodeId, release);
    }

    /** Whether the member's latest beat was one of 0.7.0 or before. */
    public boolean isFormer(String nodeId) {
        return "".equals(told.get(nodeId));
    }

    /** Why a member that has sent a beat is too old, as the rest of a sentence about it. */
    public Optional<String> refusal(String nodeId) {
        return Optional.ofNullable(told.get(nodeId))
                .flatMap(release -> release.isEmpty() ? refusalOfEntry(nodeId) : Release.refusal(release));
    }

    /** Logs a refusal once. An old member itself only logs that it waits for a quorum. */
    public void warnOf(String nodeId) {
        Optional<String> refusal = refusal(nodeId);
        if (refusal.isEmpty()) {
            warnedOf.remove(nodeId);
        } else if (warnedOf.add(nodeId)) {
            LOG.warn("controller '{}' {}", nodeId, refusal.get());
        }
    }

    /** Whether the member was too old at its last start, and has sent no beat that tells whether it still is. */
    public boolean isInDoubt(String nodeId) {
        return !told.containsKey(nodeId) && refusalOfEntry(nodeId).isPresent();
    }

    private Optional<String> refusalOfEntry(String nodeId) {
        return known.get(nodeId).map(Controller::version).flatMap(Release::refusal);
    }

    /**
     * Why this controller must not start. Only its first start with this release is refused, so that an old member that returns
     * later keeps nobody from restarting.
     */
    public Optional<String> refusalOfStart(String self, List<String> others) {
        boolean isFirst = known.get(self)
                .map(own -> Release.of(own.version()).orElse(Release.CURRENT).isBefore(Release.CURRENT))
                .orElse(true);
        if (!isFirst) {
            return Optional.empty();
        }
        return others.stream()
                .flatMap(id -> refusal(id).map(reason -> "controller '" + id + "' " + reason).stream())
                .findFirst()
                .map(reason -> reason + ". To keep the cluster running, upgrade every controller to " + Release.PREVIOUS
                        + ", this one too, before you install " + Release.CURRENT);
    }
}
