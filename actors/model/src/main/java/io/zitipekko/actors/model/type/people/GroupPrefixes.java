package io.zitipekko.actors.model.type.people;

import static io.zitipekko.actors.model.type.people.ReservedAttributes.GROUP;
import static io.zitipekko.actors.model.type.people.ReservedAttributes.PERSON;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.NameRecord;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.PersonRoles;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The prefixes that set the groups and people of providers apart. The first provider has the empty one. A removed provider's
 * prefix goes to another issuer only on request, because its rules would then select that issuer's groups.
 */
public final class GroupPrefixes {

    private static final String KIND = "prefix:";
    private static final int MAX_LISTED = 20;

    private GroupPrefixes() {}

    /**
     * The prefix of a new provider.
     *
     * @param replaces the name of the removed provider whose rules it is to inherit, if any
     * @param sameGroups whether it is to have the empty prefix, which the local groups have too; empty if nobody has chosen
     * @throws ModelException if it would inherit rules unasked
     */
    public static String ofNew(
            Entities entities, String name, String issuer, Optional<String> replaces, Optional<Boolean> sameGroups) {
        if (replaces.isPresent()) {
            return removed(entities, FormerNames.byName(entities, KIND, replaces.get()))
                    .orElseThrow(() -> FieldRules.invalid(
                            "replaces", replaces.get(), "expected the name of a provider that was removed"));
        }
        Optional<String> own = removed(entities, FormerNames.byOrigin(entities, KIND, issuer));
        if (own.isPresent() && sameGroups.isEmpty()) {
            return own.get();
        }
        // The built-in provider leaves the empty one to the company's, whose groups then take over the local ones.
        boolean isFree = !issuer.equals(Accounts.ISSUER)
                && !isUsed(entities, "")
                && heldBack(entities, "").isEmpty();
        if (sameGroups.orElse(false) && !isFree) {
            throw FieldRules.invalid(
                    "sameGroups",
                    true,
                    heldBack(entities, "")
                            .orElse("only one provider of a company has groups without a prefix: leave this out"));
        }
        if (isFree && sameGroups.orElseGet(() -> isFirst(entities, name))) {
            return "";
        }
        heldBack(entities, name).ifPresent(reason -> {
            throw FieldRules.invalid("name", name, reason + ", or else choose another name");
        });
        return name;
    }

    /** @throws ModelException if the network's own people have groups without a prefix, because the provider may be a partner's */
    private static boolean isFirst(Entities entities, String name) {
        if (!entities.all(SsoProviders.TYPE).stream().allMatch(SsoProvider::hasAccounts)) {
            return false;
        }
        // Without accounts, a rule for an empty group was written for the provider to come.
        boolean hasAccounts = Accounts.provider(entities).isPresent();
        List<String> uses = Stream.concat(
                        PersonRoles.groups(entities)
                                .filter(use -> of(use.key()).isEmpty())
                                .filter(use ->
                                        hasAccounts || entities.count(People.TYPE, People.BY_GROUP, use.key()) > 0)
                                .map(use -> use.rule() + " through " + GROUP + use.key()),
                        entities.all(People.TYPE).stream()
                                .filter(person -> Accounts.serves(entities, person))
                                .flatMap(person -> person.localGroups().stream())
                                .filter(key -> of(key).isEmpty() && !PersonRoles.isNamed(entities, GROUP + key))
                                .map(key -> "each later rule for " + GROUP + key))
                .distinct()
                .map(PlainText::of)
                .toList();
        if (!uses.isEmpty()) {
            throw new ModelException(
                    ModelException.Kind.INVALID,
                    Reason.Code.SHARED_GROUPS.with(listed(uses), name),
                    "sameGroups",
                    null);
        }
        return true;
    }

    static String listed(List<String> rules) {
        return String.join(", ", rules.subList(0, Math.min(rules.size(), MAX_LISTED)))
                + (rules.size() > MAX_LISTED ? " and " + (rules.size() - MAX_LISTED) + " more" : "");
    }

