package io.zitipekko.actors.model.type.people;

import static io.zitipekko.actors.model.type.people.ReservedAttributes.GROUP;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.NameRecord;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.PersonRoles;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.TypedText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Leads from what a provider calls a group to the key that rules have. A key stays with its group through renames, and
 * while the group is deleted. No other group gets it.
 */
public final class GroupNames {

    /** The key, and the name and the {@code externalId} spelled as keys. */
    static final Key<Group> BY_SPELLING = new Key<>("spellings", GroupNames::spellings);

    private static final Pattern SUFFIX = Pattern.compile("~\\d{1,9}$");
    private static final Pattern LDAP_NAME = Pattern.compile("\\p{Alpha}+=[^,]+, ?\\p{Alpha}+=.+");

    private GroupNames() {}

    /**
     * The key that an administrator's text means. The group need not exist yet.
     *
     * @throws ModelException with the candidates, if there are several
     */
    public static String find(Entities entities, String text, Written written) {
        return find(entities, text, written, role -> role);
    }

    /** @param shown writes a group's role as the message should name it */
    static String find(Entities entities, String text, Written written, UnaryOperator<String> shown) {
        Set<String> keys = candidates(entities, text, written);
        if (keys.size() > 1) {
            throw new ModelException(
                    ModelException.Kind.INVALID,
                    "'" + shown.apply(GROUP + PlainText.of(text)) + "' fits " + keys.size() + " groups: write "
                            + keys.stream()
                                    .map(key -> "'" + shown.apply(unique(entities, key)) + "' (" + facts(entities, key)
                                            + ")")
                                    .collect(Collectors.joining(" or ")),
                    "group",
                    text);
        }
        return keys.stream().findFirst().orElseGet(() -> spelled(entities, TypedText.normalized(text)));
    }

    /**
     * The key of a local group. Earlier releases stored a name with a colon as it was, so a rule may still have that.
     *
     * @return the text itself if it looks like a list or is empty, so that the writer refuses it
     */
    public static String ofLocal(Entities entities, String text) {
        if (!candidates(entities, text, Written.NOW).isEmpty()) {
            return find(entities, text, Written.NOW);
        }
        String key = spelled(entities, TypedText.normalized(text));
        boolean stays = Groups.isKey(text)
                ? PersonRoles.isNamed(entities, GROUP + text) && !PersonRoles.isNamed(entities, GROUP + key)
                : !LDAP_NAME.matcher(text).matches();
        return stays ? text : key;
    }

    /** Whether any group that the text can mean has members. */
    public static boolean hasMembers(Entities entities, String text) {
        return candidates(entities, text, Written.EARLIER).stream()
                .anyMatch(key -> entities.count(People.TYPE, People.BY_GROUP, key) > 0);
    }

    /** A text that means this group alone, also in a network file. The last resort is its role. */
    public static String unique(Entities entities, String key) {
        return Stream.concat(Stream.of(key), byKey(entities, key).map(GroupNames::nameKey).stream())
                .filter(text -> {
                    Set<String> meant = candidates(entities, text, Written.EARLIER);
                    return Set.of(key)
                            .equals(meant.isEmpty() ? Set.of(spelled(entities, TypedText.normalized(text))) : meant);
                })
                .map(text -> GROUP + text)
                .findFirst()
                .orElse("#" + GROUP + key);
    }

    private static Set<String> candidates(Entities entities, String text, Written written) {
        Set<String> present = new LinkedHashSet<>();
        Set<String> former = new LinkedHashSet<>();
        List<String> spellings = TypedText.spellings(text).stream()
                .flatMap(typed -> Stream.of(typed, spelled(entities, typed)))
                .distinct()
                .toList();
        for (String spelling : spellings) {
            List<Group> groups = entities.findAll(Groups.TYPE, BY_SPELLING, spelling);
            groups.forEach(group -> present.add(group.key()));
            // People whom SCIM has not linked yet still have a group's id from their last login.
            if (entities.count(People.TYPE, People.BY_GROUP, spelling) > 0
                    && groups.stream().noneMatch(group -> spelling.equals(idKey(group)))) {
                present.add(spelling);
            }
            formerHolders(entities, spelling).forEach(former::add);
        }
        if (written == Written.EARLIER || present.isEmpty()) {
            present.addAll(former);
        }
        return present;
    }

    /** A text as a key, whether or not its group exists. A colon ends a prefix only if a provider has or had that. */
    private static String spelled(Entities entities, String text) {
        String start = GroupPrefixes.of(text);
        boolean prefixed =
                !start.isEmpty() && (GroupPrefixes.isUsed(entities, start) || GroupPrefixes.isRemoved(entities, start));
        String prefix = prefixed ? start : "";
        return spelled(
                entities,
                GroupPrefixes.provider(entities, prefix).orElse(null),
                prefix,
                prefixed ? text.substring(start.length() + 1) : text);
    }

