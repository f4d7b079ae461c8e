package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Identities;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The people who could not log in at their provider again, as far as the network knows. Their devices are logged out. Pure. */
public final class Leavers {
    /** How long a provider has to push the people who have joined before SCIM. A deactivation would miss the others. */
    public static final Duration TIME_TO_LINK = Duration.ofDays(1);

    private Leavers() {}

    public static boolean includes(Entities entities, Person person, Instant now) {
        return SsoProviders.of(entities, person)
                .filter(provider -> includes(entities, provider, person, now))
                .isPresent();
    }

    private static boolean includes(Entities entities, SsoProvider provider, Person person, Instant now) {
        // Somebody who is only prepared has shown no groups yet.
        if (person.isPrepared()) {
            return false;
        }
        boolean unlinked = !person.provisioned()
                && entities.get(ScimTokens.TYPE, provider.id())
                        .filter(scim -> !now.isBefore(scim.meta().createdAt().plus(TIME_TO_LINK)))
                        .isPresent();
        return unlinked || !SsoProviders.mayJoin(entities, provider, person) || isOfOtherDomain(provider, person);
    }

    /** Whether their provider no longer admits the domain of their address. */
    public static boolean isOfOtherDomain(Entities entities, Person person) {
        return SsoProviders.of(entities, person)
                .filter(provider -> !person.isPrepared() && isOfOtherDomain(provider, person))
                .isPresent();
    }

    /** Google's rule is about the Workspace, which an address need not show. */
    private static boolean isOfOtherDomain(SsoProvider provider, Person person) {
        return provider.preset() != SsoProvider.Preset.GOOGLE && !hasDomain(provider, person);
    }

    /** True also if the address is unknown. */
    private static boolean hasDomain(SsoProvider provider, Person person) {
        String address = person.email();
        return address == null || provider.admitsDomain(address.substring(address.lastIndexOf('@') + 1));
    }

    /** The logouts that follow from a proposal. A person may pass through a state without groups between two of its changes. */
    static List<Change> after(List<Change> outcomes, Entities entities) {
        Map<PersonId, Instant> touched = new LinkedHashMap<>();

        for (Change change : outcomes) {
            if (change instanceof Change.Put<?> put && put.entity() instanceof Person person) {
                touched.put(person.id(), person.meta().updatedAt());
            } else if (change instanceof Change.Put<?> put && put.entity() instanceof SsoProvider provider) {
                entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id())
                        .forEach(person ->
                                touched.put(person.id(), provider.meta().updatedAt()));
            }
        }
        return touched.entrySet().stream()
                .flatMap(each -> entities.get(People.TYPE, each.getKey()).stream()
                        .filter(person -> includes(entities, person, each.getValue()))
                        .flatMap(person -> logouts(entities, person, each.getValue())))
                .toList();
    }

    /**
     * Ends the sessions in the portal of those whom new rules keep out or ask for a TOTP code, so that the old rules do not bring them back. After a change of
     * Google's domains, a new login must also show whether somebody with another address may still join.
     */
    static List<Change> afterNewRules(SsoProvider provider, SsoProvider before, Entities entities) {
        Instant now = provider.meta().updatedAt();
        boolean newWorkspaces = provider.preset() == SsoProvider.Preset.GOOGLE
                && !provider.domains().containsAll(before.domains());
        boolean newTotp =
                ProviderPolicies.demandsTotp(entities, provider) && !ProviderPolicies.demandsTotp(entities, before);
        List<Change> changes = new ArrayList<>();
        for (Person person : entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id())) {
            boolean doubtful = newWorkspaces && !hasDomain(provider, person);
            if (doubtful) {
                logouts(entities, person, now).forEach(changes::add);
            }
            if (doubtful
                    || newTotp
                    || (includes(entities, provider, person, now) && !includes(entities, before, person, now))) {
                changes.add(People.endPortalSessions(person, now));
            }
        }
        return changes;
    }

    /** Finds those whose time to be linked is over, and those whom an older release has left logged in. */
    public static Stream<Change> due(Entities entities, Instant now) {
        return entities.all(SsoProviders.TYPE).stream()
                .flatMap(provider -> entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream())
                .filter(person -> includes(entities, person, now))
                .flatMap(person -> logouts(entities, person, now));
    }

    private static Stream<Change> logouts(Entities entities, Person person, Instant now) {
        if (person.blocked()) {
            return Stream.empty();
        }
        return Devices.of(entities, person.id()).stream()
                .filter(device -> device.loggedOutAt() == null)
                .flatMap(device -> entities.get(Identities.TYPE, device.id()).stream())
                .flatMap(identity -> Devices.logOut(identity, Logout.Reason.MAY_NOT_JOIN, now, entities).stream());
    }
}
