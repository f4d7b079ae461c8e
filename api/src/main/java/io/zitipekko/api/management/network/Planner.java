package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.status.LostCircuit;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.Overlaps;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.policy.SshAccess;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.bodies.ExposedServiceBuilder;
import io.zitipekko.bodies.PlanBody;
import io.zitipekko.bodies.PlanBodyEffectsBuilder;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns a network file into the changes of one proposal. The REST resources read each entity and the model's rules check it,
 * as for any other write. Goes on after a mistake, so that all are reported at once. Changes nothing. One instance for each plan.
 */
final class Planner {
    private static final Pattern SYSTEM_POLICY = Pattern.compile("edge-router-.+-system");

    private final Sections sections;
    private final EntityForms forms;
    private final Reading reading;
    private final PlanRequest request;
    private final TimeLimit time = new TimeLimit();
    private final Findings findings;
    private final NetworkFile file;
    private final Draft draft;
    private final References references;
    private final Deletions deletions;
    private final Exposures exposures;
    private final List<RecentUse.Loss> losses = new ArrayList<>();
    private Optional<RecordedUseCheck> recorded = Optional.empty();

    /**
     * @param report for the caller
     * @param valid whether the file has no mistake and no failing test
     * @param losses the parts of the report that still lack their use
     * @param recorded empty for a plan without changes
     */
    record Plan(
            List<Change> changes,
            PlanBody report,
            boolean valid,
            List<RecentUse.Loss> losses,
            Optional<RecordedUseCheck> recorded) {
        Plan with(UnaryOperator<PlanBodyEffectsBuilder> change) {
            Optional<PlanBody.Effects> effects = report.effects()
                    .map(known ->
                            change.apply(PlanBodyEffectsBuilder.builder(known)).build());
            return new Plan(
                    changes, new PlanBody(report.problems(), report.warnings(), effects), valid, losses, recorded);
        }
    }

    Planner(Sections sections, Reading reading, PlanRequest request) {
        this.sections = sections;
        this.forms = new EntityForms(sections, reading);
        this.reading = reading;
        this.request = request;
        this.findings = new Findings(request.createOnly());
        this.file = new NetworkFile(request.file(), request.merge(), sections, findings);
        this.draft = new Draft(reading.view());
        this.references = new References(sections, draft::entities, findings, file::isBroken);
        this.deletions = new Deletions(draft, references, findings, time);
        this.exposures = new Exposures(sections, forms, reading.view());
    }

    Plan plan() {
        checkSize((long) file.exposed().size() * Exposure.PARTS
                + sections.all().stream()
                        .mapToInt(section -> file.entries(section.key()).size())
                        .sum());
        request.versions().forEach(exposures::requireVersion);
        List<Exposure> exposed = new ArrayList<>();
        file.exposed()
                .forEach((service, given) -> expose(asStored(service), given).ifPresent(exposed::add));
        request.unexpose().forEach(service -> unexpose(asStored(service)));
        Kept kept = new Kept(file, sections, reading.view());
        if ((request.prune() || request.adopt()) && file.name() == null) {
            findings.problem(
                    Place.FILE,
                    (request.prune() ? "--prune" : "--adopt")
                            + " needs to know what this file has created: give it a line such as 'name: office'");
        } else if (request.prune()) {
            kept.prunable(request.adopt()).forEach(deletions::add);
        }
        putAll();
        deletions.carryOut(sections.all());
        if (request.adopt() && findings.count() == 0) {
            kept.adoptable().forEach(this::adopt);
        }
        checkSize(draft.outcomes().size());
        checkCaller();
        FileTests tests = new FileTests(file.tests(), references, findings);

        Optional<PlanBody.Effects> effects = Optional.empty();
        if (findings.count() == 0 && !request.createOnly()) {
            WebHeaders.store(exposed, request.webHeaders(), draft, reading.now(), findings);
        }
        if (findings.count() == 0) {
            WebExposure.check(exposed, reading.view(), draft, sections.settings.webDomain(), findings);
        }
        if (findings.count() == 0
                && exposed.stream().anyMatch(exposure -> exposure.ssh().isPresent())) {
            SshExposure.check(exposed, reading.view(), new SshAccess(draft.view(), reading.now()), findings);
        }

        if (findings.count() == 0) {
            new Warnings(sections, draft.entities(), reading.fabric(), findings).check(file, exposed);
            exposed.forEach(exposure -> MovedAddress.check(exposure, reading.view(), findings));
            exposed.forEach(this::warnOfLostTarget);
            warnOfApps(exposed);
            effects = Optional.of(
                    effects(tests, exposed).kept(kept.listed(request)).build());
        }
        PlanBody report = new PlanBody(findings.problems(), findings.warnings(), effects);
        return new Plan(draft.changes(), report, findings.count() == 0, losses, recorded);
    }

