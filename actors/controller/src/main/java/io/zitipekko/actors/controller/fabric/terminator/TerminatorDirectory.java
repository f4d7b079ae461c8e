package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.Instances;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Cause;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds terminators: the configured ones of the model, and the soft ones. Thread-safe.
 *
 * @param soft the terminators that routers announce
 * @param costs the dynamic costs
 * @param quiesced the routers whose terminators are out of normal use
 */
public record TerminatorDirectory(Model model, SoftTerminators soft, DialCosts costs, QuiescedRouters quiesced)
        implements TerminatorView {
    private static final Logger LOG = LoggerFactory.getLogger(TerminatorDirectory.class);

    /** Finds a terminator, soft or configured. */
    public Optional<Terminator> find(TerminatorId id) {
        return soft.get(id).or(() -> model.view().get(Terminators.TYPE, id));
    }

    /**
     * Removes a configured terminator of an SDK or tunneler. Any other configured terminator gets the
     * precedence {@code FAILED}, which makes it the last choice (protocol/03 section 8.4, code 1).
     */
    public void invalidate(TerminatorId id, InstantSource clock) {
        model.view().get(Terminators.TYPE, id).ifPresent(t -> {
            Change change = "edge".equals(t.binding()) || "tunnel".equals(t.binding())
                    ? new Change.Delete(Terminators.TYPE, id)
                    : new Change.Put<>(Terminators.TYPE, t.withRank(t.cost(), Precedence.FAILED, clock.instant()), t);
            model.propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER))
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            LogLine.warn(LOG)
                                    .service(t.serviceId())
                                    .router(t.routerId())
                                    .log("could not update invalid terminator {}: {}", t.id(), Cause.text(failure));
                        }
                    });
        });
    }

    @Override
    public boolean mayServe(Terminator terminator, ModelView view) {
        return soft.mayServe(terminator, view);
    }

    @Override
    public Optional<SessionOrigin> hostedBy(TerminatorId id) {
        return soft.announced(id).map(SoftTerminators.Announced::by);
    }

    /** All terminators of a service. */
    public List<Terminator> ofService(ServiceId service) {
        List<Terminator> all = new ArrayList<>(configured(model.view(), service));
        all.addAll(soft.ofService(service).all());
        return all;
    }

    @Override
    public List<Terminator> ofInstance(ServiceId service, String instanceId) {
        return Instances.meant(
                model.view(),
                service,
                instanceId,
                Stream.concat(
                        configured(model.view(), service).stream(),
                        soft.ofService(service).ignoringCase(instanceId)));
    }

    @Override
    public int count() {
        return soft.count() + model.view().count(Terminators.TYPE);
    }

    /** All terminators of a router. */
    public List<Terminator> ofRouter(RouterId router) {
        ModelView view = model.view();
        List<Terminator> all = standing(view, view.findAll(Terminators.TYPE, Terminators.BY_ROUTER, router));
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

    private static List<Terminator> configured(ModelView view, ServiceId service) {
        return standing(view, view.findAll(Terminators.TYPE, Terminators.BY_SERVICE, service));
    }

    /** Leaves out terminators whose service or router is deleted: they themselves are deleted a little later. */
    private static List<Terminator> standing(ModelView view, Collection<Terminator> configured) {
        return configured.stream()
                .filter(terminator -> Orphans.stands(view, Terminators.TYPE, terminator))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public Precedence precedence(Terminator terminator) {
        return quiesced.contains(terminator.routerId()) ? Precedence.FAILED : terminator.precedence();
    }
}
