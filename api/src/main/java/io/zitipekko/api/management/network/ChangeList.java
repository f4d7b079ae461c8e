package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.api.http.Json;
import io.zitipekko.bodies.ExposedServiceBuilder;
import io.zitipekko.bodies.PlanBody;
import io.zitipekko.bodies.PlanBodyEffectsBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes of a plan as a file would show them: by name, with the fields that differ, and in short form where it fits. */
final class ChangeList {
    private static final int FIRST = 100;
    private static final List<String> ACTIONS = List.of("delete", "update", "create");

    private final Sections sections;
    private final EntityForms forms;
    private final Entities before;
    private final Exposures exposedBefore;
    private final Entities after;

    /** One side is null for a new or deleted entity. */
    private record Item(@Nullable Stored<?> was, @Nullable Stored<?> is) {
        Stored<?> either() {
            return Objects.requireNonNull(is == null ? was : is);
        }

        String action() {
            return actionOf(was, is);
        }
    }

    ChangeList(Sections sections, EntityForms forms, Entities before, Exposures exposedBefore, Entities after) {
        this.sections = sections;
        this.forms = forms;
        this.before = before;
        this.exposedBefore = exposedBefore;
        this.after = after;
    }

    private static String actionOf(@Nullable Object was, @Nullable Object is) {
        return was == null ? "create" : is == null ? "delete" : "update";
    }

    /** Deletions come first, so that a shortened list has them. */
    void addTo(PlanBodyEffectsBuilder report, List<Change> outcomes, boolean all) {
        Map<EntityType<?>, Set<EntityId>> touched = new HashMap<>();
        outcomes.forEach(change -> touched.computeIfAbsent(change.type(), _ -> new LinkedHashSet<>())
                .add(change.id()));
        Map<String, List<Item>> byAction = new HashMap<>();
        for (Section<?> section : sections.all()) {
            for (EntityId id : touched.getOrDefault(section.type(), Set.of())) {
                item(section, id)
                        .ifPresent(item -> byAction.computeIfAbsent(item.action(), _ -> new ArrayList<>())
                                .add(item));
            }
        }
        ToIntFunction<String> count =
                action -> byAction.getOrDefault(action, List.of()).size();
        report.counts(new PlanBody.Counts(
                count.applyAsInt("create"), count.applyAsInt("update"), count.applyAsInt("delete")));
        list(
                report,
                ACTIONS.stream()
                        .flatMap(action -> byAction.getOrDefault(action, List.of()).stream())
                        .toList(),
                all);
    }

    private <E extends Entity> Optional<Item> item(Section<E> section, EntityId id) {
        Stored<E> was = before.get(section.type(), id)
                .map(entity -> new Stored<>(section, entity))
                .orElse(null);
        Stored<E> is = after.get(section.type(), id)
                .map(entity -> new Stored<>(section, entity))
                .orElse(null);
        Entity either = is != null ? is.entity() : was != null ? was.entity() : null;
        // The identity and the policy of a router's tunneler come and go with it, and so does the policy of a grant.
        boolean implied = either == null
                || either instanceof ServicePolicy policy && ServicePolicies.isOfGrant(policy)
                || either instanceof EdgeRouterPolicy && either.meta().system()
                || (was == null || is == null)
                        && either instanceof Identity twin
                        && twin.type().equals(Identities.TYPE_ROUTER);
        return implied ? Optional.empty() : Optional.of(new Item(was, is));
    }

    private void list(PlanBodyEffectsBuilder report, List<Item> items, boolean all) {
        Exposures exposedAfter = items.isEmpty() ? exposedBefore : new Exposures(sections, forms, after);
        List<PlanBody.Change> changes = new ArrayList<>();
        Map<String, Boolean> inShortForm = new HashMap<>();
        int unlisted = 0;
        for (Item item : items) {
            String service = ExposedParts.serviceOf(item.either().entity());
            if (service != null && inShortForm.getOrDefault(service, false)) {
                continue;
            }
            int listed = changes.size();
            if (!all && listed >= FIRST) {
                unlisted++;
            } else if (service == null
                    || !inShortForm.computeIfAbsent(service, first -> addShortForm(changes, first, exposedAfter))) {
                add(
                        changes,
                        item.either().section().noun(),
                        item.either().name(),
                        item.was() == null ? null : item.was().written(forms, before),
                        item.is() == null ? null : item.is().written(forms, after));
            }
            if (changes.size() > listed) {
                addOwner(changes.get(listed).fields(), item);
            }
        }
        report.changes(changes).unlisted(unlisted);
    }

