package io.zitipekko.actors.model.type.people;

import static io.zitipekko.actors.model.type.people.ReservedAttributes.PERSON;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.NameRecord;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.PersonRoles;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.text.TypedText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the person whom a text means: by id, name, address, or the short name before the {@code @}. Never guesses. */
public final class PersonNames {

    static final int MAX_LISTED = 5;

    static final Key<Person> BY_SPELLING = new Key<>(
            "spellings",
            person -> Stream.concat(
                            spellings(People.lower(person.name())),
                            names(person).stream().flatMap(PersonNames::withShortName))
                    .distinct()
                    .toList());

    private PersonNames() {}

    /** The first names in order, and the number of the others; empty for nobody. */
    public static Optional<String> listed(Stream<Person> people, int max) {
        List<String> names =
                people.map(person -> "'" + person.name() + "'").sorted().toList();
        return Optional.of(String.join(", ", names.subList(0, Math.min(max, names.size())))
                        + (names.size() > max ? " and " + (names.size() - max) + " more" : ""))
                .filter(_ -> !names.isEmpty());
    }

    /** @throws ModelException with the candidates, if the text may mean somebody else too */
    public static Optional<Person> find(Entities entities, String text, Written written) {
        // Ids come first, so that nobody can choose a name that hides another person.
        Optional<Person> byId = People.byId(entities, text);
        if (byId.isPresent()) {
            return byId;
        }
        List<Person> found = candidates(entities, text, written);
        Optional<String> doubt = doubt(entities, text, found, written);
        if (doubt.isPresent()) {
            throw new ModelException(
                    ModelException.Kind.INVALID,
                    "'" + PlainText.of(text) + "' " + doubt.get() + ": write " + choices(entities, found),
                    "person",
                    text);
        }
        return found.stream().findFirst();
    }

    private static String choices(Entities entities, List<Person> people) {
        return people.stream()
                        .limit(MAX_LISTED)
                        .map(person ->
                                PERSON + unique(entities, person) + " (" + PlainText.of(facts(entities, person)) + ")")
                        .collect(Collectors.joining(" or "))
                + (people.size() > MAX_LISTED ? ", or see 'list people'" : "");
    }

    /** What to write for those who have only chosen this text as their user name; empty if nobody has. */
    public static Optional<String> choosers(Entities entities, String text) {
        return Optional.of(fitting(entities, ChosenNames.KEY, text.replaceFirst("^#?" + PERSON, "")))
                .filter(people -> !people.isEmpty())
                .map(people -> choices(entities, people));
    }

    /** The id of the one deleted person who had this name or address. */
    public static Optional<String> deleted(Entities entities, String text) {
        List<String> ids = FormerNames.byName(entities, PERSON, People.lower(text)).stream()
                .map(FormerNames::holder)
                .toList();
        return ids.size() == 1 && People.byId(entities, ids.getFirst()).isEmpty()
                ? Optional.of(ids.getFirst())
                : Optional.empty();
    }

    /** The ids of the deleted people who had this person's account, or else their name, and so may have been the same. */
    public static Stream<String> formerIds(Entities entities, Person person) {
        String origin = origin(entities, person);
        String name = People.lower(person.name());
        return (origin != null
                        ? FormerNames.byOrigin(entities, PERSON, origin).stream()
                        : FormerNames.byName(entities, PERSON, name).stream()
                                .filter(former -> former.names().contains(name)))
                .map(FormerNames::holder)
                .filter(id -> People.byId(entities, id).isEmpty());
    }

    /** @throws ModelException if an administrator gives this person a name that somebody else had */
    public static void checkNotFormer(Entities entities, Person person) {
        String name = People.lower(person.name());
        if (FormerNames.byName(entities, PERSON, name).stream()
                .anyMatch(former -> former.names().contains(name)
                        && !FormerNames.holder(former).equals(person.id().value()))) {
            throw new ModelException(
                    ModelException.Kind.INVALID, Reason.Code.FORMER_NAME.with(person.name()), "force", false);
        }
    }

    public static boolean fitsAnybody(Entities entities, String text) {
        return !candidates(entities, text, Written.NOW).isEmpty();
    }