    private static String spelled(Entities entities, SsoProvider provider, String text) {
        return spelled(entities, provider, provider.groupPrefix(), text);
    }

    /** @param text a key without its prefix, or else a name as the provider shows it */
    private static String spelled(Entities entities, @Nullable SsoProvider provider, String prefix, String text) {
        String start = prefix.isEmpty() ? "" : prefix + ":";
        String stem = SUFFIX.matcher(text).replaceFirst("");
        boolean isKey = Groups.isEscaped(stem) && (stem.equals(text) || isTaken(entities, start + stem));
        // Keycloak's mapper sends paths, and logins drop their first slash.
        boolean isPath = provider != null
                && provider.preset() == SsoProvider.Preset.KEYCLOAK
                && text.length() > 1
                && text.startsWith("/")
                && !isTaken(entities, Groups.key(prefix, text));
        String name = isPath ? text.substring(1) : text;
        return isKey ? start + name : Groups.key(prefix, name);
    }

    private static String facts(Entities entities, String key) {
        return byKey(entities, key)
                        .map(group -> "now named '" + PlainText.of(group.name()) + "', ")
                        .orElse(FormerNames.of(entities, GROUP + key).isPresent() ? "deleted, " : "")
                + "members: " + entities.count(People.TYPE, People.BY_GROUP, key);
    }

    /** Why a rule with this key no longer selects the group that it meant, and what to do. */
    public static Optional<String> lost(Entities entities, String key) {
        if (byKey(entities, key).isPresent()) {
            return Optional.empty();
        }
        Optional<String> other = byNameOrId(entities, key)
                .map(found -> "SCIM gives that group another key, so write '" + unique(entities, found) + "'");
        if (entities.count(People.TYPE, People.BY_GROUP, key) > 0) {
            return other;
        }
        if (GroupPrefixes.isRemoved(entities, GroupPrefixes.of(key))) {
            return Optional.of("its provider was removed");
        }
        return FormerNames.of(entities, GROUP + key)
                .map(former -> "it was deleted at the provider, or is not pushed yet"
                        + byNameOrId(entities, former.names().getFirst())
                                .or(() -> byNameOrId(entities, key))
                                .map(found ->
                                        ". For the new group of its name, write '" + unique(entities, found) + "'")
                                .orElse(""))
                .or(() -> other);
    }

    /** The key of a group that SCIM creates. */
    static String ofNew(Entities entities, SsoProvider provider, String name, @Nullable String externalId) {
        String nameKey = Groups.key(provider.groupPrefix(), name);
        String idKey = externalId == null ? null : Groups.key(provider.groupPrefix(), externalId);
        return deleted(entities, nameKey, idKey)
                // Entra's tokens have the ids of groups, so rules from before SCIM have them too.
                .or(() -> Optional.ofNullable(idKey)
                        .filter(id -> isNamed(entities, provider, List.of(id)) && !isTaken(entities, id)))
                .orElseGet(() -> free(entities, nameKey));
    }

    /** The key of a group in a login's token, which has its name or its id. */
    public static String atLogin(Entities entities, SsoProvider provider, String claimed) {
        String spelling = Groups.key(provider.groupPrefix(), claimed);
        return byNameOrId(entities, spelling)
                .or(() -> deleted(entities, spelling, spelling))
                .or(() -> deleted(entities, spelling, null))
                .orElseGet(() -> free(entities, spelling));
    }

    /** The key of a group in a provider's settings. They are older than any rename, so the name's first holder is meant. */
    public static String inSettings(Entities entities, SsoProvider provider, String text) {
        String spelling = spelled(entities, provider, text);
        return byKey(entities, GroupPrefixes.prefixed(provider, text))
                .or(() -> byKey(entities, spelling))
                .map(Group::key)
                .or(() -> formerHolders(entities, spelling).findFirst())
                .or(() -> byNameOrId(entities, spelling))
                .orElse(spelling);
    }

    /** The last name of a group that a provider's settings know by another one. Logins may show a group that SCIM has deleted. */
    public static Optional<String> renamed(Entities entities, SsoProvider provider, String text) {
        record Known(String name, String nameKey, @Nullable String idKey) {}
        String spelling = spelled(entities, provider, text);
        String key = inSettings(entities, provider, text);
        return byKey(entities, key)
                .map(group -> new Known(group.name(), nameKey(group), idKey(group)))
                .or(() -> FormerNames.of(entities, GROUP + key)
                        .map(former -> new Known(
                                former.names().getFirst(), former.names().getFirst(), former.origin())))
                .filter(group -> !spelling.equalsIgnoreCase(group.nameKey()) && !spelling.equals(group.idKey()))
                // A key with a suffix is the only way to name the second holder of a name.
                .filter(group ->
                        !GroupPrefixes.prefixed(provider, text).matches(Pattern.quote(group.nameKey()) + "[-~]\\d+"))
                .map(Known::name);
    }

