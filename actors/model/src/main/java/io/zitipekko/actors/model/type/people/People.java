package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PersonBuilder;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.PersonRoles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entity type of people. OpenZiti has none. A change of a person changes all their devices in the same commit. */
public final class People {
    private static final String LOGGED_OUT_AT = "loggedOutAt";

    /** For each of the three sources of groups. */
    public static final int MAX_GROUPS = 1_000;

    public static final int MAX_NAME_LENGTH = 200;

    /** Leaves room for a suffix. */
    private static final int MAX_WANTED_LENGTH = 128;

    private static final Pattern NOT_IN_NAMES = Pattern.compile("[^\\p{L}\\p{M}\\p{N} .@_+'-]");
    private static final Pattern NOT_AT_THE_ENDS = Pattern.compile("^[^\\p{L}\\p{N}]+| +$");

    private static final Pattern PREFIX = Pattern.compile("^[a-z0-9-]+:");

    /** A word with letters of two alphabets that look alike. */
    private static final Pattern MIXED_WORD = Pattern.compile("(?<!\\p{L})(?=\\p{L}*\\p{IsLatin})"
            + "\\p{L}*[\\p{IsCyrillic}\\p{IsGreek}\\p{IsArmenian}\\p{IsCherokee}\\u212A]\\p{L}*");

    /** Also in lower case, so that no two names differ only in case. */
    public static final Key<Person> BY_NAME = new Key<>(
            "name",
            person -> Stream.of(person.name(), lower(person.name())).distinct().toList());

    public static final Key<Person> BY_PROVIDER =
            new Key<>("providerId", person -> FieldRules.optional(person.providerId()));

    /** By the keys of the groups that count. */
    public static final Key<Person> BY_GROUP = new Key<>("groups", person -> List.copyOf(person.groups()));

    /** The members of a {@link Group}, by its key. */
    public static final Key<Person> BY_SCIM_GROUP = new Key<>("scimGroups", person -> List.copyOf(person.scimGroups()));

    public static final Key<Person> BY_SCIM_ID = new Key<>("scimId", person -> FieldRules.optional(person.scimId()));

    private static final Key<Person> BY_SUBJECT = atProvider("subject", Person::subject);
    private static final Key<Person> BY_USER_NAME =
            atProvider("userName", person -> person.userName() == null ? null : lower(person.userName()));

    public static final EntityType<Person> TYPE = EntityType.named("people", Person.class, PersonId::new)
            .unique(BY_SUBJECT)
            .unique(BY_USER_NAME)
            .unique(BY_NAME)
            .unique(BY_SCIM_ID)
            .key(BY_PROVIDER)
            .key(PersonNames.BY_SPELLING)
            .key(ChosenNames.KEY)
            .key(BY_GROUP)
            .key(BY_SCIM_GROUP)
            .rules(new PersonRules())
            .build();

    private People() {}

    /**
     * A local, active person without groups.
     *
     * @param wantedName any text. It is made safe to print and type, and gets a suffix if it is taken
     */
    public static Person create(Entities entities, PersonId id, String wantedName, Instant now) {
        return named(entities, id, plain(wantedName), null, now);
    }

    /** The same for a provider's person. The name has the provider's prefix. */
    public static Person create(
            Entities entities,
            PersonId id,
            SsoProvider provider,
            @Nullable String subject,
            String wantedName,
            Instant now) {
        String name = GroupPrefixes.prefixed(provider, plain(wantedName));
        return named(entities, id, name, PersonNames.origin(provider, subject), now)
                .withProviderId(provider.id().value())
                .withSubject(subject);
    }

    private static Person named(Entities entities, PersonId id, String wanted, @Nullable String origin, Instant now) {
        return PersonBuilder.builder()
                .id(id)
                .meta(Meta.created(now, Map.of()))
                .name(FieldRules.free(wanted, id, name -> PersonNames.isTaken(entities, name, origin)))
                .active(true)
                .build();
    }

