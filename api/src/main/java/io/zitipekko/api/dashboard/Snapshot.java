package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.diagnosis.Troubles;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.fleet.FleetNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The network at one moment, sorted and counted. All work that grows faster than a search is here, so that viewers can share it. */
final class Snapshot {

    /**
     * @param problem empty if it is healthy
     * @param tls of this controller's connection to it
     */
    public record Controller(
            String name,
            String address,
            boolean leader,
            boolean self,
            String problem,
            String tls,
            boolean inActorCluster) {}

    /**
     * @param connectedHere whether it has a control channel to this controller
     * @param traffic bytes per second; null if unknown
     * @param tls of its control channel to this controller
     * @param sdks how many have each TLS version and group; null if unknown
     */
    public record Router(
            String id,
            String name,
            String state,
            String problem,
            String version,
            boolean connectedHere,
            int links,
            int circuits,
            @Nullable Long traffic,
            String tls,
            @Nullable Map<String, Long> sdks,
            boolean inActorCluster) {}

    /**
     * @param source name of the dialing router
     * @param latency milliseconds; null if unknown
     * @param traffic bytes per second; null if unknown
     */
    public record Link(
            String id,
            String source,
            String dest,
            String state,
            @Nullable Double latency,
            int circuits,
            @Nullable Long traffic,
            String tls) {

        boolean up() {
            return state.equals("up");
        }

        long bytes() {
            return traffic == null ? 0 : traffic;
        }

        boolean idle() {
            return up() && circuits == 0 && bytes() == 0;
        }

        boolean touches(String router) {
            return source.equals(router) || dest.equals(router);
        }
    }

    /** @param services those that are down because of it */
    public record Problem(String kind, String name, String text, Names services) {}

    /**
     * Whether a service works.
     *
     * @param problem empty if none is known
     * @param workedAt null unless it has worked lately, with its present configs
     * @param open its connections
     */
    public record Status(String problem, @Nullable Instant workedAt, int open) {}

    private static final Comparator<Link> BROKEN_THEN_BUSY_THEN_FAST = Comparator.comparing(Link::up)
            .thenComparingLong(link -> -link.bytes())
            .thenComparingInt(link -> -link.circuits())
            .thenComparingDouble(link -> Objects.requireNonNullElse(link.latency(), Double.MAX_VALUE));

    final ModelView view;
    final Traffic traffic;
    final HealthBody health;
    final List<Controller> controllers;
    final List<Router> routers;
    final List<Link> links;
    final List<Service> services;
    final List<Identity> identities;
    final List<Identity> machines;
    /** People's computers and phones, without their browsers. */
    final List<Identity> devices;

    final List<Owner> people;
    /** The people, and the identities that are no devices. */
    final List<Owner> owners;
    /** The keys of all groups, also of those that only a policy names. */
    final List<String> groups;
    /** The first to end first. */
    final List<Grant> grants;

    final List<Problem> problems = new ArrayList<>();
    final Map<String, String> serviceProblems;
    final Overlaps overlaps;
    final Map<ServiceId, List<CircuitStatus>> circuits;
    /** The newest first. */
    final List<CircuitStatus> open;

    final int circuitCount;
    final long identitiesOnline;
    final long peopleOnline;

    private final FabricDirectory fabric;
    /** Whether a host is silent at all its terminators, as a frozen one is whose machine still answers. */
    private final Map<IdentityId, Boolean> silentHosts;

    private final Function<Service, Optional<Instant>> workedAt;
    private final Optional<WebDomain> webDomain;
    private final Map<ServiceId, ServiceAddresses> addresses = new ConcurrentHashMap<>();

    /**
     * @param health with all problems
     * @param unmeasured the latency that a link has until it is measured
     */
    private final long begun = System.nanoTime();

