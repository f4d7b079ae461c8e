package io.zitipekko.node.controller;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.actors.model.view.ModelState;
import io.zitipekko.actors.model.writer.ExaminedProposal;
import io.zitipekko.actors.model.writer.ModelWriter;
import io.zitipekko.node.controller.CarryRule.Models;
import io.zitipekko.node.controller.CarryRule.Outcome;
import io.zitipekko.node.controller.StoreComparison.Difference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Ends in a backup's model what has ended in the newer data, by {@link CarryRules}. Each change passes the writer's rules, and one that
 * they refuse needs a confirmation. It proposes nothing itself. Not thread-safe.
 */
final class CarryOver {
    /** A change may be refused until one of a later type has been made. */
    private static final int PASSES = 2;

    private final ModelView backup;
    private final List<Proposal> proposals = new ArrayList<>();
    private final Set<Difference> carried = new LinkedHashSet<>();
    private ModelState current;

    /** @param change empty if it needs a confirmation */
    private record Step(Difference difference, Optional<Change> change) {}

    CarryOver(ModelView backup) {
        this.backup = backup;
        this.current = (ModelState) backup;
    }

    /** Returns the differences that may still give access which the newer data does not. */
    List<Difference> from(ModelView newer) {
        List<CarryRule<?>> rules = rules();
        for (int pass = 0; pass < PASSES; pass++) {
            for (CarryRule<?> rule : rules) {
                ids(rule.type(), newer).forEach(id -> step(rule, id, newer).ifPresent(this::take));
            }
        }
        endPasswordThatWasOff(newer);
        return rules.stream()
                .flatMap(rule -> ids(rule.type(), newer).flatMap(id -> step(rule, id, newer).stream()))
                .map(Step::difference)
                .toList();
    }

    /** The backup may lack the provider whose admin group has turned the default administrator's password off. */
    private void endPasswordThatWasOff(ModelView newer) {
        newer.all(Identities.TYPE).stream()
                .filter(admin -> DefaultPassword.isOff(newer, admin))
                .flatMap(admin -> current.get(Identities.TYPE, admin.id()).stream())
                .filter(admin -> !DefaultPassword.isOff(current, admin))
                .flatMap(admin -> current.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, admin.id()).stream())
                .filter(own -> own.credential() instanceof Authenticator.Password)
                .toList()
                .forEach(password -> take(new Step(
                        StoreComparison.difference("deleted", Authenticators.TYPE, password, current, List.of()),
                        Optional.of(new Change.Delete(Authenticators.TYPE, password.id())))));
    }

    /** A type that nobody has thought of gets the rule that always asks. */
    private static List<CarryRule<?>> rules() {
        List<CarryRule<?>> rules = new ArrayList<>(CarryRules.ALL);
        EntityTypes.all().stream()
                .filter(type ->
                        !StoreComparison.SKIPPED_TYPES.containsKey(type) && !CarryRules.HARMLESS_TYPES.contains(type))
                .filter(type -> CarryRules.ALL.stream().noneMatch(rule -> rule.type() == type))
                .forEach(type -> rules.add(CarryRule.of(type)));
        return rules;
    }

    /** The new ones come last, because one may have the name of a deleted one. */
    private Stream<EntityId> ids(EntityType<?> type, ModelView newer) {
        return Stream.concat(current.all(type).stream(), newer.all(type).stream())
                .map(Entity::id)
                .distinct();
    }

    private <E extends Entity> Optional<Step> step(CarryRule<E> rule, EntityId id, ModelView newer) {
        EntityType<E> type = rule.type();
        Models models = new Models(backup, newer, current);
        E restored = current.get(type, id).orElse(null);
        E later = newer.get(type, id).orElse(null);
        if (restored != null && later != null) {
            return restored.equals(later) ? Optional.empty() : ofChanged(rule, restored, later, models);
        }
        if (restored != null) {
            // What the writer has added on the way is no deletion.
            return backup.get(type, id).isEmpty()
                    ? Optional.empty()
                    : step(
                            rule.deleted().of(restored, models),
                            new Change.Delete(type, id),
                            () -> StoreComparison.difference("deleted", type, restored, backup, List.of()));
        }
        return later == null
                ? Optional.empty()
                : step(
                        rule.created().of(later, models),
                        new Change.Put<>(type, later, null),
                        () -> StoreComparison.difference("created", type, later, newer, List.of()));
    }

    private static Optional<Step> step(Outcome outcome, Change change, Supplier<Difference> difference) {
        return switch (outcome) {
            case CARRY_OVER -> Optional.of(new Step(difference.get(), Optional.of(change)));
            case CONFIRM -> Optional.of(new Step(difference.get(), Optional.empty()));
            case HARMLESS -> Optional.empty();
        };
    }

    private static <E extends Entity> Optional<Step> ofChanged(CarryRule<E> rule, E restored, E later, Models models) {
        E merged = rule.merged(restored, later, models);
        List<String> fields = StoreComparison.changed(restored, merged);
        Optional<Change> change =
                fields.isEmpty() ? Optional.empty() : Optional.of(new Change.Put<>(rule.type(), merged, restored));
        if (fields.isEmpty()) {
            fields = StoreComparison.changed(restored, later).stream()
                    .filter(field -> !rule.covers(field))
                    .toList();
        }
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step(
                        StoreComparison.difference("changed", rule.type(), restored, models.current(), fields),
                        change));
    }

    private void take(Step step) {
        Change change = step.change().orElse(null);
        if (change == null) {
            return;
        }
        try {
            add(List.of(change));
        } catch (ModelException _) {
            // The last look finds it again.
            return;
        }
        if (!StoreComparison.SKIPPED_TYPES.containsKey(change.type())) {
            carried.add(step.difference());
        }
    }

    /** Revokes an identity or a person. Returns false if nobody has this name. */
    boolean revoke(String who, Instant now) {
        Optional<Identity> identity = current.find(Identities.TYPE, Identities.BY_NAME, who)
                .filter(_ -> !who.startsWith(ReservedAttributes.PERSON));
        if (identity.isPresent()) {
            add(Devices.disable(identity.get(), now, null, current));
            return true;
        }
        Optional<Person> person = People.byName(current, who.replaceFirst("^" + ReservedAttributes.PERSON, ""));
        person.ifPresent(known ->
                add(List.of(new Change.Put<>(People.TYPE, People.loggedOut(known.withRevokedAt(now), now), known))));
        return person.isPresent();
    }

    private void add(List<Change> changes) {
        Proposal proposal = new Proposal(changes, Restores.AUTHOR);
        ModelWriter.Decision decision =
                ModelWriter.decide(current.entities(), ExaminedProposal.examine(proposal, current.entities()));
        current = current.decided(decision.outcomes(), decision.entities());
        proposals.add(proposal);
    }

    List<Proposal> proposals() {
        return List.copyOf(proposals);
    }

    List<Difference> carried() {
        return List.copyOf(carried);
    }

    /** The state that the proposals lead to. */
    ModelView view() {
        return current;
    }
}
