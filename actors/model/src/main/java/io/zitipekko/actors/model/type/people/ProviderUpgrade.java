package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes a provider safe that an earlier release has stored. Routers decide by the stored attributes of devices, and a controller of
 * the release before by the stored settings, so both are rewritten. Pure.
 *
 * @param notices what has changed, for whom, and what an administrator can do about it
 */
public record ProviderUpgrade(List<Change> changes, List<String> notices) {
    /** Tells an administrator's choice from the default of the releases before 0.6.0. */
    private static final String UNBOUND_CHOSEN = "ziti-pekko-unbound";

    private static final int MAX_NAMES = 200;

    /** The provider as an administrator's request stores it, so that no start takes its settings for those of an earlier release. */
    public static SsoProvider chosen(SsoProvider provider) {
        return provider.withMeta(
                isUnboundWithoutCodes(provider)
                        ? Tags.with(provider.meta(), UNBOUND_CHOSEN, true)
                        : Tags.without(provider.meta(), UNBOUND_CHOSEN));
    }

    private static boolean isUnboundWithoutCodes(SsoProvider provider) {
        return !provider.boundOnly() && !provider.deviceCodes();
    }

    /**
     * Empty if the provider needs none.
     *
     * @param switches the options that it is stored with, and that this release no longer has
     */
    public static Optional<ProviderUpgrade> of(
            Entities entities, SsoProvider stored, List<String> switches, Instant now) {
        List<Change> changes = new ArrayList<>();
        List<String> notices = new ArrayList<>();
        switches.forEach(option -> notices.add("no longer has " + option + ", because this release lacks it"));
        SsoProvider provider = stored.trustClaims() ? stored : ClaimTrust.recognized(stored);
        if (provider.preset() != stored.preset()) {
            notices.addAll(losses(entities, provider));
            people(entities, provider).forEach(person -> {
                Person kept = withoutDoubtfulGroups(entities, provider, person);
                if (!kept.equals(person)) {
                    changes.add(new Change.Put<>(
                            People.TYPE, kept.withMeta(person.meta().touched(now)), person));
                }
            });
        }
        boolean binds = isUnboundWithoutCodes(stored) && !stored.meta().tags().containsKey(UNBOUND_CHOSEN);
        if (binds) {
            notices.add("now accepts only bound logins, so OpenZiti's tunnelers join from the portal, and no longer by"
                    + " URL. Devices that have joined keep working");
        }
        SsoProvider upgraded = provider.withBoundOnly(binds || stored.boundOnly());
        changes.add(new Change.Put<>(
                SsoProviders.TYPE, upgraded.withMeta(stored.meta().touched(now)), stored));
        return notices.isEmpty() ? Optional.empty() : Optional.of(new ProviderUpgrade(changes, notices));
    }

    private static List<Person> people(Entities entities, SsoProvider provider) {
        return entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                .filter(person -> !person.isPrepared())
                .toList();
    }

    /**
     * A stranger may have claimed a prepared person by choosing their address. So local groups neither admit somebody whom no group
     * of the provider vouches for, nor make them an administrator, until an administrator gives those again.
     */
    private static Person withoutDoubtfulGroups(Entities entities, SsoProvider provider, Person person) {
        if (!ClaimTrust.believed(provider, person).providerGroups().isEmpty()) {
            return person;
        }
        Set<String> local = new HashSet<>(person.localGroups());
        SsoProviders.namedGroups(provider)
                .forEach(group -> local.remove(GroupNames.inSettings(entities, provider, group)));
        return person.withLocalGroups(local);
    }

    private static List<String> losses(Entities entities, SsoProvider provider) {
        SsoProvider before = provider.withTrustClaims(true);
        List<String> notices = new ArrayList<>(List.of("is " + provider.preset().word()
                + ", where anybody can sign up by default, so the claims that its users" + " control no longer count"));
        names(
                        entities,
                        provider,
                        person -> administers(entities, before, person)
                                && !administers(entities, provider, withoutDoubtfulGroups(entities, provider, person)))
                .ifPresent(names -> notices.add("no longer has these administrators: " + names
                        + ". Read in the history what they have changed. Let a colleague administer with 'sso update "
                        + provider.name() + " --admin-group GROUP', or with 'update person NAME --group GROUP'"));
        names(
                        entities,
                        provider,
                        person -> SsoProviders.mayJoin(entities, before, person)
                                && !SsoProviders.mayJoin(
                                        entities, provider, withoutDoubtfulGroups(entities, provider, person)))
                .ifPresent(names -> notices.add("logs these people out: " + names
                        + ". A colleague can log in again once they are in a group of 'sso update " + provider.name()
                        + " --group GROUP', at the provider or by 'update person NAME --group GROUP'"));
        ClaimTrust.advice(provider).ifPresent(notices::add);
        return notices;
    }

    private static boolean administers(Entities entities, SsoProvider provider, Person person) {
        return SsoAdministrators.includes(entities, provider, person)
                && SsoProviders.mayJoin(entities, provider, person);
    }

    private static Optional<String> names(Entities entities, SsoProvider provider, Predicate<Person> affected) {
        return PersonNames.listed(
                people(entities, provider).stream().filter(person -> !person.blocked() && affected.test(person)),
                MAX_NAMES);
    }
}