    /** Since its state was read. */
    Duration age() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    Snapshot(
            ModelView view,
            FabricDirectory fabric,
            ControllerCluster cluster,
            HealthBody health,
            Function<Service, Optional<Instant>> workedAt,
            Traffic traffic,
            Duration unmeasured,
            Optional<WebDomain> webDomain) {
        this.webDomain = webDomain;
        this.traffic = traffic;
        this.view = view;
        this.fabric = fabric;
        this.health = health;
        this.workedAt = workedAt;
        silentHosts = fabric.terminators().stream()
                .map(TerminatorStatus::terminator)
                .filter(each -> each.hostId() != null)
                .collect(Collectors.toMap(
                        each -> Objects.requireNonNull(each.hostId()),
                        each -> fabric.silentSince(each).isPresent(),
                        Boolean::logicalAnd));
        Map<String, String> controllerProblems = byName(health.controllers());
        Map<String, String> routerProblems = byName(health.routers());
        serviceProblems = byName(health.services());
        Map<Boolean, List<Problem>> grouped = new Troubles(view, fabric)
                .of(health.controllers(), health.routers(), health.services(), _ -> false).stream()
                        .map(trouble -> new Problem(
                                trouble.kind().name().toLowerCase(Locale.ROOT),
                                trouble.name(),
                                trouble.text(),
                                Names.of(trouble.services().stream(), Names.FEW)))
                        .collect(Collectors.partitioningBy(
                                problem -> problem.kind().equals("service")));
        problems.addAll(grouped.getOrDefault(false, List.of()));
        note("certificate", health.certificates());
        note("webhook", health.webhooks());
        note("provider", health.providers());
        problems.addAll(grouped.getOrDefault(true, List.of()));
        overlaps = new Overlaps(view);
        Set<String> joinedControllers = fabric.inActorCluster(FleetNode.Type.CONTROLLER);
        controllers = sorted(cluster.members(), ClusterMember::id).stream()
                .map(member -> new Controller(
                        member.id(),
                        member.address(),
                        member.leader(),
                        member.id().equals(cluster.self()),
                        controllerProblems.getOrDefault(member.id(), ""),
                        cluster.tlsWith(member.id()).toString(),
                        joinedControllers.contains(member.id())))
                .toList();
        services = sorted(view.all(Services.TYPE), Service::name);
        identities = sorted(
                view.all(Identities.TYPE).stream()
                        .filter(identity -> !SsoAdministrators.isOne(identity))
                        .toList(),
                Identity::name);
        machines = identities.stream()
                .filter(identity -> kind(identity).equals("machine"))
                .toList();
        devices = identities.stream()
                .filter(identity -> kind(identity).equals("device") && !BrowserDevices.isOne(view, identity.id()))
                .toList();
        identitiesOnline = identities.stream().filter(this::isOnline).count();
        owners = sorted(Subject.all(view).map(Owner::of).toList(), Owner::name);
        people = owners.stream().filter(owner -> owner.person() != null).toList();
        groups = Stream.of(
                        view.all(Groups.TYPE).stream().map(Group::key),
                        view.all(People.TYPE).stream().flatMap(person -> person.groups().stream()),
                        groupsInPolicies())
                .flatMap(keys -> keys)
                .distinct()
                .sorted()
                .toList();
        grants = view.all(Grants.TYPE).stream()
                .sorted(Comparator.comparing(Grant::expiresAt))
                .toList();
        peopleOnline = people.stream()
                .filter(person -> person.identities().stream().anyMatch(this::isOnline))
                .count();

        open = fabric.circuits().stream()
                .sorted(Comparator.comparing(CircuitStatus::createdAt).reversed())
                .toList();
        circuitCount = open.size();
        circuits = open.stream().collect(Collectors.groupingBy(CircuitStatus::serviceId));
        Map<RouterId, Integer> routerCircuits = count(open.stream().flatMap(circuit -> circuit.nodes().stream()));
        Map<LinkId, Integer> linkCircuits = count(open.stream().flatMap(circuit -> circuit.links().stream()));

        List<LinkStatus> known = fabric.links().stream()
                .filter(link -> link.state() != LinkStatus.State.DUPLICATE)
                .toList();
        // A full mesh has many links, but few different texts.
        Map<NegotiatedTls, String> texts = new HashMap<>();
        links = known.stream()
                .map(link -> new Link(
                        link.id().value(),
                        routerName(link.source()),
                        routerName(link.dest()),
                        link.usable() ? "up" : link.down() ? "down" : "failed",
                        latency(link, unmeasured),
                        linkCircuits.getOrDefault(link.id(), 0),
                        traffic.of(link),
                        texts.computeIfAbsent(link.tls(), NegotiatedTls::toString)))
                .sorted(BROKEN_THEN_BUSY_THEN_FAST)
                .toList();
        Map<RouterId, Integer> routerLinks =
                count(known.stream().filter(LinkStatus::usable).flatMap(link -> Stream.of(link.source(), link.dest())));
        Set<RouterId> here = fabric.routers().stream().map(RouterStatus::id).collect(Collectors.toSet());
        Set<String> joinedRouters = fabric.inActorCluster(FleetNode.Type.ROUTER);
        routers = sorted(view.all(EdgeRouters.TYPE), EdgeRouter::name).stream()
                .map(router -> {
                    Optional<RouterStatus> status = fabric.router(router.id());
                    return new Router(
                            router.id().value(),
                            router.name(),
                            router.disabled()
                                    ? "disabled"
                                    : status.isPresent()
                                                    && fabric.silentSince(router.id())
                                                            .isEmpty()
                                            ? "online"
                                            : "offline",
                            routerProblems.getOrDefault(router.name(), ""),
                            status.map(online -> online.version().release()).orElse(""),
                            here.contains(router.id()),
                            routerLinks.getOrDefault(router.id(), 0),
                            routerCircuits.getOrDefault(router.id(), 0),
                            traffic.of(router.id()),
                            fabric.controlTls(router.id()).toString(),
                            traffic.sdks(router.id()),
                            joinedRouters.contains(router.id().value()));
                })
                .toList();
    }

    Service service(String name) {
        return view.find(Services.TYPE, Services.BY_NAME, name).orElseThrow(() -> unknown("service", name));
    }

    Identity identity(String name) {
        return view.find(Identities.TYPE, Identities.BY_NAME, name).orElseThrow(() -> unknown("identity", name));
    }

