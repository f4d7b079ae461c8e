package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entity type of SSO providers. */
public final class SsoProviders {
    public static final Duration USUAL_PERIOD = Duration.ofDays(7);

    private static final Duration MIN_PERIOD = Duration.ofMinutes(1);
    private static final Duration MAX_PERIOD = Duration.ofDays(365);
    private static final int MAX_VALUES = 100;
    private static final int MAX_LENGTH = 1024;

    public static final Key<SsoProvider> BY_NAME = new Key<>("name", provider -> List.of(provider.name()));
    static final Key<SsoProvider> BY_PREFIX =
            new Key<>("groupPrefix", provider -> List.of(provider.groupPrefix() + ":"));

    public static final EntityType<SsoProvider> TYPE = EntityType.named(
                    "sso-providers", SsoProvider.class, SsoProviderId::new)
            .unique(BY_NAME)
            .unique(BY_PREFIX)
            .rules(new ProviderRules())
            .build();

    private SsoProviders() {}

    /** The provider that owns a signer; empty for an ordinary signer. */
    public static Optional<SsoProvider> ofSigner(Entities entities, ExternalJwtSignerId signer) {
        return entities.get(TYPE, new SsoProviderId(signer.value()));
    }

    /** Empty for a local person. */
    public static Optional<SsoProvider> of(Entities entities, Person person) {
        return Optional.ofNullable(person.providerId()).flatMap(id -> entities.get(TYPE, new SsoProviderId(id)));
    }

    /** @param group as the provider's settings name it */
    public static boolean isMember(Entities entities, SsoProvider provider, Person person, String group) {
        return ClaimTrust.believed(provider, person)
                .groups()
                .contains(GroupNames.inSettings(entities, provider, group));
    }

    /** Where anybody can sign up, only an earlier release has stored a rule without groups. It admits those who have any that counts. */
    public static boolean mayJoin(Entities entities, SsoProvider provider, Person person) {
        return provider.joinGroups().isEmpty()
                ? !ClaimTrust.isLimited(provider)
                        || !ClaimTrust.believed(provider, person)
                                .providerGroups()
                                .isEmpty()
                : provider.joinGroups().stream().anyMatch(group -> isMember(entities, provider, person, group));
    }

    /** Whether their next login is sure to be refused for their groups. Without SCIM, that login may bring other groups. */
    public static boolean keepsOut(Entities entities, Person person) {
        return person.provisioned()
                && of(entities, person)
                        .filter(provider -> !mayJoin(entities, provider, person))
                        .isPresent();
    }

    /** What the people of a company's provider will get without a rule of their own; empty once one of them has joined. */
    public static Optional<String> openToAll(Entities entities, SsoProvider provider) {
        if (provider.hasAccounts()
                || entities.count(People.TYPE, People.BY_PROVIDER, provider.id().value()) > 0) {
            return Optional.empty();
        }
        List<String> policies = entities.all(ServicePolicies.TYPE).stream()
                .filter(policy -> policy.identityRoles().contains(RoleExpression.ALL))
                .map(policy -> "'" + PlainText.of(policy.name()) + "'")
                .sorted()
                .toList();
        return policies.isEmpty()
                ? Optional.empty()
                : Optional.of("Whoever may join gets what these policies give to #all: "
                        + GroupPrefixes.listed(policies) + ".");
    }

    /** Refuses a group for the settings if it could be either of two. */
    public static void checkGroup(Entities entities, SsoProvider provider, String group) {
        // The settings name groups without any prefix.
        String prefix = "^#?" + Pattern.quote(ReservedAttributes.GROUP + GroupPrefixes.prefixed(provider, ""));
        GroupNames.find(
                entities,
                GroupPrefixes.prefixed(provider, group),
                Written.EARLIER,
                role -> role.replaceFirst(prefix, ""));
    }

    /** The groups that the settings name. */
    public static Stream<String> namedGroups(SsoProvider provider) {
        return Stream.concat(provider.joinGroups().stream(), Stream.ofNullable(provider.adminGroup()));
    }