    /** A mixed word loses the letters that could pass for Latin ones. */
    static String plain(String wanted) {
        return safe(MIXED_WORD
                .matcher(FieldRules.shortened(wanted, MAX_WANTED_LENGTH))
                .replaceAll(word -> word.group().replaceAll("\\P{ASCII}", "x")));
    }

    private static String safe(String name) {
        String safe = NOT_AT_THE_ENDS
                .matcher(NOT_IN_NAMES.matcher(name).replaceAll("-"))
                .replaceAll("");
        return safe.isEmpty() ? "person" : safe;
    }

    public static Optional<Person> byId(Entities entities, String text) {
        return EntityId.isPossible(text) ? entities.get(TYPE, new PersonId(text)) : Optional.empty();
    }

    public static Optional<Person> byName(Entities entities, String name) {
        return entities.find(TYPE, BY_NAME, lower(name));
    }

    /** The person whom a command's text means. See {@link PersonNames#find}. */
    public static Optional<Person> byIdOrName(Entities entities, String text) {
        return PersonNames.find(entities, text, Written.NOW);
    }

    public static Optional<Person> bySubject(Entities entities, String providerId, String subject) {
        return entities.find(TYPE, BY_SUBJECT, scoped(providerId, subject));
    }

    public static Optional<Person> byUserName(Entities entities, String providerId, String userName) {
        return entities.find(TYPE, BY_USER_NAME, scoped(providerId, lower(userName)));
    }

    /** The person, whose ID tokens from before now are of no use any more. {@link FreshLogins} extends that to their sessions at the provider. */
    public static Person loggedOut(Person person, Instant now) {
        Instant later = Collections.max(List.of(now, person.meta().updatedAt().plusMillis(1)));
        return FreshLogins.withoutApproval(
                person.withMeta(Tags.withTime(person.meta(), LOGGED_OUT_AT, now).touched(later)));
    }

    /** In whole seconds, as tokens have their times; {@link Instant#MIN} for never. */
    public static Instant loggedOutAt(Person person) {
        return Tags.time(person.meta(), LOGGED_OUT_AT).orElse(Instant.MIN);
    }

    /** A session in the portal lasts only as long as its person is unchanged. */
    public static Change endPortalSessions(Person person, Instant now) {
        Instant later = Collections.max(List.of(now, person.meta().updatedAt().plusMillis(1)));
        return new Change.Put<>(TYPE, person.withMeta(person.meta().touched(later)), person);
    }

    /** The changes that bring all devices in step with their person. */
    static List<Change> inStep(Person person, Entities entities) {
        return Devices.of(entities, person.id()).stream()
                .flatMap(device -> Devices.inStep(device, person, entities).stream())
                .toList();
    }

    private static Key<Person> atProvider(String field, Function<Person, @Nullable String> of) {
        return new Key<>(field, person -> {
            String value = of.apply(person);
            return person.providerId() == null || value == null
                    ? List.of()
                    : List.of(scoped(person.providerId(), value));
        });
    }

    /** Unambiguous, because the rules allow no space in a provider's id. */
    static String scoped(String providerId, String value) {
        return providerId + " " + value;
    }

    static void checkProvider(String providerId) {
        if (!EntityId.isPossible(providerId) || providerId.contains(" ")) {
            throw FieldRules.invalid("providerId", providerId, "expected an id without spaces");
        }
    }

    /** Unicode's rules would turn the Kelvin sign into a k. */
    static String lower(String text) {
        return text.replace('\u212A', '\uFFFD').toLowerCase(Locale.ROOT);
    }

    private static final class PersonRules implements EntityType.Rules<Person> {