    /** Gives a new group's key to the people whose last login has shown its id. */
    static List<Change> adopt(Entities entities, Group group) {
        String id = idKey(group);
        if (id == null || byKey(entities, id).isPresent() || PersonRoles.isNamed(entities, GROUP + id)) {
            return List.of();
        }
        return entities.findAll(People.TYPE, People.BY_GROUP, id).stream()
                .filter(person -> group.providerId().equals(person.providerId())
                        && person.loginGroups().contains(id))
                .<Change>map(person -> new Change.Put<>(
                        People.TYPE,
                        person.withLoginGroups(person.loginGroups().stream()
                                .map(key -> key.equals(id) ? group.key() : key)
                                .collect(Collectors.toSet())),
                        person))
                .toList();
    }

    /** Remembers what a group was called before a rename or its deletion, if a rule or a person's last login has its key. */
    static List<Change> remember(Entities entities, Group before) {
        boolean named = FormerNames.of(entities, GROUP + before.key()).isPresent()
                || Groups.provider(entities, before)
                        .filter(provider -> isNamed(entities, provider, spellings(before)))
                        .isPresent()
                || entities.findAll(People.TYPE, People.BY_GROUP, before.key()).stream()
                        .anyMatch(member -> member.loginGroups().contains(before.key()));
        return named
                ? FormerNames.remember(
                        entities,
                        GROUP + before.key(),
                        List.of(nameKey(before)),
                        idKey(before),
                        before.meta().updatedAt())
                : List.of();
    }

    /** A deleted group that comes back. Without an id on both sides, its last name is all that can tell. */
    private static Optional<String> deleted(Entities entities, String nameKey, @Nullable String idKey) {
        Stream<NameRecord> byId = idKey == null ? Stream.of() : FormerNames.byOrigin(entities, GROUP, idKey).stream();
        Stream<NameRecord> byName = FormerNames.byName(entities, GROUP, nameKey).stream()
                .filter(former ->
                        former.names().getFirst().equals(nameKey) && (idKey == null || former.origin() == null));
        return Stream.concat(byId, byName)
                .map(FormerNames::holder)
                .filter(key -> byKey(entities, key).isEmpty())
                .findFirst();
    }

    private static Stream<String> formerHolders(Entities entities, String spelling) {
        return Stream.of(
                        FormerNames.of(entities, GROUP + spelling).stream().toList(),
                        FormerNames.byName(entities, GROUP, spelling),
                        FormerNames.byOrigin(entities, GROUP, spelling))
                .flatMap(List::stream)
                .map(FormerNames::holder);
    }

    /** No name has a tilde, so the suffix takes no other group's key. */
    private static String free(Entities entities, String nameKey) {
        String key = nameKey;
        for (int number = 2; isTaken(entities, key); number++) {
            key = nameKey + "~" + number;
        }
        return key;
    }

    private static boolean isTaken(Entities entities, String key) {
        return byKey(entities, key).isPresent()
                || formerHolders(entities, key).findAny().isPresent();
    }

    private static boolean isNamed(Entities entities, SsoProvider provider, List<String> spellings) {
        return spellings.stream().anyMatch(key -> PersonRoles.isNamed(entities, GROUP + key))
                || SsoProviders.namedGroups(provider)
                        .anyMatch(text -> spellings.contains(spelled(entities, provider, text))
                                || spellings.contains(GroupPrefixes.prefixed(provider, text)));
    }

    private static Optional<String> byNameOrId(Entities entities, String spelling) {
        List<Group> groups = entities.findAll(Groups.TYPE, BY_SPELLING, spelling);
        // The id comes first, because whoever may create a group can name it like another one's id.
        return Stream.concat(
                        groups.stream().filter(group -> spelling.equals(idKey(group))),
                        groups.stream().filter(group -> spelling.equals(nameKey(group))))
                .map(Group::key)
                .findFirst();
    }

    private static Optional<Group> byKey(Entities entities, String key) {
        return entities.find(Groups.TYPE, Groups.BY_KEY, key);
    }

    private static List<String> spellings(Group group) {
        return Stream.of(group.key(), nameKey(group), idKey(group))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private static String nameKey(Group group) {
        return Groups.key(GroupPrefixes.of(group.key()), group.name());
    }

    private static @Nullable String idKey(Group group) {
        return group.externalId() == null ? null : Groups.key(GroupPrefixes.of(group.key()), group.externalId());
    }

    /** What the provider calls a group now, spelled as a key. A group whose name another one has taken gets a suffix. */
    static String present(Entities entities, String key) {
        return byKey(entities, key).map(GroupNames::nameKey).orElseGet(() -> {
            String name = FormerNames.of(entities, GROUP + key)
                    .map(former -> former.names().getFirst())
                    .orElseGet(() -> SUFFIX.matcher(key).replaceFirst(""));
            boolean taken = entities.findAll(Groups.TYPE, BY_SPELLING, name).stream()
                    .anyMatch(other -> nameKey(other).equals(name));
            return taken ? name + "~former" : name;
        });
    }
}
