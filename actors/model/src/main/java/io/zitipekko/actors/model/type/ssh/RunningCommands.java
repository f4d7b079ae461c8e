package io.zitipekko.actors.model.type.ssh;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SshCommands;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entity type of the commands that run on SSH hosts. Only a host writes its own, with its certificate. A receipt waits for them.
 *
 * <p>A command may outlive its device, so a report has a tag for each client, with the id of its person. They are tags, because
 * controllers of every release keep those. A report that release 0.6.0 has stored has none.
 */
public final class RunningCommands {
    /** The owner of an identity that is no device. Like the next it is blank, and so no id. */
    private static final String NOBODY = "";

    private static final String UNKNOWN = " ";

    /** The tag of a report from a backup. It is blank too, and so no client. The host's next report replaces all tags. */
    private static final String RESTORED = "  ";

    public static final EntityType.Key<SshCommands> BY_PERSON = new EntityType.Key<>(
            "people",
            running -> running.identities().stream()
                    .map(client -> owner(running, client).orElse(UNKNOWN))
                    .filter(owner -> !owner.equals(NOBODY))
                    .distinct()
                    .toList());

    public static final EntityType.Key<SshCommands> BY_CLIENT =
            new EntityType.Key<>("identities", running -> List.copyOf(running.identities()));

    private static final EntityType.Key<SshCommands> BY_AGE =
            new EntityType.Key<>("restored", running -> isRestored(running) ? List.of(RESTORED) : List.of());

    private static final EntityType.Key<SshCommands> BY_HOST =
            new EntityType.Key<>("id", running -> List.of(running.id().value()));

    public static final EntityType<SshCommands> TYPE = EntityType.named(
                    "ssh-commands", SshCommands.class, IdentityId::new)
            .key(BY_CLIENT)
            .key(BY_PERSON)
            .key(BY_AGE)
            .reference(Reference.cascade(BY_HOST, () -> SshHosts.TYPE))
            .sized("identities", running -> running.identities().size())
            .build();

    private RunningCommands() {}

    /**
     * The change that stores a host's report; empty if it tells nothing new.
     *
     * @param clients also those of the host's other networks, which are dropped
     */
    public static Optional<Change> report(Entities entities, IdentityId host, Collection<String> clients, Instant now) {
        SshCommands before = entities.get(TYPE, host).orElse(null);
        Set<String> kept = new HashSet<>();
        Map<String, Object> owners = new HashMap<>();
        for (String client : clients) {
            if (exists(entities, client)) {
                kept.add(client);
                owners.put(
                        client,
                        Devices.owner(entities, new IdentityId(client))
                                .map(person -> person.id().value())
                                .orElse(NOBODY));
            } else if (before != null && before.identities().contains(client)) {
                kept.add(client);
                owner(before, client).ifPresent(owner -> owners.put(client, owner));
            }
        }
        return before != null
                        && before.identities().equals(kept)
                        && before.meta().tags().equals(owners)
                ? Optional.empty()
                : Optional.of(
                        new Change.Put<>(TYPE, new SshCommands(host, Entity.Meta.created(now, owners), kept), before));
    }

    /**
     * Receipts would no longer wait for a deleted host's commands. Revoking it first is the way to give up one that is gone.
     *
     * @throws ModelException if this is an enabled host that reports commands
     */
    public static void checkDeletable(Entities entities, Identity host) {
        if (!host.disabled(Instant.MAX)
                && entities.get(TYPE, host.id())
                        .filter(running -> !running.identities().isEmpty())
                        .isPresent()) {
            throw new ModelException(
                    ModelException.Kind.REFERENCED,
                    "SSH commands still run on '" + host.name()
                            + "', and no revocation could wait for them afterwards: end"
                            + " them, or revoke their people. If the machine is gone for good, revoke it, and then delete it",
                    "id",
                    host.id().value());
        }
    }

    /** The changes that give one person's commands to the person into whom they are merged. */
    public static List<Change> transfer(Entities entities, PersonId from, PersonId to, Instant now) {
        List<Change> changes = new ArrayList<>();
        for (SshCommands before : entities.findAll(TYPE, BY_PERSON, from)) {
            Map<String, Object> owners = new HashMap<>(before.meta().tags());
            owners.replaceAll((_, owner) -> owner.equals(from.value()) ? to.value() : owner);
            changes.add(new Change.Put<>(
                    TYPE,
                    new SshCommands(before.id(), before.meta().updated(now, owners), before.identities()),
                    before));
        }
        return changes;
    }

    /** The hosts with a command of a deleted identity whose person, if it had one, is not recorded. */
    public static Set<IdentityId> hostsWithUnknownOwners(Entities entities) {
        return entities.findAll(TYPE, BY_PERSON, UNKNOWN).stream()
                .filter(running -> running.identities().stream()
                        .anyMatch(client -> owner(running, client).isEmpty() && !exists(entities, client)))
                .map(SshCommands::id)
                .collect(Collectors.toSet());
    }

    /** The changes that mark each report as older than a restore. Commands may have begun since its backup. */
    public static Stream<Change> markRestored(Entities entities, Instant now) {
        return entities.all(TYPE).stream().filter(before -> !isRestored(before)).map(before -> {
            Map<String, Object> tags = new HashMap<>(before.meta().tags());
            tags.put(RESTORED, true);
            return new Change.Put<>(
                    TYPE, new SshCommands(before.id(), before.meta().updated(now, tags), before.identities()), before);
        });
    }

    /** The hosts that have not reported since a restore. Anybody's commands may run there. */
    public static Set<IdentityId> hostsWithRestoredReports(Entities entities) {
        return entities.findAll(TYPE, BY_AGE, RESTORED).stream()
                .map(SshCommands::id)
                .collect(Collectors.toSet());
    }

    private static boolean isRestored(SshCommands running) {
        return running.meta().tags().containsKey(RESTORED);
    }

    private static Optional<String> owner(SshCommands running, String client) {
        return running.meta().tags().get(client) instanceof String owner ? Optional.of(owner) : Optional.empty();
    }

    private static boolean exists(Entities entities, String client) {
        return EntityId.isPossible(client)
                && entities.get(Identities.TYPE, new IdentityId(client)).isPresent();
    }
}
