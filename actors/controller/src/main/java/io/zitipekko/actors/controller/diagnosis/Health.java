package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemberProblems;
import io.zitipekko.actors.controller.event.output.Webhook;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.bodies.HealthBody.Problem;
import io.zitipekko.bodies.HealthBody.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds what is unhealthy in a network, as one controller sees it. */
public final class Health {

    /** Followers lag for a moment after each change. */
    private static final Duration MAX_LAG = Duration.ofSeconds(10);

    static final int FEW_HOSTS = 3;

    static final String STALE = "is stale, so it refuses connections: no quorum has confirmed its state (maxStaleness)";

    static final String OVERLOADED =
            "is overloaded, and has turned clients away within the last minute. If this lasts, give it more CPU time";

    private Health() {}

    static Section section(int total, List<Problem> all, int limit) {
        return new Section(total, all.size(), all.stream().limit(limit).toList());
    }

    /** @param problem empty for a healthy one */
    static <T> Section section(Collection<T> all, Function<T, String> name, Function<T, String> problem, int limit) {
        return section(
                all.size(),
                all.stream()
                        .map(each -> new Problem(name.apply(each), problem.apply(each)))
                        .filter(each -> !each.text().isEmpty())
                        .sorted(Comparator.comparing(Problem::name))
                        .toList(),
                limit);
    }

    static Section controllers(
            ControllerCluster cluster,
            MemberProblems told,
            Function<String, Optional<String>> otherSettings,
            int limit) {
        return section(
                cluster.members(),
                ClusterMember::id,
                member -> problem(cluster, told, member)
                        .or(() -> otherSettings.apply(member.id()))
                        .orElse(""),
                limit);
    }

    /** What only this controller can know of itself. */
    static Optional<String> ownProblem(ControllerCluster cluster, Model model, QuorumLease lease, History history) {
        // A log that has stopped, as on a full disk, also has no leader.
        Optional<String> stopped = model.storeFault();
        if (stopped.isPresent()) {
            return stopped.map(why -> "accepts no changes: " + why);
        }
        if (lease.refusal().isPresent()) {
            return Optional.of(STALE);
        }
        if (cluster.leader().isEmpty()) {
            return Optional.of("has no Raft leader, so it accepts no changes");
        }
        return history.status().flatMap(History.Status::problem).map(why -> "records no history: " + why);
    }

    private static Optional<String> problem(ControllerCluster cluster, MemberProblems told, ClusterMember member) {
        if (!member.connected()) {
            return Optional.of("is unreachable");
        }
        Optional<String> tooOld = cluster.tooOld(member.id());
        if (tooOld.isPresent()) {
            return tooOld;
        }
        List<String> unheard = cluster.unheardBy(member.id());
        if (!unheard.isEmpty()) {
            return Optional.of("receives nothing from " + Names.some(unheard.stream())
                    + ": check the firewall of its cluster port");
        }
        if (member.differs()) {
            return Optional.of("has a model that differs from the leader's");
        }
        return told.of(member.id())
                .or(() -> member.behind().compareTo(MAX_LAG) > 0
                        ? Optional.of("has lagged behind the leader for "
                                + member.behind().toSeconds() + " s")
                        : Optional.empty());
    }

    static Section webhooks(List<Webhook> own, int limit) {
        return section(own, Webhook::name, webhook -> webhook.status().problem(), limit);
    }

    static Section services(ModelView view, FabricDirectory fabric, ServerHealth servers, WebSteps web, int limit) {
        HiddenServices hidden = new HiddenServices(view, Optional.empty());
        return section(
                view.all(Services.TYPE),
                Service::name,
                service -> Optional.of(problem(view, fabric, service, servers.refusal(service)))
                        .filter(text -> !text.isEmpty())
                        .or(() -> web.problem(service))
                        .or(() -> hidden.of(service).map(HiddenServices.Rival::text))
                        .or(() -> servers.problem(view, service))
                        .orElse(""),
                limit);
    }

