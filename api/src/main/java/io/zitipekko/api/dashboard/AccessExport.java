package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlap;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.bodies.LocalRights;
import io.zitipekko.bodies.json.DateText;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who may reach what, with a row for each person or machine and each service. A page ends with a whole person, so the next needs no state. */
record AccessExport(Snapshot network, Instant now) {
    private static final int ROWS = 5000;

    /** Of one person or machine. Services with the same target give a row for each pair. */
    private static final int MAX_OWN_ROWS = 100_000;

    /** @param next the {@code after} of the next page; empty at the end */
    public record Page(List<Row> rows, String next) {}

    /**
     * @param devices those that may; empty if each device of the person may
     * @param until empty unless only grants allow it
     * @param through another service that reaches this one's target, if the service itself is not allowed
     * @param localRights what the person is by a local group alone; empty for nothing
     */
    public record Row(
            String who,
            String kind,
            String devices,
            String service,
            String addresses,
            String targets,
            String except,
            String allowedBy,
            String until,
            boolean postureChecks,
            String through,
            String localRights) {}

    Page after(String after) {
        // People with the same groups have the same services.
        Map<Set<ServiceId>, Map<ServiceId, List<Overlap>>> overlaps = new HashMap<>();
        NavigableMap<String, Subject> subjects = new TreeMap<>();
        Subject.all(network.view)
                .filter(subject -> !subject.blocked())
                .forEach(
                        subject -> subjects.put(subject.name().toLowerCase(Locale.ROOT) + " " + subject.id(), subject));
        List<Row> rows = new ArrayList<>();
        for (Map.Entry<String, Subject> next : subjects.tailMap(after, false).entrySet()) {
            add(next.getValue(), overlaps, rows);
            if (rows.size() >= ROWS) {
                return new Page(rows, next.getKey());
            }
        }
        return new Page(rows, "");
    }

    private void add(Subject subject, Map<Set<ServiceId>, Map<ServiceId, List<Overlap>>> overlaps, List<Row> rows) {
        Map<ServiceId, List<Identity>> devices = new HashMap<>();
        Map<ServiceId, Set<ServicePolicyId>> policies = new HashMap<>();
        for (Identity device : Stream.concat(
                        subject.newDevice(network.view).stream(), subject.usable(network.view, now).stream())
                .toList()) {
            ModelView having = Draft.having(network.view, device);
            PolicyIndex index = having.policies();
            for (ServiceId service : index.services(device.id(), PolicyType.DIAL)) {
                if (!ClientKind.permits(having, device, service, PolicyType.DIAL)) {
                    continue;
                }
                devices.computeIfAbsent(service, _ -> new ArrayList<>(1)).add(device);
                policies.computeIfAbsent(service, _ -> new HashSet<>())
                        .addAll(index.grants(device.id(), service, PolicyType.DIAL));
            }
        }
        Map<ServiceId, List<Overlap>> byWider = overlaps.computeIfAbsent(devices.keySet(), _ -> new HashMap<>());
        List<Row> own = new ArrayList<>();
        devices.forEach((id, allowed) -> {
            if (own.size() > MAX_OWN_ROWS) {
                throw ApiErrors.couldNotValidate(
                        "after",
                        "'" + PlainText.of(subject.name()) + "' would have more than " + MAX_OWN_ROWS
                                + " rows, because many services have the same target: remove those that are not needed",
                        null);
            }
            Set<ServicePolicyId> by = policies.getOrDefault(id, Set.of());
            network.view
                    .get(Services.TYPE, id)
                    .ifPresent(service -> own.add(row(
                            subject,
                            allowed,
                            by,
                            service,
                            network.addresses(service).targets(),
                            "")));
            byWider.computeIfAbsent(
                            id,
                            _ -> network.view
                                    .get(Services.TYPE, id)
                                    .map(service ->
                                            network.overlaps.within(service, other -> !devices.containsKey(other.id())))
                                    .orElse(List.of()))
                    .forEach(overlap -> own.add(row(
                            subject,
                            allowed,
                            by,
                            overlap.narrower(),
                            List.of(overlap.target()),
                            overlap.wider().name())));
        });
        own.sort(Comparator.comparing(Row::service).thenComparing(Row::through));
        rows.addAll(own);
    }

    private Row row(
            Subject subject,
            List<Identity> devices,
            Set<ServicePolicyId> by,
            Service service,
            List<String> targets,
            String through) {
        ModelView view = network.view;
        List<Grant> grants =
                by.stream().flatMap(id -> Grants.ofPolicy(view, id).stream()).toList();
        boolean all = subject.person() == null
                || devices.stream().anyMatch(device -> device.id().equals(Subject.IMAGINED));
        return new Row(
                subject.name(),
                subject.person() == null ? "identity" : "person",
                all
                        ? ""
                        : devices.stream()
                                .map(device -> DeviceNames.of(view, device))
                                .collect(Collectors.joining(", ")),
                service.name(),
                through.isEmpty() ? String.join(", ", network.addresses(service).dialed()) : "",
                String.join(", ", targets),
                through.isEmpty() ? String.join(", ", ServiceTargets.excepted(view, service)) : "",
                by.stream()
                        .map(id -> Grants.ofPolicy(view, id)
                                .map(grant -> "grant by " + grant.grantedBy() + " (" + grant.reason() + ")")
                                .orElseGet(() -> "policy "
                                        + view.get(ServicePolicies.TYPE, id)
                                                .map(ServicePolicy::name)
                                                .orElse("")))
                        .sorted()
                        .collect(Collectors.joining(", ")),
                grants.size() < by.size()
                        ? ""
                        : grants.stream()
                                .map(Grant::expiresAt)
                                .max(Comparator.naturalOrder())
                                .map(DateText::of)
                                .orElse(""),
                by.stream()
                        .noneMatch(
                                id -> view.policies().selectedPostureChecks(id).isEmpty()),
                through,
                Optional.ofNullable(subject.person())
                        .flatMap(person -> LocalGroups.rights(view, person))
                        .map(LocalRights::text)
                        .orElse(""));
    }
}