    /** A key that is left out of a file by mistake would otherwise take a service down without a word. */
    private void warnOfLostTarget(Exposure exposure) {
        Predicate<Entities> needsApplication = state -> state.find(Services.TYPE, Services.BY_NAME, exposure.service())
                .map(service -> ServiceTargets.needsApplication(state, service))
                .orElse(true);
        if (!needsApplication.test(reading.view()) && needsApplication.test(draft.entities())) {
            findings.warning(
                    Exposure.place(exposure.service()).key("to"),
                    Reason.predicate("is not set, so tunnelers stop hosting '" + exposure.service()
                            + "': an application must host it with the SDK"));
        }
    }

    private void warnOfApps(List<Exposure> exposed) {
        ModelView view = draft.view();
        List<Service> services = exposed.stream()
                .flatMap(exposure -> view.find(Services.TYPE, Services.BY_NAME, exposure.service()).stream())
                .toList();
        services.forEach(service -> warnOfUnproven(view, service));
    }

    /** No policy changes, so the list of who loses access lacks these devices. */
    private void warnOfUnproven(ModelView view, Service service) {
        boolean tookAnybody = reading.view()
                .get(Services.TYPE, service.id())
                .filter(before -> !VerifiedServices.requires(reading.view(), before))
                .isPresent();
        if (!tookAnybody || !VerifiedServices.requires(view, service)) {
            return;
        }
        UnprovenDevices devices = new UnprovenDevices(view);
        List<String> refused = view.policies().identities(service.id(), PolicyType.DIAL).stream()
                .flatMap(id -> devices.of(id, service).stream())
                .map(identity -> DeviceNames.of(view, identity))
                .sorted()
                .toList();
        if (!refused.isEmpty()) {
            findings.warning(
                    Place.FILE,
                    "'" + service.name() + "' will refuse " + refused.getFirst()
                            + (refused.size() == 1 ? "" : " and " + (refused.size() - 1) + " more")
                            + ", although a policy allows them, unless they use our client or SDK: only those can make verified connections");
        }
    }

    private static void checkSize(long entities) {
        if (entities > Draft.MAX_CHANGES) {
            throw ApiErrors.couldNotValidate(
                    "file",
                    "it concerns " + entities + " entities (expected: up to " + Draft.MAX_CHANGES + "): split it",
                    null);
        }
    }

    /** The parts of an exposed service carry its name in the spelling that created it. */
    private String asStored(String service) {
        return reading.view()
                .find(Services.TYPE, Services.BY_NAME, service)
                .map(Service::name)
                .orElse(service);
    }

    private Optional<Exposure> expose(String service, JsonNode given) {
        time.check();
        JsonNode wanted = given;
        if (request.merge()
                && given instanceof ObjectNode some
                && !exposures.partsOf(service).isEmpty()) {
            Optional<ObjectNode> stored = exposures.toMerge(service);
            if (stored.isEmpty()) {
                findings.problem(Exposure.place(service), Reason.Code.CHANGED_BY_OTHERS.with(service));
                return Optional.empty();
            }
            wanted = stored.get().setAll(request.add() ? Exposure.withEntriesOf(stored.get(), some) : some);
        }
        Optional<Exposure> exposure = Exposure.read(service, wanted, findings);
        if (exposure.isEmpty()) {
            file.markBroken(Sections.SERVICES, service);
            return exposure;
        }
        exposure.get().parts().forEach(file::add);
        if (!request.createOnly()) {
            exposures.partsOf(service).stream()
                    .filter(part -> !isDeclared(part))
                    .forEach(deletions::add);
        }
        return exposure;
    }

