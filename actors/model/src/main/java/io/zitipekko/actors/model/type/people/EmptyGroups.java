package io.zitipekko.actors.model.type.people;

import static io.zitipekko.actors.model.type.people.ReservedAttributes.GROUP;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PersonRoles;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.SimilarNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns of rules that name a group without members, and suggests the groups that they probably mean. That happens often, because a
 * provider spells one group differently in its pages, its tokens and SCIM:
 *
 * <pre>
 * 'group:Eng-Team' is named by policy 'db', but nobody has it. Did you mean 'group:eng_team'?
 * </pre>
 *
 * An instance serves one call. It reads all people once, and indexes their groups by their names without case, punctuation and qualifiers.
 * Groups that {@link GroupNames#lost} explains get no warning here.
 */
public final class EmptyGroups {
    private static final int MAX_MATCHES = 3;
    private static final int MAX_RULES = 3;

    /** The search for a typing mistake reads all groups, so only the first few get one. */
    private static final int MAX_SEARCHES = 10;

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    /** What providers put around a name: an organization, a path or a Windows domain; a mail domain; the rest of an LDAP name. */
    private static final Pattern QUALIFIERS = Pattern.compile("^\\p{Alpha}+=|^.*[:/\\\\]|[@,].*$");

    /**
     * A group as a rule names it.
     *
     * @param written as the rule has it
     * @param provider null unless the rule is one of its settings
     */
    private record NamedGroup(
            String key, String written, @Nullable SsoProvider provider) {}

    private record Rule(String described, NamedGroup group) {}

    /** @param hasMembers whether it has members, although none of them is from a provider */
    private record Finding(NamedGroup group, List<String> rules, boolean hasMembers, List<String> matches) {}

    private final Entities entities;
    /** The groups that have members. */
    private final Set<String> withMembers = new TreeSet<>();

    /** The groups in which a provider has somebody, by SCIM if that is on. */
    private final Set<String> withProviderMembers = new HashSet<>();

    /** The groups with members, by each of their {@link #spellings}. */
    private final Map<List<String>, List<String>> bySpelling = new HashMap<>();

    private EmptyGroups(Entities entities) {
        this.entities = entities;
        for (Person person : entities.all(People.TYPE)) {
            withMembers.addAll(person.groups());
            if (person.provisioned()
                    || SsoProviders.of(entities, person)
                            .filter(provider -> ScimTokens.provisions(entities, provider.id()))
                            .isEmpty()) {
                withProviderMembers.addAll(person.providerGroups());
            }
        }
        for (String key : withMembers) {
            Stream.of(key, GroupNames.present(entities, key))
                    .flatMap(EmptyGroups::spellings)
                    .distinct()
                    .forEach(form -> bySpelling
                            .computeIfAbsent(form, _ -> new ArrayList<>())
                            .add(key));
        }
    }

    /** A sentence for each such group, with its rules. Those with a likely match come first, because a new group is empty for a good reason. */
    public static List<String> all(Entities entities) {
        return new EmptyGroups(entities).sentences(_ -> true);
    }

    /** The same for the groups of one provider. */
    public static List<String> of(Entities entities, SsoProvider provider) {
        return new EmptyGroups(entities).sentences(key -> GroupPrefixes.of(key).equals(provider.groupPrefix()));
    }

    private List<String> sentences(Predicate<String> ofKey) {
        Map<NamedGroup, List<String>> rules = rules().collect(Collectors.groupingBy(
                Rule::group, LinkedHashMap::new, Collectors.mapping(Rule::described, Collectors.toList())));
        List<Finding> findings = rules.keySet().stream()
                .filter(group -> ofKey.test(group.key())
                        && !withProviderMembers.contains(group.key())
                        && GroupNames.lost(entities, group.key()).isEmpty())
                .map(group -> new Finding(
                        group, rules.getOrDefault(group, List.of()), hasMembers(group.key()), matches(group)))
                .filter(finding -> !finding.hasMembers() || !finding.matches().isEmpty())
                .sorted(Comparator.comparing(finding -> finding.matches().isEmpty()))
                .toList();
        List<String> sentences = new ArrayList<>();
        findings.forEach(finding -> sentences.add(sentence(finding, sentences.size() < MAX_SEARCHES)));
        return sentences;
    }

    private Stream<Rule> rules() {
        Stream<Rule> settings = entities.all(SsoProviders.TYPE).stream()
                .sorted(Comparator.comparing(SsoProvider::name))
                .flatMap(provider -> Stream.concat(
                        Stream.ofNullable(provider.adminGroup())
                                .map(group -> setting(provider, "--admin-group", group)),
                        provider.joinGroups().stream().map(group -> setting(provider, "--group", group))));
        return Stream.concat(
                settings,
                PersonRoles.groups(entities)
                        .distinct()
                        .map(use -> new Rule(use.rule(), new NamedGroup(use.key(), GROUP + use.key(), null))));
    }

    private Rule setting(SsoProvider provider, String option, String group) {
        return new Rule(
                "the " + option + " of provider '" + provider.name() + "'",
                new NamedGroup(GroupNames.inSettings(entities, provider, group), group, provider));
    }

    /** In a network without people, identities may have such attributes of their own. */
    private boolean hasMembers(String key) {
        return withMembers.contains(key)
                || entities.count(Identities.TYPE, Identities.BY_ROLE_ATTRIBUTE, GROUP + key) > 0;
    }

    /** The groups that a rule probably means: one of another provider, one with a similar spelling, or else the provider's own spelling. */
    private List<String> matches(NamedGroup group) {
        List<String> elsewhere = group.provider() == null ? withoutPrefix(group.key()) : List.of();
        List<String> found = elsewhere.isEmpty() ? allowed(group, matches(group.key())) : elsewhere;
        return found.isEmpty() && !hasMembers(group.key()) ? respelled(group.key()) : found;
    }

    /** The group as its provider's product would spell it. That is known before the first member has logged in. */
    private List<String> respelled(String key) {
        String prefix = GroupPrefixes.of(key);
        return GroupPrefixes.provider(entities, prefix)
                .flatMap(provider -> SsoProviders.respelled(provider, Groups.name(key))
                        .filter(name ->
                                !ClaimTrust.believed(provider, List.of(name)).isEmpty()))
                .map(name -> Groups.key(prefix, name))
                .stream()
                .toList();
    }

    /** The groups of other providers that are exactly this ORG:TEAM. The rule then lacks their prefix, and does not mean the first provider's TEAM. */
    private List<String> withoutPrefix(String key) {
        String name = Groups.name(key);
        return GroupPrefixes.of(key).isEmpty() && name.contains(":") && !hasMembers(key)
                ? entities.all(SsoProviders.TYPE).stream()
                        .map(provider -> Groups.key(provider.groupPrefix(), name))
                        .filter(withProviderMembers::contains)
                        .sorted()
                        .limit(MAX_MATCHES)
                        .toList()
                : List.of();
    }

    /** Leaves out useless suggestions: a local group for a rule with ORG:TEAM, and a group that the provider's settings would refuse. */
    private List<String> allowed(NamedGroup group, List<String> keys) {
        SsoProvider provider = group.provider();
        boolean isTeam = GroupPrefixes.provider(entities, GroupPrefixes.of(group.key()))
                .flatMap(SsoProviders::namespaces)
                .filter(form -> Groups.name(group.key()).indexOf(form.separator()) > 0)
                .isPresent();
        return keys.stream()
                .filter(key -> !isTeam || withProviderMembers.contains(key))
                .filter(key -> provider == null
                        || !ClaimTrust.believed(provider, List.of(Groups.name(key)))
                                .isEmpty())
                .toList();
    }

    /** The groups with the same spelling. It searches only the rule's provider, because another one could give a group any name. */
    private List<String> matches(String key) {
        String prefix = GroupPrefixes.of(key);
        // Earlier releases took the organization in 'acme:eng' for a provider.
        String meant = GroupPrefixes.isUsed(entities, prefix) || prefix.isEmpty() ? key : Groups.key("", key);
        boolean hasMembers = hasMembers(key);
        return Stream.concat(
                        Stream.of(meant).filter(withMembers::contains),
                        spellings(meant).flatMap(form -> bySpelling.getOrDefault(form, List.of()).stream()))
                .filter(other -> !other.equals(key) && (!hasMembers || withProviderMembers.contains(other)))
                .distinct()
                .limit(MAX_MATCHES)
                .toList();
    }

    /** A group's prefix with its name in lower case and without punctuation, once with and once without the qualifiers. */
    private static Stream<List<String>> spellings(String key) {
        String name = Groups.name(key);
        return Stream.of(name, QUALIFIERS.matcher(name).replaceAll(""))
                .map(form -> PUNCTUATION.matcher(form).replaceAll("").toLowerCase(Locale.ROOT))
                .filter(form -> !form.isEmpty())
                .map(form -> List.of(GroupPrefixes.of(key), form));
    }

    private String sentence(Finding finding, boolean search) {
        NamedGroup group = finding.group();
        List<String> matches =
                finding.matches().isEmpty() && search ? allowed(group, similar(group.key())) : finding.matches();
        int more = finding.rules().size() - MAX_RULES;
        return "'" + PlainText.of(group.written()) + "' is named by "
                + finding.rules().stream().limit(MAX_RULES).map(PlainText::of).collect(Collectors.joining(" and "))
                + (more > 0 ? " and " + more + " more" : "")
                + ", but nobody has it" + (finding.hasMembers() ? " from the provider" : "")
                + SimilarNames.question(matches.stream()
                        .map(key -> PlainText.of(written(key, group.provider())))
                        .toList());
    }

    /** The groups of the same provider that differ by a typing mistake. */
    private List<String> similar(String key) {
        String prefix = GroupPrefixes.of(key);
        int start = prefix.isEmpty() ? 0 : prefix.length() + 1;
        List<String> names = withMembers.stream()
                .filter(other -> GroupPrefixes.of(other).equals(prefix))
                .map(other -> other.substring(start))
                .toList();
        return SimilarNames.of(key.substring(start), names).stream()
                .map(name -> key.substring(0, start) + name)
                .toList();
    }

    /** A suggestion as the user must type it. A provider's settings take a group by its present name, without a prefix. */
    private String written(String key, @Nullable SsoProvider provider) {
        if (provider == null) {
            return GroupNames.unique(entities, key);
        }
        String present = GroupNames.present(entities, key);
        // Where users create groups, settings must show the organization, which an escaped colon would hide.
        return SsoProviders.namespaces(provider).isPresent()
                ? Groups.name(present)
                : present.substring(present.indexOf(':') + 1);
    }
}