    /**
     * The text {@code group:acme:eng} in a network file would otherwise pass from the first provider's group to the new one's.
     *
     * @param name the prefix of a new provider
     * @throws ModelException if a rule has a group of an organization with that name
     */
    public static void checkNoOrganization(Entities entities, String name) {
        // The text already means a group of a removed provider with this prefix.
        if (name.isEmpty() || isRemoved(entities, name)) {
            return;
        }
        String start = Groups.key("", name + ":");
        PersonRoles.groups(entities)
                .filter(use -> use.key().startsWith(start))
                .findFirst()
                .ifPresent(use -> {
                    String rest = PlainText.of(use.key().substring(start.length()));
                    throw FieldRules.invalid(
                            "name",
                            name,
                            PlainText.of(use.rule()) + " has the first provider's group '" + name + ":" + rest
                                    + "', so choose another name. If the rule means a group of the new provider, first write '#"
                                    + GROUP + name + ":" + rest
                                    + "' there. Or add --force, and from then on write the first"
                                    + " provider's group as '" + GROUP + PlainText.of(use.key()) + "'");
                });
    }

    /** Why a removed provider's prefix is not given out, and how to get it. */
    public static Optional<String> heldBack(Entities entities, String prefix) {
        Optional<NameRecord> former = FormerNames.of(entities, KIND + prefix).filter(_ -> !isUsed(entities, prefix));
        return former.flatMap(provider -> {
            List<String> rules = PersonRoles.groups(entities)
                    .filter(use -> of(use.key()).equals(prefix))
                    .map(PersonRoles.Use::rule)
                    .distinct()
                    .toList();
            String name = provider.names().getFirst();
            return rules.isEmpty()
                    ? Optional.empty()
                    : Optional.of("groups of the removed provider '" + name + "' are still in " + listed(rules)
                            + ". If they are to mean the new provider's groups, add that with --replaces " + name);
        });
    }

    /** Lets the people of a provider that replaces another have the names of that one's people. */
    public static List<Change> freeNames(Entities entities, String prefix) {
        String start = FormerNames.of(entities, KIND + prefix).orElseThrow().origin() + " ";
        return records(entities, PERSON)
                .filter(record -> String.valueOf(record.origin()).startsWith(start))
                .<Change>map(record -> new Change.Delete(FormerNames.TYPE, record.id()))
                .toList();
    }

    /**
     * The ids of a removed provider's groups mean nothing at another issuer, so their names decide from now on. A group that
     * no rule names is forgotten, or its key would go to whichever group of the new issuer has its last name.
     */
    static List<Change> onCreate(SsoProvider provider, Entities entities) {
        return FormerNames.of(entities, KIND + provider.groupPrefix())
                .filter(former -> !provider.issuer().equals(former.origin()))
                .stream()
                .flatMap(_ -> records(entities, GROUP))
                .filter(record -> of(FormerNames.holder(record)).equals(provider.groupPrefix()))
                .<Change>map(record -> PersonRoles.isNamed(entities, record.holder())
                        ? new Change.Put<>(
                                FormerNames.TYPE,
                                new NameRecord(record.id(), record.meta(), record.holder(), record.names(), null),
                                record)
                        : new Change.Delete(FormerNames.TYPE, record.id()))
                .toList();
    }

    private static Stream<NameRecord> records(Entities entities, String kind) {
        return entities.all(FormerNames.TYPE).stream()
                .filter(record -> record.holder().startsWith(kind));
    }

    static List<Change> onDelete(SsoProvider provider, Entities entities) {
        return FormerNames.remember(
                entities,
                KIND + provider.groupPrefix(),
                List.of(provider.name()),
                provider.issuer(),
                provider.meta().updatedAt());
    }

    private static Optional<String> removed(Entities entities, List<NameRecord> records) {
        return records.stream()
                .map(FormerNames::holder)
                .filter(prefix -> !isUsed(entities, prefix))
                .findFirst();
    }

    /** Whether a removed provider of this name had the empty prefix. */
    static boolean wasFirst(Entities entities, String name) {
        return FormerNames.of(entities, KIND)
                .filter(former -> former.names().contains(name))
                .isPresent();
    }

    static boolean isRemoved(Entities entities, String prefix) {
        return !isUsed(entities, prefix)
                && FormerNames.of(entities, KIND + prefix).isPresent();
    }

    static boolean isUsed(Entities entities, String prefix) {
        return provider(entities, prefix).isPresent();
    }

    static Optional<SsoProvider> provider(Entities entities, String prefix) {
        return entities.find(SsoProviders.TYPE, SsoProviders.BY_PREFIX, prefix + ":");
    }

    /** The prefix in a group's key. */
    public static String of(String key) {
        return key.substring(0, Math.max(0, key.indexOf(':')));
    }

    static String prefixed(SsoProvider provider, String text) {
        return provider.groupPrefix().isEmpty() ? text : provider.groupPrefix() + ":" + text;
    }
}