    private void unexpose(String service) {
        List<Stored<?>> parts = exposures.partsOf(service);
        if (parts.isEmpty()) {
            findings.problem(
                    Place.FILE,
                    sections.get(Sections.SERVICES)
                                    .find(reading.view(), service)
                                    .isPresent()
                            ? "service '" + service + "' was not made by expose: delete it with 'edge delete service'"
                            : "no service is named '" + service + "'");
        }
        for (Stored<?> part : parts) {
            warnIfOfOtherFile(part.entity(), Place.FILE, "service '" + service + "'");
            deletions.add(part);
        }
    }

    /** Tags what the file takes over and does not delete. The entity is written as it is then. */
    private <E extends Entity> void adopt(Stored<E> before) {
        time.check();
        Section<E> section = before.section();
        draft.entities().get(section.type(), before.entity().id()).ifPresent(stored -> {
            Entry entry = new Entry(
                    section.key(),
                    section.name().apply(stored),
                    forms.written(section, stored, draft.entities()),
                    Place.FILE,
                    false,
                    null,
                    Map.of());
            forms.body(entry, stored, null, references).ifPresent(body -> {
                body.withObjectProperty("tags").put(Ownership.FILE, file.name());
                draft.add(new Change.Put<>(
                        section.type(), section.resource().entity(body, stored, reading.now()), stored));
            });
        });
    }

    private boolean isDeclared(Stored<?> stored) {
        return file.declares(stored.section().key(), stored.name());
    }

    private void putAll() {
        // Auth policies may name new signers, which may name these policies. So new signers first come without theirs.
        Section<?> signers = sections.get(Sections.SIGNERS);
        for (Entry signer : file.entries(signers.key())) {
            if (signers.find(reading.view(), signer.name()).isEmpty()) {
                put(
                        signers,
                        signer.with(
                                signer.fields().deepCopy().remove(List.of("enrollAuthPolicy", "enrollAuthPolicyId"))));
            }
        }
        for (Section<?> section : sections.all()) {
            file.entries(section.key()).forEach(entry -> put(section, entry));
        }
    }

    private <E extends Entity> void put(Section<E> section, Entry entry) {
        time.check();
        String exposed = entry.exposed();
        // The router policies of a short form repeat the names of its other parts.
        boolean repeats = exposed != null
                && entry.name().endsWith(Exposure.ROUTERS)
                && file.isBroken(NetworkFile.EXPOSE, exposed);
        if (repeats || file.isBroken(section.key(), entry.name())) {
            return;
        }
        int before = findings.count() + references.failures();
        try {
            E stored = section.find(draft.entities(), entry.name()).orElse(null);
            wanted(section, entry, stored).ifPresent(wanted -> change(section, wanted, stored));
        } catch (ModelException e) {
            findings.problem(e.field().map(entry::placeOf).orElse(entry.place()), String.valueOf(e.getMessage()));
        } catch (ApiError e) {
            report(entry, e);
        }
        if (findings.count() + references.failures() > before) {
            file.markBroken(section.key(), entry.name());
            if (exposed != null) {
                file.markBroken(NetworkFile.EXPOSE, exposed);
            }
        }
    }

    private void report(Entry entry, ApiError error) {
        switch (error.reason().orElse(null)) {
            case ApiError.FieldCause field ->
                findings.problem(
                        entry.placeOf(field.field()),
                        field.inFile() + (field.value().isEmpty() ? "" : ": '" + field.value() + "'"));
            case ApiError.NestedCause nested -> findings.problem(entry.place(), nested.message());
            case ApiError.DetailedCause _ -> findings.problem(entry.place(), error.getMessage());
            case null -> findings.problem(entry.place(), error.getMessage());
        }
    }

