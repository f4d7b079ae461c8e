package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.dashboard.Search.Found;
import io.zitipekko.bodies.LocalRights;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** People and identities. Only the rows of one page are built. */
record PeopleTables(Snapshot network, Contacts contacts, Instant now) {

    /**
     * @param at null if there was none since {@code since}
     * @param since null if there cannot have been any
     */
    public record Contact(
            boolean online, @Nullable Instant at, @Nullable Instant since) {}

    /**
     * @param provider empty for a local person
     * @param localRights what they are by a local group alone; empty for nothing
     */
    public record PersonRow(
            String id,
            String who,
            String name,
            String displayName,
            String email,
            String provider,
            boolean account,
            boolean lacksSetup,
            boolean needsApproval,
            boolean admin,
            String localRights,
            String state,
            Names groups,
            int devices,
            long online,
            Contact contact) {}

    /**
     * @param kind {@code machine}, {@code device}, {@code router} or {@code administrator}
     * @param person empty unless it is a device
     * @param services those that it may host
     * @param system like {@code software}, as the identity reported it at a login
     * @param loginEnds null unless its person logs in by SSO
     */
    public record IdentityRow(
            String id,
            String name,
            String displayName,
            String kind,
            String person,
            Names services,
            Names roles,
            boolean admin,
            boolean defaultAdmin,
            String enrollment,
            String state,
            String system,
            String software,
            Contact contact,
            @Nullable Instant loginEnds) {}

    /**
     * @param admin whether it is a provider's admin group
     * @param services those whose Dial policies name the group
     */
    public record GroupRow(String name, String displayName, boolean admin, int people, Names services) {}

    /** @param group the key of theirs; empty for everybody */
    Found<PersonRow> people(Optional<String> group, Search search) {
        return search.in(
                group.map(key -> network.people.stream()
                                .filter(owner -> Objects.requireNonNull(owner.person())
                                        .groups()
                                        .contains(key))
                                .toList())
                        .orElse(network.people),
                PeopleTables::texts,
                owner -> person(owner, Names.FEW));
    }

    Found<GroupRow> groups(Search search) {
        return search.in(network.groups, key -> Stream.of(key, groupName(network.view, key)), this::group);
    }

    /** Empty unless a provider has named the group. */
    static String groupName(ModelView view, String key) {
        return view.find(Groups.TYPE, Groups.BY_KEY, key).map(Group::name).orElse("");
    }

    GroupRow group(String key) {
        ModelView view = network.view;
        return new GroupRow(
                key,
                groupName(view, key),
                view.all(SsoProviders.TYPE).stream()
                        .anyMatch(provider -> SsoAdministrators.isGroup(view, provider, key)),
                view.count(People.TYPE, People.BY_GROUP, key),
                Names.of(
                        view.all(ServicePolicies.TYPE).stream()
                                .filter(policy -> policy.type() == PolicyType.DIAL
                                        && policy.identityRoles().contains("#" + ReservedAttributes.GROUP + key))
                                .flatMap(policy -> view.policies().selectedServices(policy.id()).stream())
                                .flatMap(id -> view.get(Services.TYPE, id).stream())
                                .map(Service::name)
                                .sorted(),
                        Names.FEW));
    }

    Found<IdentityRow> identities(List<Identity> all, Search search) {
        return search.in(
                all,
                identity -> Stream.concat(
                        Stream.of(identity.name(), DeviceNames.of(network.view, identity)), roles(identity)),
                identity -> identity(identity, Names.FEW));
    }

    private static Stream<String> texts(Owner owner) {
        Person person = Objects.requireNonNull(owner.person());
        return Stream.concat(
                Stream.of(person.name(), person.displayName(), person.email()).filter(Objects::nonNull),
                person.groups().stream());
    }

