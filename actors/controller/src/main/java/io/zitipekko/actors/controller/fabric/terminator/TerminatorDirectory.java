package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.Orphans;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds terminators: the configured ones of the model, and the soft ones. Thread-safe. */
public final class TerminatorDirectory {
    private final Model model;
    private final SoftTerminators soft;
    private final DialCosts costs;
    private final QuiescedRouters quiesced;

    public TerminatorDirectory(Model model, SoftTerminators soft, DialCosts costs, QuiescedRouters quiesced) {
        this.model = model;
        this.soft = soft;
        this.costs = costs;
        this.quiesced = quiesced;
    }

    /** The terminators that routers announce. */
    public SoftTerminators soft() {
        return soft;
    }

    /** The dynamic costs. */
    public DialCosts costs() {
        return costs;
    }

    /** The routers whose terminators are out of normal use. */
    public QuiescedRouters quiesced() {
        return quiesced;
    }

    /** Finds a terminator, soft or configured. */
    public Optional<Terminator> find(TerminatorId id) {
        return soft.get(id).or(() -> model.view().get(Terminators.TYPE, id));
    }

    /** A copy with another cost and precedence. */
    public static Terminator with(Terminator t, int cost, Precedence precedence, InstantSource clock) {
        return new Terminator(
                t.id(),
                t.meta().touched(clock.instant()),
                t.serviceId(),
                t.routerId(),
                t.binding(),
                t.address(),
                t.instanceId(),
                t.instanceSecret(),
                cost,
                precedence,
                t.peerData(),
                t.hostId());
    }

    /** All terminators of a service. */
    public List<Terminator> ofService(ServiceId service) {
        List<Terminator> all = new ArrayList<>(configured(model.view(), service));
        all.addAll(soft.ofService(service).all());
        return all;
    }

    /** The terminators of one instance of a service. The empty instance stands for terminators without an instance. */
    public List<Terminator> ofInstance(ServiceId service, String instanceId) {
        List<Terminator> same = new ArrayList<>();
        for (Terminator terminator : configured(model.view(), service)) {
            if (terminator.instanceId().equals(instanceId)) {
                same.add(terminator);
            }
        }
        same.addAll(soft.ofService(service).ofInstance(instanceId));
        return same;
    }

    /** All terminators of a router. */
    public List<Terminator> ofRouter(RouterId router) {
        ModelView view = model.view();
        List<Terminator> all = standing(view, view.findAll(Terminators.TYPE, Terminators.BY_ROUTER, router.value()));
        soft.ofRouter(router).forEach(id -> soft.get(id).ifPresent(all::add));
        return all;
    }

    /** All terminators, ordered by id. */
    public List<TerminatorStatus> all() {
        ModelView view = model.view();
        List<Terminator> all = standing(view, view.all(Terminators.TYPE));
        soft.all().forEach(announced -> all.add(announced.terminator()));
        return statuses(all);
    }

    /** The terminators with their dynamic costs, ordered by id. */
    public List<TerminatorStatus> statuses(Collection<Terminator> terminators) {
        return terminators.stream()
                .sorted(Comparator.comparing((Terminator t) -> t.id().value()))
                .map(t -> new TerminatorStatus(
                        t, costs.of(t.id()), soft.get(t.id()).isPresent()))
                .toList();
    }

    static List<Terminator> configured(ModelView view, ServiceId service) {
        return standing(view, view.findAll(Terminators.TYPE, Terminators.BY_SERVICE, service.value()));
    }

    /** Leaves out terminators whose service or router is deleted: they themselves are deleted a little later. */
    private static List<Terminator> standing(ModelView view, Collection<Terminator> configured) {
        return configured.stream()
                .filter(terminator -> Orphans.stands(view, Terminators.TYPE, terminator))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** The effective precedence: failed while the router is quiesced. */
    public Precedence precedence(Terminator terminator) {
        return quiesced.contains(terminator.routerId()) ? Precedence.FAILED : terminator.precedence();
    }
}