    /** The product's form of groups, whether or not its claims are believed. */
    static Optional<SsoProduct.Namespaces> namespaces(SsoProvider provider) {
        return ClaimTrust.product(provider).groups().namespaces();
    }

    /** How the provider's logins spell this group; empty if just so. */
    static Optional<String> respelled(SsoProvider provider, String group) {
        return namespaces(provider).map(form -> form.sent(group)).filter(sent -> !sent.equals(group));
    }

    /** A sentence for each group in the settings that no login can have in that spelling. */
    public static Optional<String> misspelling(SsoProvider provider) {
        return namedGroups(provider)
                .distinct()
                .flatMap(group -> respelled(provider, group)
                        .map(sent -> "No login has the group '" + PlainText.of(group)
                                + "', because this provider sends teams in lower case: write '" + PlainText.of(sent)
                                + "'.")
                        .stream())
                .reduce((first, next) -> first + " " + next);
    }

    private static final class ProviderRules implements EntityType.Rules<SsoProvider> {
        @Override
        public void check(SsoProvider provider, @Nullable SsoProvider before, Entities entities) {
            if (provider.hasAccounts()) {
                Accounts.check(provider, entities);
            }
            SsoProviders.check(provider);
            if (before != null) {
                unchanged("name", before.name(), provider.name());
                unchanged("issuer", before.issuer(), provider.issuer());
                if (provider.preset() != ClaimTrust.recognized(before).preset()) {
                    unchanged("preset", before.preset(), provider.preset());
                }
                unchanged("groupPrefix", before.groupPrefix(), provider.groupPrefix());
            }
            List<String> joining = before == null ? List.of() : before.joinGroups();
            Stream.concat(
                            provider.joinGroups().stream().filter(group -> !joining.contains(group)),
                            Stream.ofNullable(provider.adminGroup())
                                    .filter(group -> before == null || !group.equals(before.adminGroup())))
                    .forEach(group -> checkGroup(entities, provider, group));
        }

        @Override
        public SsoProvider completed(SsoProvider provider, Entities entities) {
            return entities.get(TYPE, provider.id())
                    .map(before -> LoginPeriods.remembering(provider, before))
                    .orElse(provider);
        }

        @Override
        public void checkCreation(SsoProvider provider, Entities entities) {
            ReservedAttributes.checkUnused(entities);
        }

        @Override
        public List<Change> onPut(SsoProvider provider, @Nullable SsoProvider before, Entities entities) {
            ExternalJwtSigner stored =
                    entities.get(ExternalJwtSigners.TYPE, provider.signerId()).orElse(null);
            List<Change> changes =
                    new ArrayList<>(List.of(new Change.Put<>(ExternalJwtSigners.TYPE, provider.signer(), stored)));
            if (before == null) {
                changes.addAll(GroupPrefixes.onCreate(provider, entities));
                return changes;
            }
            // First, because a new admin group may delete some of these identities.
            if (!before.authPolicyId().equals(provider.authPolicyId())) {
                changes.addAll(ProviderPolicies.moves(
                                entities,
                                provider,
                                before.authPolicyId(),
                                provider.meta().updatedAt())
                        .toList());
            }
            changes.addAll(Leavers.afterNewRules(provider, before, entities));
            if (!Objects.equals(before.adminGroup(), provider.adminGroup())) {
                people(provider, entities).forEach(person -> changes.addAll(People.inStep(person, entities)));
            }
            return changes;
        }

        @Override
        public List<Change> afterProposal(List<Change> outcomes, Entities entities) {
            List<Change> changes = new ArrayList<>(ProviderPolicies.after(outcomes, entities));
            changes.addAll(ClaimTrust.after(outcomes, entities));
            return changes;
        }

