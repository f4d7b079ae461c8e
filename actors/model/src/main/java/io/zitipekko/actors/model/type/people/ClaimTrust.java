package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.people.SsoProduct.Namespaces;
import io.zitipekko.actors.model.type.people.SsoProduct.Proof;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.SimilarNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which claims of a provider count. Where anybody can sign up, no address counts. Where every user can create groups, only
 * those count that are in a namespace which the provider's settings name. {@code trustClaims} turns both off. The
 * endpoints show the product, whatever the stored preset. Pure.
 */
public final class ClaimTrust {
    private static final String SWITCH = "If sign-up is closed there, and users can neither change their address nor"
            + " create groups, add --trust-claims instead";

    private static final int MAX_NAMES = 5;

    private ClaimTrust() {}

    /** A setting that relies on a claim that users control. */
    private record Unsafe(String field, Object value, String reason) {}

    /** Whether its users control some claims, so that logins ignore those. */
    public static boolean isLimited(SsoProvider provider) {
        return !provider.trustClaims() && product(provider).isOpen();
    }

    static SsoProduct product(SsoProvider provider) {
        return SsoProduct.of(recognized(provider).preset());
    }

    /**
     * Whether a login can prove an address. A product that needs a setting for that is taken to have it once the rule has a
     * domain, or a login has proven one.
     */
    public static boolean provesAddresses(Entities entities, SsoProvider provider) {
        return !isLimited(provider)
                && (SsoProduct.of(provider.preset()).addresses().proof() != Proof.NEEDS_SETUP
                        || !provider.domains().isEmpty()
                        || entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                                .anyMatch(person -> !person.isPrepared() && person.email() != null));
    }

    /** Those of a login's groups that no user can have made for themselves. */
    public static List<String> believed(SsoProvider provider, List<String> groups) {
        return groups.stream().filter(counts(provider)).toList();
    }

    /** The person without what earlier logins have claimed, and what does not count. */
    static Person believed(SsoProvider provider, Person person) {
        if (!isLimited(provider) || person.isPrepared()) {
            return person;
        }
        Predicate<String> counts = counts(provider);
        return person.withEmail(null)
                .withLoginGroups(person.loginGroups().stream()
                        .filter(key -> counts.test(Groups.name(key)))
                        .collect(Collectors.toSet()));
    }