    /** @param refusal that of a host whose limits block the service */
    static String problem(ModelView view, FabricDirectory fabric, Service service, Optional<String> refusal) {
        List<Terminator> all = fabric.terminators(service.id()).stream()
                .map(TerminatorStatus::terminator)
                .toList();
        List<RouterId> routers = all.stream()
                .filter(each -> fabric.refusal(each).isEmpty())
                .map(Terminator::routerId)
                .toList();
        if (routers.isEmpty()) {
            return "has no host"
                    + all.stream()
                            .findFirst()
                            .flatMap(fabric::refusal)
                            .or(() -> SshService.of(view, service)
                                    .map(ssh -> unwilling(view, ssh))
                                    .orElseGet(() -> onlyDevices(view, service)))
                            .or(() -> offlineHost(view, fabric, service))
                            .or(() -> refusal)
                            .or(() -> Optional.of("it has no target, so an application must host it")
                                    .filter(_ -> ExposedParts.serviceOf(service) != null
                                            && ServiceTargets.needsApplication(view, service)))
                            .map(reason -> ": " + reason)
                            .orElse("");
        }
        List<Terminator> online = all.stream()
                .filter(each -> fabric.refusal(each).isEmpty()
                        && fabric.router(each.routerId()).isPresent())
                .toList();
        return online.isEmpty()
                ? "is hosted only at offline routers: " + Names.routers(view, routers)
                : Silences.ofService(view, fabric, online).orElse("");
    }

    /** Of many that may host a service, none is the one to blame. */
    private static Optional<String> offlineHost(ModelView view, FabricDirectory fabric, Service service) {
        Collection<IdentityId> hosts =
                hosts(view, service).limit(FEW_HOSTS + 1L).toList();
        return hosts.size() > FEW_HOSTS || hosts.stream().anyMatch(fabric::isOnline)
                ? Optional.empty()
                : hosts.stream()
                        .filter(id -> isEnrolled(view, id))
                        .map(id -> Names.quoted(Names.identity(view, id))
                                + (isDisabledForGood(view, id) ? " is disabled" : " is offline"))
                        .sorted()
                        .reduce((first, second) -> first + ", " + second);
    }

    private static Stream<IdentityId> hosts(ModelView view, Service service) {
        return ClientKind.permitted(view, service.id(), PolicyType.BIND).map(Identity::id);
    }

    private static boolean isDisabledForGood(ModelView view, IdentityId id) {
        return view.get(Identities.TYPE, id)
                .filter(host -> Verdicts.isDisabled(view, host, Instant.MAX))
                .isPresent();
    }

    /** Whether it has a certificate or password. A router's identity has neither. */
    public static boolean isEnrolled(ModelView view, IdentityId id) {
        return view.count(Authenticators.TYPE, Authenticators.BY_IDENTITY, id.value()) > 0;
    }

    private static Optional<String> unwilling(ModelView view, SshService ssh) {
        return ClientKind.permitted(view, ssh.service().id(), PolicyType.BIND)
                .flatMap(host -> unwilling(view, ssh, host).stream())
                .findFirst();
    }

    /** Why this identity does not host the SSH service, with the cure. */
    public static Optional<String> unwilling(ModelView view, SshService ssh, Identity host) {
        return SshSteps.host(view, ssh, host)
                .map(step -> step.commands().stream()
                        .reduce(
                                step.text() + ". " + step.advice(),
                                (text, command) -> text + " ziti-pekko " + command));
    }

    private static Optional<String> onlyDevices(ModelView view, Service service) {
        return hosts(view, service)
                .findFirst()
                .filter(_ -> !ServiceTargets.needsApplication(view, service))
                .filter(_ -> hosts(view, service)
                        .allMatch(id -> Devices.owner(view, id).isPresent()))
                .map(first -> Names.quoted(Names.identity(view, first))
                        + " is a person's device, which hosts only after its owner runs: ziti-pekko "
                        + LimitSteps.allowingTarget(view, service));
    }
}