        @Override
        public List<Change> onDelete(SsoProvider provider, Entities entities) {
            List<Change> changes = new ArrayList<>(GroupPrefixes.onDelete(provider, entities));
            // Only a revocation outlives its person, so other decisions become one.
            for (Person person : people(provider, entities)) {
                if (person.revokedAt() == null && isKeptOut(person, entities)) {
                    changes.add(new Change.Put<>(
                            People.TYPE, person.withRevokedAt(person.meta().updatedAt()), person));
                }
            }
            // Their devices would otherwise stay, and never need a login again.
            people(provider, entities).forEach(person -> changes.add(new Change.Delete(People.TYPE, person.id())));
            entities.findAll(Groups.TYPE, Groups.BY_PROVIDER, provider.id())
                    .forEach(group -> changes.add(new Change.Delete(Groups.TYPE, group.id())));
            changes.add(new Change.Delete(ExternalJwtSigners.TYPE, provider.signerId()));
            return changes;
        }

        /** Other revoked devices lose their keys with their identities. A browser has none, and would simply come back. */
        private static boolean isKeptOut(Person person, Entities entities) {
            return !person.active()
                    || BrowserDevices.of(entities, person.id())
                            .flatMap(device -> entities.get(Identities.TYPE, device.id()))
                            .filter(browsers -> browsers.disabled(Instant.MAX))
                            .isPresent();
        }

        private static List<Person> people(SsoProvider provider, Entities entities) {
            return entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id());
        }
    }

    private static void unchanged(String field, Object before, Object after) {
        if (!before.equals(after)) {
            throw FieldRules.invalid(field, after, "it cannot be changed: add another provider");
        }
    }

    /**
     * Checks the settings by themselves.
     *
     * @throws ModelException if they are invalid
     */
    public static void check(SsoProvider provider) {
        if (!provider.name().matches("[a-z0-9][a-z0-9-]{0,39}")) {
            throw FieldRules.invalid(
                    "name", provider.name(), "expected 1 to 40 lower-case letters, digits and hyphens");
        }
        texts("clientId", List.of(provider.clientId()));
        texts("scopes", provider.scopes());
        texts("domains", provider.domains());
        texts("joinGroups", provider.joinGroups());
        texts("groupsClaim", FieldRules.optional(provider.groupsClaim()));
        texts("adminGroup", FieldRules.optional(provider.adminGroup()));
        if (provider.clientSecret() != null && provider.clientSecret().length() > MAX_LENGTH) {
            throw FieldRules.invalid("clientSecret", "***", "expected up to " + MAX_LENGTH + " characters");
        }
        for (String domain : provider.domains()) {
            if (!domain.matches("[^\\s@*/:,]+")) {
                throw FieldRules.invalid("domains", domain, "expected what follows the @, such as example.com");
            }
        }
        if (provider.anyone()
                != (provider.domains().isEmpty() && provider.joinGroups().isEmpty())) {
            throw FieldRules.invalid(
                    "anyone", provider.anyone(), "say who may join: by domain or group, or else anyone");
        }
        if (provider.loginPeriodSeconds() < MIN_PERIOD.toSeconds()
                || provider.loginPeriodSeconds() > MAX_PERIOD.toSeconds()) {
            throw FieldRules.invalid(
                    "loginPeriodSeconds", provider.loginPeriodSeconds(), "expected 1 minute to 365 days");
        }
        if (provider.deviceCodes() && provider.clientSecret() != null) {
            throw FieldRules.invalid("deviceCodes", true, "device codes need a client without a secret");
        }
        if (provider.preset() == Preset.GOOGLE) {
            checkGoogle(provider);
        }
    }

    private static void checkGoogle(SsoProvider provider) {
        if (provider.domains().isEmpty()) {
            throw FieldRules.invalid(
                    "domains", "", "every Google account gets a token, so name your Workspace's domain");
        }
        if (provider.clientSecret() == null) {
            throw FieldRules.invalid("clientSecret", "", "Google requires the client's secret");
        }
    }

    private static void texts(String field, List<String> values) {
        if (values.size() > MAX_VALUES) {
            throw FieldRules.invalid(field, values.size(), "expected up to " + MAX_VALUES + " values");
        }
        for (String value : values) {
            if (value.isBlank() || value.length() > MAX_LENGTH) {
                throw FieldRules.invalid(field, value, "expected 1 to " + MAX_LENGTH + " characters, not blank");
            }
        }
    }
}