    /** A text that means this person alone, also in a network file. */
    public static String unique(Entities entities, Person person) {
        Stream<String> qualified = SsoProviders.of(entities, person).stream()
                .filter(_ -> !person.name().contains(":"))
                .map(provider -> provider.name() + ":" + person.name());
        return Stream.of(Stream.of(person.name()), Stream.ofNullable(person.email()), qualified)
                .flatMap(each -> each)
                .filter(text -> {
                    List<Person> found = candidates(entities, text, Written.NOW);
                    return found.equals(List.of(person))
                            && doubt(entities, text, found, Written.EARLIER).isEmpty()
                            && People.byId(entities, text).isEmpty();
                })
                .findFirst()
                .orElse(person.id().value());
    }

    static List<Person> candidates(Entities entities, String text, Written written) {
        // The administrator chose a local person's name, so no login may break a file that has it.
        Optional<Person> local = People.byName(entities, text).filter(person -> person.providerId() == null);
        if (written == Written.EARLIER && local.isPresent() && !text.contains("@")) {
            return List.of(local.get());
        }
        List<Person> named = fitting(entities, BY_SPELLING, text);
        // A chosen user name selects nobody, and does not break a file that has the short form of an address.
        return named.stream()
                        .allMatch(person ->
                                written == Written.EARLIER && person.name().contains("@"))
                ? named
                : everybody(entities, text);
    }

    /** Also those who have only chosen the text as their user name. */
    static List<Person> everybody(Entities entities, String text) {
        return Stream.of(BY_SPELLING, ChosenNames.KEY)
                .flatMap(key -> fitting(entities, key, text).stream())
                .distinct()
                .toList();
    }

    private static List<Person> fitting(Entities entities, Key<Person> key, String text) {
        return TypedText.spellings(People.lower(text)).stream()
                .flatMap(spelling -> fittingExactly(entities, key, spelling).stream())
                .distinct()
                .toList();
    }

    private static List<Person> fittingExactly(Entities entities, Key<Person> key, String lower) {
        String[] parts = lower.split(":", 2);
        Optional<SsoProvider> provider =
                parts.length == 2 ? entities.find(SsoProviders.TYPE, SsoProviders.BY_NAME, parts[0]) : Optional.empty();
        return provider.map(named -> entities.findBoth(
                        People.TYPE,
                        key,
                        parts[1],
                        People.BY_PROVIDER,
                        named.id().value()))
                .orElseGet(() -> entities.findAll(People.TYPE, key, lower));
    }

    private static Optional<String> doubt(Entities entities, String text, List<Person> found, Written written) {
        if (found.size() != 1) {
            return found.isEmpty() ? Optional.empty() : Optional.of("fits " + found.size() + " people");
        }
        Person person = found.getFirst();
        boolean exact = People.lower(person.name()).equals(People.lower(text));
        if (written == Written.EARLIER
                && !(exact && person.providerId() == null)
                && formerHolders(entities, People.lower(text), person)
                        .anyMatch(former ->
                                !FormerNames.holder(former).equals(person.id().value())
                                        && !hasOrigin(former, origin(entities, person)))) {
            return Optional.of("once meant somebody else");
        }
        return exact || text.contains(":") ? Optional.empty() : rival(entities, text, person);
    }

    /** The first provider's people are remembered without the provider's name, which a text may put before them. */
    private static Stream<NameRecord> formerHolders(Entities entities, String text, Person person) {
        String[] parts = text.split(":", 2);
        boolean ofFirst =
                parts.length == 2 && (!person.name().contains(":") || GroupPrefixes.wasFirst(entities, parts[0]));
        return Stream.concat(
                FormerNames.byName(entities, PERSON, text).stream(),
                ofFirst
                        ? FormerNames.byName(entities, PERSON, parts[1]).stream()
                                .filter(former -> !former.names().getFirst().contains(":"))
                        : Stream.of());
    }

    /** A later provider can claim any address, also that of a colleague who has not logged in yet. */
    static Optional<String> rival(Entities entities, String text, Person person) {
        int at = text.lastIndexOf('@');
        return SsoProviders.of(entities, person)
                .filter(own -> !own.groupPrefix().isEmpty())
                .flatMap(own -> entities.all(SsoProviders.TYPE).stream()
                        .filter(other -> !other.id().equals(own.id()))
                        .filter(other -> at < 0
                                || (other.domains().isEmpty() && own.domains().isEmpty())
                                || other.domains().contains(People.lower(text.substring(at + 1))))
                        .findFirst())
                .map(other -> "may also mean somebody at the provider '" + other.name() + "'");
    }