    private static void addOwner(Map<String, PlanBody.Difference> fields, Item item) {
        if (item.was() != null && item.is() != null) {
            String from = Ownership.file(item.was().entity());
            String to = Ownership.file(item.is().entity());
            if (!Objects.equals(from, to)) {
                fields.put("owner", new PlanBody.Difference(TextNode.valueOf(from), TextNode.valueOf(to)));
            }
        }
    }

    private boolean addShortForm(List<PlanBody.Change> changes, String service, Exposures exposedAfter) {
        Optional<ObjectNode> was = exposedBefore.shortForm(service);
        Optional<ObjectNode> is = exposedAfter.shortForm(service);
        boolean fits = (was.isPresent() || exposedBefore.partsOf(service).isEmpty())
                && (is.isPresent() || exposedAfter.partsOf(service).isEmpty());
        if (fits) {
            add(changes, "expose", service, was.orElse(null), is.orElse(null));
        }
        return fits;
    }

    private static void add(
            List<PlanBody.Change> changes,
            String kind,
            String name,
            @Nullable ObjectNode was,
            @Nullable ObjectNode is) {
        Map<String, PlanBody.Difference> fields = new LinkedHashMap<>();
        changes.add(new PlanBody.Change(actionOf(was, is), kind, name, fields));
        if (is != null) {
            compare(fields, "", was == null ? Json.object() : was, is);
        }
    }

    /** Goes into nested maps, so that one changed value of a config does not show all others. */
    private static void compare(Map<String, PlanBody.Difference> fields, String prefix, JsonNode was, JsonNode is) {
        Set<String> keys = new LinkedHashSet<>();
        Stream.of(is, was).forEach(side -> side.fieldNames().forEachRemaining(keys::add));
        for (String key : keys) {
            JsonNode from = was.path(key);
            JsonNode to = is.path(key);
            if (from.isObject() && to.isObject()) {
                compare(fields, prefix + key + ".", from, to);
            } else if (!EntityForms.same(from, to)) {
                fields.put(prefix + key, new PlanBody.Difference(shown(from), shown(to)));
            }
        }
    }

    private static @Nullable JsonNode shown(JsonNode value) {
        return value.isMissingNode() ? null : Configs.withoutSecrets(value);
    }

    /** How clients reach a service, and which of its hosts have yet to enroll. */
    static ExposedServiceBuilder reach(Exposure exposure, ModelView view) {
        ExposedServiceBuilder out = ExposedServiceBuilder.builder()
                .target(exposure.hasTarget() ? exposure.target().toString() : "")
                .addresses(exposure.addresses())
                .ports(exposure.ports().stream().map(Object::toString).toList());
        view.find(Services.TYPE, Services.BY_NAME, exposure.service()).ifPresent(service -> {
            out.unenrolledHosts(names(
                    view,
                    service,
                    PolicyType.BIND,
                    host -> host.type().equals(Identities.TYPE_DEFAULT)
                            && view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, host.id())
                                    .isEmpty()));
            out.application(Optional.of(ServiceTargets.needsApplication(view, service)));
            out.autoVerified(Optional.of(AutoVerification.isOn(view, service)));
            out.clients(names(view, service, PolicyType.DIAL, client -> client.disabledAt() == null));
            view.policies().policiesOf(service.id()).stream()
                    .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                    .filter(policy -> policy.type() == PolicyType.DIAL && !ServicePolicies.isOfGrant(policy))
                    .flatMap(policy -> Subject.newDevicesOf(view, policy))
                    // A person with a device can be checked further.
                    .max(Comparator.comparing(
                            person -> !Devices.ends(view, person.id()).isEmpty()))
                    .map(owner -> Selection.written(view, "#" + new Selection.OfPerson(owner).attribute()))
                    .ifPresent(person -> out.person(Optional.of(person)));
        });
        return out;
    }

    private static Optional<List<String>> names(
            ModelView view, Service service, PolicyType type, Predicate<Identity> wanted) {
        return Optional.of(view.policies().withoutGrants().identities(service.id(), type).stream()
                .flatMap(id -> view.get(Identities.TYPE, id).stream())
                .filter(identity -> wanted.test(identity) && ClientKind.permits(view, identity, service.id(), type))
                .limit(5)
                .map(Identity::name)
                .toList());
    }
}