    /** Takes from the people of a changed provider what no longer counts. */
    static List<Change> after(List<Change> outcomes, Entities entities) {
        List<Change> changes = new ArrayList<>();
        for (Change change : outcomes) {
            if (change instanceof Change.Put<?> put
                    && put.entity() instanceof SsoProvider provider
                    && isLimited(provider)) {
                for (Person person : entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id())) {
                    Person kept = believed(provider, person);
                    if (!kept.equals(person)) {
                        changes.add(new Change.Put<>(
                                People.TYPE,
                                kept.withMeta(
                                        person.meta().touched(provider.meta().updatedAt())),
                                person));
                    }
                }
            }
        }
        return changes;
    }

    private static Predicate<String> counts(SsoProvider provider) {
        Set<String> own = ownNamespaces(provider);
        Optional<Namespaces> namespaces = namespaces(provider);
        return group -> namespaces.map(found -> own.contains(found.of(group))).orElse(true);
    }

    private static Optional<Namespaces> namespaces(SsoProvider provider) {
        return product(provider).groups().namespaces().filter(_ -> isLimited(provider));
    }

    /** A bare name shows none, because {@code admins} is rarely meant as an organization, and is then free for anybody. */
    private static SortedSet<String> ownNamespaces(SsoProvider provider) {
        return namespaces(provider).stream()
                .flatMap(namespaces -> SsoProviders.namedGroups(provider)
                        .filter(group -> group.indexOf(namespaces.separator()) > 0)
                        .map(namespaces::of))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Why a login with these groups does not show that the namespaces in the settings are taken; empty if it does. */
    public static Optional<String> unproven(SsoProvider provider, List<String> groups) {
        return namespaces(provider)
                .flatMap(namespaces -> ownNamespaces(provider).stream()
                        .filter(own -> groups.stream().map(namespaces::of).noneMatch(own::equals))
                        .findFirst()
                        .map(own -> "this login is not in the " + namespaces.word() + " '"
                                + PlainText.of(own)
                                + "', which anybody can create if it does not exist: check its spelling, and log in as a member"
                                + SimilarNames.question(groups.stream()
                                        .map(namespaces::of)
                                        .filter(own::equalsIgnoreCase)
                                        .distinct()
                                        .map(PlainText::of)
                                        .toList())));
    }

    /** The provider with the preset of the product that its endpoints show, if anybody can sign up at that product. */
    public static SsoProvider recognized(SsoProvider provider) {
        SsoProduct.Urls urls = new SsoProduct.Urls(provider.issuer(), provider.endpoints(), "");
        SsoProduct given = SsoProduct.of(provider.preset());
        return given.isOpen() && given.sign().test(urls)
                ? provider
                : SsoProduct.recognizeOpen(urls).map(provider::withPreset).orElse(provider);
    }

    /**
     * The provider to store after a change. An unsafe rule of an earlier release admits no stranger, so it does not keep the other
     * settings from being changed.
     *
     * @param decided whether the change gives {@code trustClaims}, even with its present value
     * @throws ModelException if the new rule is unsafe
     */
    public static SsoProvider changed(SsoProvider after, SsoProvider before, boolean decided) {
        boolean sameRule = Set.copyOf(after.domains()).equals(Set.copyOf(before.domains()))
                && Set.copyOf(after.joinGroups()).equals(Set.copyOf(before.joinGroups()))
                // Taking the admin group away must not wait for a better rule.
                && (after.adminGroup() == null || after.adminGroup().equals(before.adminGroup()));
        SsoProvider provider = after.trustClaims() ? after : recognized(after);
        if (decided || !sameRule || unsafe(before).isEmpty()) {
            check(provider);
        }
        return provider;
    }

    /** @throws ModelException if the settings rely on a claim that users control */
    public static void check(SsoProvider provider) {
        unsafe(provider).ifPresent(unsafe -> {
            throw FieldRules.invalid(unsafe.field(), unsafe.value(), unsafe.reason() + ". " + SWITCH);
        });
    }

    private static Optional<Unsafe> unsafe(SsoProvider provider) {
        if (!isLimited(provider)) {
            return Optional.empty();
        }
        String signUp = "by default, anybody can sign up at "
                + recognized(provider).preset().word();
        String safe = namespaces(provider)
                .map(namespaces -> "--group " + namespaces.form() + ", and likewise --admin-group, with your own "
                        + namespaces.word() + ", as in " + namespaces.example())
                .orElse("--group with a role of your project");
        if (provider.anyone()) {
            return Optional.of(new Unsafe("anyone", true, signUp + ": replace --anyone by " + safe));
        }
        if (!provider.domains().isEmpty()) {
            return Optional.of(new Unsafe(
                    "domains",
                    provider.domains().getFirst(),
                    signUp + " with any address: replace --domain by " + safe));
        }
        return SsoProviders.namedGroups(provider)
                .filter(counts(provider).negate())
                .findFirst()
                .map(group -> new Unsafe(
                        provider.joinGroups().contains(group) ? "joinGroups" : "adminGroup",
                        group,
                        signUp + " and create '" + PlainText.of(group) + "': use " + safe));
    }

    /** Which setting of a release before 0.7.0 no longer works as it did, and what to do. */
    static Optional<String> advice(SsoProvider provider) {
        return unsafe(provider)
                .map(unsafe -> "has a rule that counts only in part, because " + unsafe.reason() + ", with 'sso update "
                        + provider.name() + "'. " + SWITCH);
    }

    /** The same, with the people whom that keeps out. */
    public static Optional<String> problem(Entities entities, SsoProvider provider) {
        return advice(provider).map(advice -> {
            Stream<Person> out = entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                    .filter(person -> !person.isPrepared()
                            && !person.blocked()
                            && !SsoProviders.mayJoin(entities, provider, person));
            return advice
                    + PersonNames.listed(out, MAX_NAMES)
                            .map(names -> ". Until then, these people may not join: " + names)
                            .orElse("");
        });
    }

    /** What an administrator must know or check about the provider's claims, in whole sentences. */
    public static Optional<String> caution(SsoProvider provider) {
        if (isLimited(provider)) {
            return Optional.of("Addresses do not count, because its users can choose them."
                    + namespaces(provider)
                            .filter(_ -> !ownNamespaces(provider).isEmpty())
                            .map(namespaces ->
                                    " Only the groups of " + PlainText.of(String.join(" and ", ownNamespaces(provider)))
                                            + " count. Anybody can take a name that is free, so check that the "
                                            + namespaces.word()
                                            + " is yours, and never rename or delete it.")
                            .orElse(""));
        }
        SsoProduct product = SsoProduct.of(provider.preset());
        String caution = (product.isOpen() ? SsoProduct.of(Preset.GENERIC) : product).caution();
        String anyone = provider.anyone() && !provider.hasAccounts() ? " Whoever can sign up there may join." : "";
        return Optional.of((caution + anyone).strip()).filter(text -> !text.isEmpty());
    }
}