    private static String facts(Entities entities, Person person) {
        // SCIM tells of a new address before a login does.
        boolean moved = person.userName() != null && !person.userName().equalsIgnoreCase(person.email());
        return Stream.of(
                        person.displayName(),
                        ChosenNames.of(person).map(name -> "user name " + name).orElse(null),
                        moved ? "now " + person.userName() : person.email(),
                        moved && person.email() != null ? "last login as " + person.email() : null,
                        SsoProviders.of(entities, person)
                                .map(provider -> "at " + provider.name())
                                .orElse("invited"),
                        "since " + person.meta().createdAt().toString().substring(0, "yyyy-mm-dd".length()),
                        person.revokedAt() != null ? "revoked" : person.active() ? null : "deactivated")
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
    }

    /** Whether a new person with this origin must do without a name, because it means or once meant somebody else. */
    static boolean isTaken(Entities entities, String name, @Nullable String origin) {
        String lower = People.lower(name);
        return entities.findAll(People.TYPE, BY_SPELLING, lower).stream()
                        .anyMatch(other ->
                                names(other).contains(lower) && !other.name().contains(":"))
                || People.byName(entities, name).isPresent()
                || FormerNames.byName(entities, PERSON, lower).stream()
                        .anyMatch(former -> former.names().contains(lower) && !hasOrigin(former, origin));
    }

    /** Remembers an address that the person has lost, if a network file or a web app may have it. */
    static List<Change> onChange(Person person, Person before, Entities entities) {
        List<String> present = names(person);
        List<String> lost =
                names(before).stream().filter(name -> !present.contains(name)).toList();
        return lost.isEmpty()
                        || !(PersonRoles.isNamed(entities, PERSON + person.id())
                                || BrowserDevices.of(entities, person.id()).isPresent())
                ? List.of()
                : remember(entities, person, lost);
    }

    /** A user whom SCIM only created and deleted leaves nothing, so that a provider cannot fill the store. */
    static List<Change> onDelete(Person person, Entities entities) {
        return person.email() != null
                        || Accounts.serves(entities, person)
                        || !Devices.of(entities, person.id()).isEmpty()
                        || PersonRoles.isNamed(entities, PERSON + person.id())
                ? remember(entities, person, names(person))
                : List.of();
    }

    /** A later provider's addresses keep its prefix, so that it cannot use up the names of the first one's people. */
    private static List<Change> remember(Entities entities, Person person, List<String> names) {
        String prefix = person.name().substring(0, person.name().indexOf(':') + 1);
        return FormerNames.remember(
                entities,
                PERSON + person.id(),
                names.stream()
                        .map(name -> name.startsWith(prefix) ? name : prefix + name)
                        .toList(),
                origin(entities, person),
                person.meta().updatedAt());
    }

    /** In lower case. */
    private static List<String> names(Person person) {
        return Stream.of(person.name(), person.email(), person.userName())
                .filter(Objects::nonNull)
                .map(People::lower)
                .distinct()
                .toList();
    }

    /** The texts that find a name or an address: with and without its prefix, and with and without its domain. */
    static Stream<String> spellings(String name) {
        return Stream.of(name, name.substring(name.indexOf(':') + 1)).flatMap(PersonNames::withShortName);
    }

    private static Stream<String> withShortName(String name) {
        return Stream.of(name, name.replaceFirst("(?s)(?<=.)@.*", ""));
    }

    static boolean hasOrigin(NameRecord former, @Nullable String origin) {
        return origin != null && origin.equals(former.origin());
    }

    static @Nullable String origin(Entities entities, Person person) {
        return SsoProviders.of(entities, person)
                .map(provider -> origin(provider, person.subject()))
                .orElse(null);
    }

    /** By the issuer, because a provider that is removed and added again has another id. */
    static @Nullable String origin(SsoProvider provider, @Nullable String subject) {
        return subject == null ? null : provider.issuer() + " " + subject;
    }
}