    PersonRow person(Owner owner, int mostNames) {
        Person person = Objects.requireNonNull(owner.person());
        return new PersonRow(
                person.id().value(),
                Owner.Ref.ofPerson(network.view, person.name()).who(),
                person.name(),
                Objects.toString(person.displayName(), ""),
                Objects.toString(person.email(), ""),
                SsoProviders.of(network.view, person).map(SsoProvider::name).orElse(""),
                Accounts.serves(network.view, person),
                Accounts.serves(network.view, person) && !Accounts.isSetUp(network.view, person),
                FreshLogins.isWaiting(network.view, person),
                new Settings(network.view, now).administers(person),
                LocalGroups.rights(network.view, person).map(LocalRights::text).orElse(""),
                network.state(owner, now),
                Names.of(person.groups().stream(), mostNames),
                owner.identities().size(),
                owner.identities().stream().filter(network::isOnline).count(),
                contact(
                        Stream.concat(
                                        owner.identities().stream(),
                                        SsoAdministrators.identityOf(network.view, person.id()).stream())
                                .toList(),
                        contacts.of(person.id())));
    }

    IdentityRow identity(Identity identity, int mostNames) {
        Map<String, Object> sdk = identity.sdkInfo();
        String application = reported(sdk, "appId", "appVersion");
        return new IdentityRow(
                identity.id().value(),
                identity.name(),
                DeviceNames.of(network.view, identity),
                network.kind(identity),
                Devices.owner(network.view, identity.id()).map(Person::name).orElse(""),
                Names.of(
                        ClientKind.services(network.view, identity, PolicyType.BIND)
                                .flatMap(id -> network.view.get(Services.TYPE, id).stream())
                                .map(Service::name)
                                .sorted(),
                        mostNames),
                Names.of(roles(identity), mostNames),
                identity.admin() && !Verdicts.isDisabled(network.view, identity, now),
                identity.defaultAdmin(),
                enrollment(identity),
                network.state(Owner.of(identity), now),
                reported(identity.envInfo(), "os", "osRelease", "arch"),
                application.isEmpty() ? reported(sdk, "type", "version") : application,
                contact(List.of(identity), Optional.empty()),
                LoginPeriods.end(network.view, identity.id()).orElse(null));
    }

    /** Without the attributes that a device has from its person. */
    private Stream<String> roles(Identity identity) {
        return Names.roles(identity.roleAttributes())
                .filter(role -> network.people.isEmpty() || !ReservedAttributes.isReserved(role.substring(1)));
    }

    private static String reported(Map<String, Object> info, String... keys) {
        return PlainText.of(Stream.of(keys)
                .map(key -> Objects.toString(info.get(key), ""))
                .filter(value -> !value.isBlank())
                .collect(Collectors.joining(" ")));
    }

    private Contact contact(List<Identity> identities, Optional<Instant> inPortal) {
        // An SSO login from before the start need not be the last contact.
        Stream<Instant> logins = identities.stream()
                .flatMap(identity -> network.view.get(Devices.TYPE, identity.id()).map(Device::lastLogin).stream())
                .filter(contacts.since::isBefore);
        return new Contact(
                identities.stream().anyMatch(network::isOnline),
                Stream.concat(
                                Stream.concat(logins, inPortal.stream()),
                                identities.stream().flatMap(identity -> contacts.of(identity.id()).stream()))
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                identities.stream().allMatch(identity -> enrollment(identity).startsWith("token "))
                        ? null
                        : contacts.since);
    }

    private String enrollment(Identity identity) {
        if (identity.type().equals(Identities.TYPE_ROUTER)) {
            return "router";
        }
        if (network.view.count(
                        Authenticators.TYPE,
                        Authenticators.BY_IDENTITY,
                        identity.id().value())
                > 0) {
            return "enrolled";
        }
        boolean external = identity.externalId() != null
                || LoginPeriods.provider(network.view, identity.id()).isPresent();
        return network.view.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, identity.id()).stream()
                .map(enrollment -> enrollment.expiresAt().isAfter(now))
                .reduce(Boolean::logicalOr)
                .map(valid -> valid ? "token unused" : "token expired")
                .orElse(external ? "external" : "not enrolled");
    }
}
