package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.history.use.NetworkDestinations;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.bodies.ProposalBody;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.HostTarget;
import io.zitipekko.bodies.destination.PortRange;
import io.zitipekko.bodies.destination.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.RoaringBitmap;

/**
 * Turns the use of a subnet, wildcard or port range into a network file. Each destination gets a service under the address that people have
 * typed. Whoever had the whole service may then ask for it, and for each new one. One instance for each proposal.
 */
final class SubnetProposal {
    /** More would not be read by anybody, and are usually the trace of a scan. */
    static final int MAX_SERVICES = 500;

    /** The keys that a new service does not take from the wide one. */
    private static final List<String> OWN_KEYS = List.of("to", "except", "allow", "name", "roleAttributes");

    private record Needed(NarrowTargets.Narrow narrow, List<Subject> users) {
        Destination first() {
            return narrow.used().getFirst().destination();
        }
    }

    private final Sections sections;
    private final ModelView view;
    private final Service wide;
    private final ObjectNode shortForm;
    private final List<String> notes = new ArrayList<>();

    /** @throws ApiError if the service cannot be narrowed */
    SubnetProposal(Sections sections, Reading reading, Service wide) {
        this.sections = sections;
        this.view = reading.view();
        this.wide = wide;
        if (!ServiceTargets.isChosenByClients(view, wide)) {
            throw ApiErrors.couldNotValidate(
                    "service",
                    "has a single target: a proposal needs a subnet, a wildcard or a port range",
                    wide.name());
        }
        this.shortForm = new Exposures(sections, new EntityForms(sections, reading), view)
                .exported(wide.name())
                .orElseThrow(() -> ApiErrors.couldNotValidate(
                        "service",
                        "was made or changed by other commands than 'expose', so no proposal can replace it",
                        wide.name()));
        if (ZoneLookups.isOne(target())) {
            throw ApiErrors.couldNotValidate(
                    "service", "keeps only the lookups of a zone, so it has nothing to narrow", wide.name());
        }
    }

    /** @throws ApiError if the history cannot be read, because the file would then take all access away */
    ProposalBody of(DestinationHistory recorded) {
        List<String> problems = recorded.destinations().problems();
        if (!problems.isEmpty()) {
            throw ApiError.of("SERVICE_UNAVAILABLE", 503, "A proposal needs the history of all controllers")
                    .because("UNHANDLED", problems.getFirst());
        }
        Ways ways = new Ways(new AccessMatrix(view, new AccessMatrix.Numbers(view, view)));
        UserRoles roles = new UserRoles(
                view,
                view.find(ServicePolicies.TYPE, ServicePolicies.BY_NAME, wide.name() + Exposure.DIAL)
                        .orElseThrow());
        Map<String, Subject> users =
                Subject.all(view).filter(roles::selects).collect(Collectors.toMap(Subject::id, subject -> subject));
        ObjectNode file = Json.object();
        ObjectNode exposed = file.putObject(NetworkFile.EXPOSE);
        ObjectNode rest = exposed.putObject(wide.name()).setAll(shortForm.deepCopy());
        List<String> requesters =
                Stream.concat(list("allow"), list("requesters")).distinct().toList();
        rest.remove("allow");
        rest.set("requesters", Shapes.texts(requesters));

        List<NetworkDestinations.Used> reachable = recorded.destinations().used().stream()
                .filter(used -> !ways.typed(wide, used.destination()).isEmpty())
                .toList();
        List<Needed> needed = narrowTargets().of(reachable).stream()
                .map(narrow -> new Needed(
                        narrow,
                        narrow.used().stream()
                                .flatMap(used -> needing(used, users, ways))
                                .distinct()
                                .toList()))
                .filter(each -> !each.users().isEmpty())
                .limit(MAX_SERVICES + 1)
                .toList();
        if (needed.size() > MAX_SERVICES) {
            notes.add("Only the " + MAX_SERVICES
                    + " busiest destinations have a service. The plan lists the others as refused.");
            needed = needed.subList(0, MAX_SERVICES);
        }
        ProposedNames proposed = proposedNames();
        List<String> names = proposed.of(needed.stream()
                .map(each ->
                        new ProposedNames.Wanted(each.first(), each.narrow().purpose()))
                .toList());

        List<ProposalBody.Service> services = new ArrayList<>();
        for (Needed each : needed) {
            String name = names.get(services.size());
            String target = each.narrow().target().toString();
            List<String> allow = roles.of(each.users()).stream()
                    .map(role -> sections.get(Sections.IDENTITIES).written(view, role))
                    .sorted()
                    .toList();
            ObjectNode narrow = exposed.putObject(name).put("to", target);
            narrow.set(
                    "name",
                    Shapes.texts(ways.typed(wide, each.first()).stream()
                            .map(Destination::host)
                            .toList()));
            narrow.set("allow", Shapes.texts(allow));
            narrow.setAll(rest.deepCopy().remove(OWN_KEYS));
            services.add(new ProposalBody.Service(name, target, each.narrow().connections(), allow));
            each.narrow().changing().ifPresent(machine -> noteRange(name, machine));
        }
        ChangingPorts.of(reachable).values().forEach(this::noteScattered);
        noteRestricted(services);
        lookups()
                .filter(_ -> list("allow").findAny().isPresent())
                .ifPresent(lookups -> services.add(keep(lookups, proposed.ofLookups(), exposed, rest)));
        return new ProposalBody(recorded.period(), recorded.gaps(users.values().stream()), notes, services, file);
    }