    /** The entry with the values that it keeps; empty if the entity is left alone. */
    private <E extends Entity> Optional<Entry> wanted(Section<E> section, Entry entry, @Nullable E stored) {
        if (stored == null) {
            return isMadeByController(entry) ? Optional.empty() : Optional.of(entry);
        }
        if (stored.meta().system() && entry.listed() && !(stored instanceof AuthPolicy)) {
            return Optional.empty();
        }
        String obstacle = obstacle(entry, stored);
        if (obstacle != null) {
            findings.problem(entry.place(), section.noun() + " '" + entry.name() + "' " + obstacle);
            return Optional.empty();
        }
        if (request.createOnly()
                && reading.view().get(section.type(), stored.id()).isPresent()) {
            // Each network has these identities by itself, so an import can only bring their attributes.
            return stored instanceof Identity identity
                            && (identity.defaultAdmin() || identity.type().equals(Identities.TYPE_ROUTER))
                    ? Optional.of(entry.with(forms.written(section, stored, draft.entities())
                            .set("roleAttributes", entry.fields().withArrayProperty("roleAttributes"))))
                    : Optional.empty();
        }
        if (entry.listed() && section.shape().properties().values().stream().anyMatch(member -> member.is("x-kept"))) {
            forms.written(section, stored, draft.entities()).properties().stream()
                    .filter(field -> section.shape().member(field.getKey()).is("x-kept"))
                    .filter(field -> !entry.fields().has(field.getKey())
                            || Json.array().equals(entry.fields().get(field.getKey())))
                    .forEach(field -> entry.fields().set(field.getKey(), field.getValue()));
        }
        return Optional.of(entry);
    }

    private @Nullable String obstacle(Entry entry, Entity stored) {
        if (!Section.isOfEdge(stored)) {
            return "exists in the fabric only: choose another name";
        }
        if (Section.isDevice(stored, draft.entities())) {
            return "is a person's device: remove it from the file";
        }
        if (references.isLeaving(stored.id())) {
            return "would be deleted: remove it from the file";
        }
        String exposed = entry.exposed();
        boolean own = exposed == null
                || exposed.equals(ExposedParts.serviceOf(stored))
                || ExposedParts.serviceOf(stored) == null
                        && file.name() != null
                        && Objects.equals(file.name(), Ownership.file(stored));
        return own ? null : "exists, and was not made by expose for this service: delete it, or choose another name";
    }

    /** OpenZiti's export also lists what a controller creates by itself. */
    private boolean isMadeByController(Entry entry) {
        ObjectNode fields = entry.fields();
        if (fields.path("isDefaultAdmin").asBoolean()) {
            reading.view().all(Identities.TYPE).stream()
                    .filter(Identity::defaultAdmin)
                    .forEach(admin -> {
                        references.aliasIdentity(entry.name(), admin.id());
                        findings.warning(
                                entry.place(),
                                "'" + entry.name() + "' stands for this network's default administrator '"
                                        + admin.name() + "'");
                    });
            return true;
        }
        if (entry.section().equals(Sections.IDENTITIES)
                && fields.path("typeId").asText().equals(Identities.TYPE_ROUTER)) {
            findings.problem(
                    entry.place(),
                    Reason.predicate("is the identity of a router, but no router of this name has a tunneler"));
            return true;
        }
        return entry.listed()
                && entry.section().equals(Sections.ROUTER_POLICIES)
                && SYSTEM_POLICY.matcher(entry.name()).matches()
                && fields.path("identityRoles").size() == 1
                && fields.path("identityRoles").equals(fields.path("edgeRouterRoles"));
    }

    private <E extends Entity> void change(Section<E> section, Entry entry, @Nullable E stored) {
        ObjectNode body = forms.body(entry, stored, creator(entry), references).orElse(null);
        if (body == null) {
            return;
        }
        if (stored != null) {
            checkFixed(section, entry, body, stored);
            if (forms.leavesAsIs(section, body, stored, draft.entities())) {
                return;
            }
            warnIfOfOtherFile(
                    stored,
                    entry.place(),
                    entry.exposed() == null
                            ? section.noun() + " '" + entry.name() + "'"
                            : "service '" + entry.exposed() + "'");
        }
        E entity = section.resource().entity(body, stored, reading.now());
        deletions.makeRoomFor(section.type(), entity);
        draft.add(new Change.Put<>(section.type(), entity, stored));
    }

    /** All parts of a service in short form belong to the file that has created the service. */
    private @Nullable String creator(Entry entry) {
        List<Stored<?>> parts = entry.exposed() == null ? List.of() : exposures.partsOf(entry.exposed());
        return request.createOnly()
                ? null
                : parts.isEmpty()
                        ? file.name()
                        : Ownership.file(parts.getFirst().entity());
    }