        @Override
        public void check(Person person, @Nullable Person before, Entities entities) {
            if (before == null) {
                checkName(
                        person.providerId() == null
                                ? person.name()
                                : PREFIX.matcher(person.name()).replaceFirst(""));
            } else if (!before.name().equals(person.name())) {
                throw FieldRules.invalid("name", person.name(), "cannot be changed, it is '" + before.name() + "'");
            }
            if (person.providerId() != null) {
                checkProvider(person.providerId());
            } else if (person.subject() != null) {
                throw FieldRules.invalid("providerId", null, "a person with a subject needs a provider");
            }
            FieldRules.bounded("subject", person.subject());
            FieldRules.bounded("email", person.email());
            FieldRules.bounded("displayName", person.displayName());
            FieldRules.bounded("userName", person.userName());
            checkGroups("loginGroups", person, before, Person::loginGroups);
            checkGroups("scimGroups", person, before, Person::scimGroups);
            checkGroups("localGroups", person, before, Person::localGroups);
        }

        private static void checkName(String name) {
            if (name.length() > MAX_NAME_LENGTH || !safe(name).equals(name)) {
                throw FieldRules.invalid(
                        "name",
                        name,
                        "expected up to " + MAX_NAME_LENGTH
                                + " letters, digits, spaces and .@_+'-, starting with a letter or digit");
            }
            if (MIXED_WORD.matcher(name).find()) {
                throw FieldRules.invalid("name", name, "a word mixes alphabets that look alike: use one of them");
            }
        }

        private static void checkGroups(
                String field, Person person, @Nullable Person before, Function<Person, Set<String>> of) {
            Set<String> keys = of.apply(person);
            if (keys.size() > MAX_GROUPS) {
                throw FieldRules.invalid(field, keys.size(), "expected up to " + MAX_GROUPS + " groups");
            }
            keys.stream()
                    .filter(key -> before == null || !of.apply(before).contains(key))
                    .forEach(key -> Groups.checkKey(field, key));
        }

        @Override
        public Person completed(Person proposed, Entities entities) {
            Person person = LocalGroups.handedOver(
                    proposed, entities.get(TYPE, proposed.id()).orElse(null));
            return RevokedAccounts.inheritedBy(person, entities).stream()
                    .findFirst()
                    .map(account -> person.withRevokedAt(account.revokedAt()))
                    .orElse(person);
        }

        @Override
        public void checkCreation(Person person, Entities entities) {
            ReservedAttributes.checkUnused(entities);
        }

        @Override
        public void checkAllowed(Person person, @Nullable Person after, Entities entities) {
            if (after == null && person.isPrepared() && person.revokedAt() != null) {
                throw new ModelException(
                        ModelException.Kind.INVALID,
                        "person '" + person.name()
                                + "' is revoked and has never logged in, so only this entry keeps them out: run 'revoke --undo' first, if they may join",
                        "person",
                        person.name());
            }
            if (after != null && person.blocked() && !after.blocked()) {
                Devices.of(entities, person.id()).forEach(device -> Devices.checkResumable(device, entities));
            }
        }

        @Override
        public List<Change> onPut(Person person, @Nullable Person before, Entities entities) {
            List<Change> changes =
                    new ArrayList<>(before == null ? List.of() : PersonNames.onChange(person, before, entities));
            changes.addAll(inStep(person, entities));
            if (person.revokedAt() != null) {
                RevokedAccounts.inheritedBy(person, entities)
                        .forEach(account -> changes.add(new Change.Delete(RevokedAccounts.TYPE, account.id())));
            }
            return changes;
        }

        @Override
        public List<Change> afterProposal(List<Change> outcomes, Entities entities) {
            return Leavers.after(outcomes, entities);
        }

        @Override
        public List<Change> onDelete(Person person, Entities entities) {
            List<Change> changes = PersonRoles.removal(person.id(), entities);
            changes.addAll(PersonNames.onDelete(person, entities));
            changes.addAll(RevokedAccounts.onDelete(person, entities));
            Devices.of(entities, person.id())
                    .forEach(device -> changes.add(new Change.Delete(Identities.TYPE, device.id())));
            // These come last, because the deletion of a device may keep its app.
            TotpApps.of(entities, person.id()).forEach(app -> changes.add(new Change.Delete(Mfas.TYPE, app.id())));
            return changes;
        }
    }
}