    /** Lookups leave no names in the history, so all who had them keep them. */
    private ProposalBody.Service keep(ZoneLookups lookups, String name, ObjectNode exposed, ObjectNode rest) {
        List<String> allow = list("allow").toList();
        ObjectNode service = exposed.putObject(name).put("to", lookups.target().toString());
        if (!lookups.except().isEmpty()) {
            service.set("except", Shapes.texts(lookups.except()));
        }
        service.set("allow", Shapes.texts(allow));
        service.setAll(rest.deepCopy().remove(OWN_KEYS));
        notes.add("'" + name
                + "' keeps the zone's aliases and its SRV records, by which Kerberos and LDAP find their servers."
                + " It opens only UDP port 1, which no common server uses.");
        return new ProposalBody.Service(name, lookups.target().toString(), 0, allow);
    }

    private Optional<ZoneLookups> lookups() {
        return ZoneLookups.of(target(), excepted());
    }

    private Target target() {
        return Target.parse(shortForm.path("to").asText());
    }

    private List<Target> excepted() {
        return list("except").map(Target::parsePattern).toList();
    }

    private ProposedNames proposedNames() {
        return new ProposedNames(
                wide.name(),
                view.all(Services.TYPE).stream()
                        .collect(Collectors.toMap(
                                Service::name,
                                service -> ServiceTargets.of(view, service, Optional.empty()).stream()
                                        .map(HostTarget::address)
                                        .filter(address -> !address.isEmpty())
                                        .toList())));
    }

    private NarrowTargets narrowTargets() {
        return new NarrowTargets(
                target(),
                excepted(),
                view.all(Services.TYPE).stream()
                        .flatMap(service -> ServiceTargets.of(view, service, Optional.empty()).stream())
                        .filter(host -> !host.address().isEmpty() && host.port() > 0)
                        .map(host -> new Target(
                                host.protocol().isEmpty() ? host.allowedProtocols() : List.of(host.protocol()),
                                host.address(),
                                List.of(new PortRange(host.port(), host.port()))))
                        .toList());
    }

    /** Its users who have no other service for it. */
    private Stream<Subject> needing(NetworkDestinations.Used used, Map<String, Subject> users, Ways ways) {
        List<RoaringBitmap> others = ways.typed(wide, used.destination()).stream()
                .map(address -> RoaringBitmap.andNot(
                        ways.services(address, used.destination()), RoaringBitmap.bitmapOf(ways.number(wide))))
                .toList();
        return used.users().keySet().stream()
                .flatMap(user -> Stream.ofNullable(users.get(user)))
                .filter(user ->
                        !others.stream().allMatch(other -> RoaringBitmap.intersects(other, ways.allowed(user.id()))));
    }

    private void noteRange(String name, ChangingPorts machine) {
        notes.add("'" + name + "' has a wide range, because the ports of " + machine.words() + " change"
                + (machine.later().isEmpty() ? "" : " (recorded: " + ChangingPorts.span(machine.later()) + ")")
                + ". Its users reach whatever else listens there. To narrow it, fix the ports on " + machine.host()
                + " and put them into 'to'.");
    }

    private void noteScattered(ChangingPorts machine) {
        if (!machine.scattered().isEmpty()) {
            notes.add(
                    machine.scattered().size() + " ports of " + machine.host() + " ("
                            + ChangingPorts.span(machine.scattered())
                            + ") were used only once or twice. If a server changes them, replace their services by one with its range.");
        }
    }

    private Stream<String> list(String key) {
        return shortForm.path(key).valueStream().map(JsonNode::asText);
    }

    /** Somebody may have reached such a target only because the wide service had left it open. */
    private void noteRestricted(List<ProposalBody.Service> services) {
        Map<String, Target> targets = new TreeMap<>();
        services.forEach(service -> targets.put(service.name(), Target.parse(service.destination())));
        new Overlaps(view)
                .within(wide, _ -> true)
                .forEach(overlap -> targets.forEach((name, target) -> {
                    if (target.atPortsOf(overlap.shared()).isPresent()
                            && overlap.shared().addresses().covers(target.addresses())) {
                        notes.add("'" + name + "' has the target of '"
                                + overlap.narrower().name()
                                + "'. Remove it from the file unless its users should keep that access.");
                    }
                }));
    }
}