    private void checkFixed(Section<?> section, Entry entry, ObjectNode body, Entity stored) {
        section.shape().properties().forEach((key, member) -> {
            if (member.is("x-fixed")) {
                String wanted = body.path(Objects.requireNonNullElse(member.note("x-api"), key))
                        .asText();
                if (!isFixedValue(stored, wanted)) {
                    findings.problem(
                            entry.placeOf(key), "cannot be changed: give the " + section.noun() + " a new name");
                }
            }
        });
    }

    private static boolean isFixedValue(Entity stored, String wanted) {
        if (stored instanceof Config config) {
            return config.configTypeId().value().equals(wanted);
        }
        if (stored instanceof ConfigType type) {
            return type.target().equals(wanted);
        }
        return ((Ca) stored)
                .certPem()
                .replaceAll("\\s", "")
                .equals(Pem.withoutKeys(wanted).replaceAll("\\s", ""));
    }

    private void warnIfOfOtherFile(Entity stored, Place at, String what) {
        String owner = Ownership.file(stored);
        if (owner != null && !owner.equals(file.name()) && !request.adopt()) {
            findings.warning(at, Ownership.undoneBy(owner, what));
        }
    }

    private void checkCaller() {
        reading.caller().filter(Caller::admin).ifPresent(caller -> {
            if (draft.entities()
                    .get(Identities.TYPE, caller.identityId())
                    .filter(Identity::admin)
                    .isEmpty()) {
                findings.problem(
                        Place.FILE,
                        "you would no longer be an administrator: give your identity 'isAdmin: true', or let another administrator apply the file");
            }
        });
    }

    private PlanBodyEffectsBuilder effects(FileTests tests, List<Exposure> exposed) {
        PlanBodyEffectsBuilder report = PlanBodyEffectsBuilder.builder();
        ModelView before = reading.view();
        ModelView after = draft.view();
        new ChangeList(sections, forms, before, exposures, after).addTo(report, draft.outcomes(), request.all());
        AccessMatrix.Numbers numbers = new AccessMatrix.Numbers(before, after);
        AccessMatrix will = new AccessMatrix(after, numbers);
        Overlaps earlier = new Overlaps(before);
        Overlaps overlaps = new Overlaps(after);
        new TargetOverlaps(sections, after, overlaps)
                .warn(before, earlier, service -> file.declares(Sections.SERVICES, service), findings, time);
        report.tests(tests.run(will, overlaps, time));
        AccessChanges access = new AccessChanges(numbers, request.all());
        List<LostCircuit> lost = List.of();
        if (!draft.changes().isEmpty()) {
            access.compare(new AccessMatrix(before, numbers), will, time);
            lost = reading.fabric().circuitsLost(before, after, reading.now());
        }
        report.access(access.access(before, losses, new OpenTargets(before, earlier, overlaps, time)))
                .connections(access.connections(lost, before));
        report.recordedUse(Optional.empty());
        if (!draft.changes().isEmpty()) {
            recorded = Optional.of(new RecordedUseCheck(before, after));
        }
        // A command about one service says nothing about the others.
        boolean whole =
                file.name() != null || (exposed.isEmpty() && request.unexpose().isEmpty());
        report.grants(new PlannedGrants(before, after)
                .listed(service -> whole || file.declares(Sections.SERVICES, service), request.all(), losses));
        LiftedVerification lifted = new LiftedVerification(before, after);
        Set<String> services = exposed.stream().map(Exposure::service).collect(Collectors.toSet());
        report.lifted(lifted.byPolicies(services, request.all(), time))
                .liftedByGrants(lifted.byGrants(services, request.all(), time));
        if (exposed.size() == 1) {
            ExposedServiceBuilder reach = ChangeList.reach(exposed.getFirst(), after);
            WebExposure.report(exposed.getFirst(), sections.settings.publicName(), reach);
            SshExposure.report(exposed.getFirst(), new SshAccess(after, reading.now()), reach);
            WebHeaders.report(exposed.getFirst(), request.webHeaders(), report);
            report.exposed(Optional.of(reach.build()));
        }
        return report;
    }
}