    Owner person(String name) {
        return people.stream()
                .filter(person -> person.name().equalsIgnoreCase(name))
                .findFirst()
                .or(() -> people.stream()
                        .filter(owner -> owner.person() != null
                                && owner.person().id().value().equals(name))
                        .findFirst())
                .orElseThrow(() -> unknown("person", name));
    }

    private Stream<String> groupsInPolicies() {
        String prefix = "#" + ReservedAttributes.GROUP;
        return Stream.concat(
                        view.all(ServicePolicies.TYPE).stream().flatMap(policy -> policy.identityRoles().stream()),
                        view.all(RequestPolicies.TYPE).stream()
                                .flatMap(policy -> Stream.concat(
                                        policy.requesterRoles().stream(), policy.approverRoles().stream())))
                .filter(role -> role.startsWith(prefix))
                .map(role -> role.substring(prefix.length()));
    }

    String group(String key) {
        return groups.stream().filter(key::equals).findFirst().orElseThrow(() -> unknown("group", key));
    }

    private static RuntimeException unknown(String kind, String name) {
        return ApiErrors.notFound("no " + kind + " has the name '" + PlainText.of(name) + "'");
    }

    /** Read when they are first needed, because only a search needs those of all services. */
    ServiceAddresses addresses(Service service) {
        return addresses.computeIfAbsent(
                service.id(),
                _ -> ServiceAddresses.of(view, service)
                        .with(webDomain.flatMap(
                                domain -> WebApps.of(view, service).map(app -> domain.origin(app.name())))));
    }

    Status status(Service service) {
        return new Status(
                serviceProblems.getOrDefault(service.name(), ""),
                workedAt.apply(service)
                        .filter(at -> !hasChangedSince(service, at))
                        .orElse(null),
                circuits.getOrDefault(service.id(), List.of()).size());
    }

    /** A success says nothing about a target that was set after it. */
    private boolean hasChangedSince(Service service, Instant time) {
        return service.configs().stream()
                .flatMap(id -> view.get(Configs.TYPE, id).stream())
                .anyMatch(config -> config.meta().updatedAt().isAfter(time));
    }

    /** A machine may have an administrator's rights too, as that of a CI job does. */
    String kind(Identity identity) {
        if (identity.type().equals(Identities.TYPE_ROUTER)) {
            return "router";
        }
        if (view.get(Devices.TYPE, identity.id()).isPresent()) {
            return "device";
        }
        boolean ofServer = identity.admin() && identity.id().value().endsWith("-admin");
        boolean logsIn = (identity.admin() || !identity.permissions().isEmpty())
                && view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id()).stream()
                        .anyMatch(each -> each.credential() instanceof Authenticator.Password);
        return identity.defaultAdmin() || ofServer || logsIn ? "administrator" : "machine";
    }

    String state(Owner owner, Instant now) {
        Person person = owner.person();
        if (person != null && !Verdicts.of(person).holds()) {
            return Verdicts.of(person).endedBy(EndCause.PERSON_REVOKED) ? "revoked" : "deactivated";
        }
        List<Identity> all = owner.identities();
        if (!all.isEmpty() && all.stream().allMatch(identity -> Verdicts.isDisabled(view, identity, now))) {
            return "disabled";
        }
        return all.stream().anyMatch(this::isOnline) ? "online" : "offline";
    }

    String displayName(String id) {
        return EntityId.isPossible(id) ? DeviceNames.of(view, new IdentityId(id)) : id;
    }

    /** A router's tunneler is online with its router. */
    boolean isOnline(Identity identity) {
        return identity.type().equals(Identities.TYPE_ROUTER)
                ? fabric.router(new RouterId(identity.id().value()))
                        .filter(router -> fabric.silentSince(router.id()).isEmpty())
                        .isPresent()
                : fabric.isOnline(identity.id()) && !silentHosts.getOrDefault(identity.id(), false);
    }

    String routerName(RouterId id) {
        return view.get(EdgeRouters.TYPE, id).map(EdgeRouter::name).orElse(id.value());
    }

    private void note(String kind, HealthBody.Section section) {
        section.problems()
                .forEach(problem ->
                        problems.add(new Problem(kind, problem.name(), problem.text(), new Names(List.of(), 0))));
    }

    private static Map<String, String> byName(HealthBody.Section section) {
        Map<String, String> byName = new HashMap<>();
        section.problems().forEach(problem -> byName.put(problem.name(), problem.text()));
        return byName;
    }

    private static @Nullable Double latency(LinkStatus link, Duration unmeasured) {
        return Stream.of(link.sourceLatency(), link.destLatency())
                .filter(latency -> !latency.equals(unmeasured))
                .max(Comparator.naturalOrder())
                .map(latency -> latency.toNanos() / 1e6)
                .orElse(null);
    }

    private static <T> List<T> sorted(Collection<T> all, Function<T, String> name) {
        return all.stream()
                .sorted(Comparator.comparing(name, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(name))
                .toList();
    }

    private static <T> Map<T, Integer> count(Stream<T> all) {
        return all.collect(Collectors.toMap(Function.identity(), _ -> 1, Integer::sum));
    }
}
