package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.fabric.link.LinkSettings;
import io.zitipekko.actors.controller.fabric.terminator.QuiescedRouters;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators.Announced;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.text.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The soft terminators, the quiesced routers and the changed links in a form that outlives a restart. Routers do not say
 * again that they are quiesced. After a restart, OpenZiti's routers wait ten seconds before they announce their hosts again. A controller without others to ask would refuse all dials until then. Thread-safe.
 */
public final class KnownHosts {
    private static final Logger LOG = LoggerFactory.getLogger(KnownHosts.class);

    private final SoftTerminators terminators;
    private final QuiescedRouters routers;
    private final LinkSettings links;
    private final Model model;

    public KnownHosts(SoftTerminators terminators, QuiescedRouters routers, LinkSettings links, Model model) {
        this.terminators = terminators;
        this.routers = routers;
        this.links = links;
        this.model = model;
    }

    /** A number that differs after each change. */
    public long state() {
        long hosts = terminators.all().stream()
                .mapToLong(
                        known -> known.version() * 31 + known.terminator().id().hashCode())
                .sum();
        return hosts
                + links().stream().mapToLong(FabricUpdate.ChangedLink::hashCode).sum()
                + quiesced().stream()
                        .mapToLong(mark -> mark.version() * 31 + mark.router().hashCode())
                        .sum();
    }

    /**
     * The latest words about all routers that were ever quiesced, in the order of their ids. An older file of another
     * controller must not count more.
     */
    public List<FabricUpdate.Quiesced> quiesced() {
        return routers.marks().entrySet().stream()
                .filter(mark ->
                        model.view().get(EdgeRouters.TYPE, mark.getKey()).isPresent())
                .map(mark -> new FabricUpdate.Quiesced(
                        mark.getKey().value(),
                        mark.getValue().quiesced(),
                        mark.getValue().version()))
                .sorted(Comparator.comparing(FabricUpdate.Quiesced::router))
                .toList();
    }

    /** Remembers the routers that were quiesced before a restart. */
    public void quiesce(List<FabricUpdate.Quiesced> marks) {
        marks.forEach(
                mark -> routers.take(new RouterId(mark.router()), new QuiescedRouters.Mark(mark.on(), mark.version())));
    }

    /**
     * The links that an operator has ever changed, in the order of their ids. Those that were changed back are among them,
     * because an older file of another controller must not count more.
     */
    public List<FabricUpdate.ChangedLink> links() {
        return links.all().entrySet().stream()
                .map(link -> FabricUpdate.ChangedLink.of(link.getKey(), link.getValue()))
                .sorted(Comparator.comparing(FabricUpdate.ChangedLink::link))
                .toList();
    }

    /** Remembers the settings of links from before a restart. Call it before routers can connect. */
    public void change(List<FabricUpdate.ChangedLink> changed) {
        changed.forEach(link -> link.addTo(links));
    }

    public int count() {
        return terminators.all().size();
    }

    public List<TerminatorUpdate> all() {
        return terminators.all().stream().map(TerminatorUpdate::of).toList();
    }

    /**
     * Remembers hosts from before a restart, except those without a right. Call it before routers can connect: each router
     * is asked about its terminators when it connects, and those that it no longer has are removed.
     */
    public void restore(List<TerminatorUpdate> hosts) {
        List<TerminatorId> restored = new ArrayList<>();
        for (TerminatorUpdate host : hosts) {
            try {
                Announced known = host.toAnnounced();
                terminators.take(known);
                restored.add(known.terminator().id());
            } catch (RuntimeException e) {
                LOG.warn("could not restore {}: {}", host, Cause.text(e));
            }
        }
        int lost = terminators.recheck(model.view(), restored).size();
        LOG.debug("restored {} hosted terminators, skipped {} without bind access", restored.size() - lost, lost);
    }
}
