package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.AccessMatrix;
import io.zitipekko.actors.model.policy.Answers;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * What roles select before and after one commit. Its records share this, because a network file changes thousands of policies and
 * identities that have the same roles. Not thread-safe.
 */
final class Selections {
    /** About 25 MB. */
    private static final int MAX_IDS = 500_000;

    /** What an entry without any id weighs. */
    private static final int IDS_PER_ENTRY = 20;

    /** One side of a policy. */
    record Side(List<String> roles, Semantic semantic) {
        private Side byAttribute() {
            return new Side(roles.stream().filter(role -> role.startsWith("#")).toList(), semantic);
        }

        private Stream<String> ids() {
            return roles.stream().filter(role -> role.startsWith("@")).map(role -> role.substring(1));
        }
    }

    /** @param onlyThisSide then the change means nothing to those who are selected before and after */
    record Edit(EntityType<?> type, Side was, Side is, boolean onlyThisSide) {}

    /** @param owned those of the concerned ones that are a person's devices */
    private record Carriers(Set<String> then, Set<String> now, List<String> concerned, List<String> owned) {}

    private record Asker(String role, boolean approves) {}

    private final ModelView before;
    private final ModelView after;
    private final Answers<Edit, Carriers> carriers = new Answers<>(
            MAX_IDS, known -> IDS_PER_ENTRY + known.then().size() + known.now().size());
    private final Answers<Asker, RoaringBitmap> requestable = new Answers<>();
    private @Nullable AccessMatrix access;
    private @Nullable Map<Asker, List<RequestPolicy>> requestPolicies;

    Selections(ModelView before, ModelView after) {
        this.before = before;
        this.after = after;
    }

    @SuppressWarnings("ReferenceEquality") // Comparing two states would cost more than it saves.
    boolean isBetween(ModelView earlier, ModelView later) {
        return before == earlier && after == later;
    }

    /** The ids of the first so many entities that the edit concerns. */
    List<String> concerned(Edit edit, int most) {
        Carriers known = carriers(edit);
        return concerned(edit, known, known.concerned()).limit(most).toList();
    }

    /** The ids of the first so many people whose devices the edit concerns. */
    List<String> owners(Edit edit, int most) {
        Carriers known = carriers(edit);
        return concerned(edit, known, known.owned())
                .flatMap(id -> owner(id).stream())
                .distinct()
                .limit(most)
                .toList();
    }

    private static Stream<String> concerned(Edit edit, Carriers carriers, List<String> byAttribute) {
        Set<String> was = named(edit, edit.was());
        Set<String> is = named(edit, edit.is());
        Predicate<String> changed = id -> (was.contains(id) || carriers.then().contains(id))
                != (is.contains(id) || carriers.now().contains(id));
        return Stream.concat(Stream.concat(was.stream(), is.stream()), byAttribute.stream())
                .filter(id -> !edit.onlyThisSide() || changed.test(id))
                .distinct();
    }

    private static Set<String> named(Edit edit, Side side) {
        return edit.type() == People.TYPE ? Set.of() : side.ids().collect(Collectors.toSet());
    }

    private Carriers carriers(Edit edit) {
        Edit plain = new Edit(edit.type(), edit.was().byAttribute(), edit.is().byAttribute(), edit.onlyThisSide());
        return carriers.get(plain, () -> {
            Set<String> then = carrying(before, plain.type(), plain.was());
            Set<String> now = carrying(after, plain.type(), plain.is());
            List<String> concerned = Stream.concat(then.stream(), now.stream())
                    .filter(id -> !plain.onlyThisSide() || then.contains(id) != now.contains(id))
                    .distinct()
                    .toList();
            List<String> owned = concerned.stream()
                    .filter(id -> plain.type() == Identities.TYPE && owner(id).isPresent())
                    .toList();
            return new Carriers(then, now, concerned, owned);
        });
    }

    private Optional<String> owner(String identity) {
        IdentityId id = new IdentityId(identity);
        return after.get(Devices.TYPE, id)
                .or(() -> before.get(Devices.TYPE, id))
                .map(device -> device.personId().value());
    }

    private static Set<String> carrying(ModelView view, EntityType<?> type, Side side) {
        return side.roles().stream()
                .flatMap(role -> withRole(view, type, role))
                .filter(entity -> RoleExpression.selects(side.roles(), side.semantic(), attributes(entity)))
                .map(entity -> entity.id().value())
                .collect(Collectors.toSet());
    }

    private static Stream<? extends Entity> withRole(ModelView view, EntityType<?> type, String role) {
        if (role.equals(RoleExpression.ALL)) {
            return view.all(type).stream();
        }
        if (type == People.TYPE) {
            return Subject.people(view, role);
        }
        return type == Services.TYPE
                ? view.findAll(Services.TYPE, Services.BY_ROLE_ATTRIBUTE, role.substring(1)).stream()
                : view.findAll(Identities.TYPE, Identities.BY_ROLE_ATTRIBUTE, role.substring(1)).stream();
    }

    private static Set<String> attributes(Entity entity) {
        if (entity instanceof Person person) {
            return ReservedAttributes.of(person);
        }
        if (entity instanceof Service service) {
            return service.roleAttributes();
        }
        return entity instanceof Identity identity ? identity.roleAttributes() : Set.of();
    }

    /** The rights after the commit. */
    AccessMatrix access() {
        if (access == null) {
            access = new AccessMatrix(after, new AccessMatrix.Numbers(after, after));
        }
        return access;
    }

    /** The numbers of the services that the identity may ask for, or approve. */
    RoaringBitmap requestable(Identity identity, boolean approves) {
        RoaringBitmap all = new RoaringBitmap();
        Stream.concat(
                        Stream.of(RoleExpression.ALL, "@" + identity.id().value()),
                        identity.roleAttributes().stream().map(attribute -> "#" + attribute))
                .map(role -> new Asker(role, approves))
                .filter(requestPolicies()::containsKey)
                .forEach(asker -> all.or(requestable.get(asker, () -> services(asker))));
        return all;
    }

    private RoaringBitmap services(Asker asker) {
        RoaringBitmap all = new RoaringBitmap();
        requestPolicies().getOrDefault(asker, List.of()).stream()
                .flatMap(policy -> policy.serviceRoles().stream())
                .distinct()
                .forEach(role -> all.or(access().services(role)));
        return all;
    }

    private Map<Asker, List<RequestPolicy>> requestPolicies() {
        if (requestPolicies == null) {
            Map<Asker, List<RequestPolicy>> all = new HashMap<>();
            for (RequestPolicy policy : after.all(RequestPolicies.TYPE)) {
                Stream.concat(
                                policy.requesterRoles().stream().map(role -> new Asker(role, false)),
                                policy.approverRoles().stream().map(role -> new Asker(role, true)))
                        .forEach(asker -> all.computeIfAbsent(asker, _ -> new ArrayList<>(1))
                                .add(policy));
            }
            requestPolicies = all;
        }
        return requestPolicies;
    }
}
