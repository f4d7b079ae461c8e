package io.zitipekko.node.controller;

import static io.zitipekko.node.controller.CarryRule.Outcome.CARRY_OVER;
import static io.zitipekko.node.controller.CarryRule.Outcome.CONFIRM;
import static io.zitipekko.node.controller.CarryRule.Outcome.HARMLESS;
import static io.zitipekko.node.controller.CarryRule.TAGS;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.Companies;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.DirectModes;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.EnrollmentKeys;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.actors.model.type.HistoryPeriods;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.type.WebKeys;
import io.zitipekko.actors.model.type.Webhooks;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.access.JobIdentities;
import io.zitipekko.actors.model.type.access.JoinRules;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.FormerNames;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.actors.model.type.trust.RetiredRouters;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.type.trust.VouchingModes;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import io.zitipekko.actors.model.type.web.WebSecrets;
import io.zitipekko.node.controller.CarryRule.Models;
import io.zitipekko.node.controller.CarryRule.Outcome;
import io.zitipekko.node.controller.CarryRule.Values;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A restore must not give back access that was removed after the backup. So it compares the backup with the <i>newer</i> data
 * that it replaces. For each type of entity, a {@link CarryRule} here gives each difference an outcome:
 *
 * <ul>
 *   <li>{@code CARRY_OVER}: the later change is applied again. A deleted identity stays deleted.
 *   <li>{@code HARMLESS}: the change is lost, which gives nobody more access. A new service is missing.
 *   <li>{@code CONFIRM}: an administrator decides. A deleted service may be just what the restore should bring back.
 * </ul>
 *
 * {@code ifDeleted} and {@code ifCreated} are about what happened after the backup. The other calls say which value a changed field gets:
 * {@code fromBackup}, {@code fromNewer}, the {@code stricterOf} the two, {@code setIfEither} has it set, or a custom {@code merging}.
 * Whatever a rule leaves out, be it a deletion, a creation or a field, is {@code CONFIRM}.
 */
final class CarryRules {
    /** Applied in this order. People come first, because a change of a person also changes their devices. */
    static final List<CarryRule<?>> ALL = Stream.of(people(), credentials(), routers(), access(), settings())
            .flatMap(List::stream)
            .toList();

    /** These types need no rule: they decide no access, or follow from other types. */
    static final Set<EntityType<?>> HARMLESS_TYPES = Set.of(
            AccessRequests.TYPE,
            Companies.TYPE,
            ConfigTypes.TYPE,
            Controllers.TYPE,
            FormerNames.TYPE,
            HistoryLosses.TYPE,
            HistoryPeriods.TYPE,
            JobIdentities.TYPE,
            RouterExclusions.TYPE);

    private CarryRules() {}

    /** For a type whose entities give access: one that was deleted stays so, and a new one may be missing. */
    private static <E extends Entity> CarryRule<E> grantsAccess(EntityType<E> type) {
        return CarryRule.of(type).ifDeleted(CARRY_OVER).ifCreated(HARMLESS);
    }

    /** For a type whose entities take access away. */
    private static <E extends Entity> CarryRule<E> deniesAccess(EntityType<E> type) {
        return CarryRule.of(type).ifDeleted(HARMLESS).ifCreated(CARRY_OVER);
    }

    private static Outcome carryOverIf(boolean condition) {
        return condition ? CARRY_OVER : HARMLESS;
    }

    private static List<CarryRule<?>> people() {
        return List.of(
                grantsAccess(People.TYPE)
                        // A new person who was then blocked or logged out is kept. Otherwise they could join again.
                        .ifCreated((person, _) -> carryOverIf(
                                person.blocked() || People.loggedOutAt(person).isAfter(Instant.MIN)))
                        .stricterOf("loginGroups", "scimGroups", "localGroups", "active")
                        .setIfEither("revokedAt")
                        .fromNewer("subject", "email", "displayName", "userName", "scimId", "profile", TAGS),
                grantsAccess(Groups.TYPE).fromNewer("name", "externalId"),
                deniesAccess(RevokedAccounts.TYPE).fromBackup("name", "email", "revokedAt", TAGS),
                grantsAccess(Identities.TYPE)
                        .ifCreated((identity, models) -> carryOverIf(couldEnrollAgain(identity, models)))
                        .stricterOf("admin", "permissions", "roleAttributes")
                        .merging(
                                values -> isDisabledLonger(values) ? values.newerValue() : values.backupValue(),
                                "disabledAt",
                                "disabledUntil")
                        .fromNewer("externalId", TAGS)
                        .fromBackup(
                                "name",
                                "appData",
                                "defaultHostingPrecedence",
                                "defaultHostingCost",
                                "serviceHostingCosts",
                                "serviceHostingPrecedences"),
                grantsAccess(Devices.TYPE)
                        // The rule of its identity decides about a deleted device.
                        .ifDeleted(HARMLESS)
                        .merging(CarryRules::suspendedAtUnlessRevoked, "suspendedAt")
                        .fromBackup("invitation", "loggedOutAt")
                        .fromNewer(TAGS),
                deniesAccess(Logouts.TYPE)
                        .ifCreated((logout, models) ->
                                carryOverIf(existsAfterRestore(models, Identities.TYPE, logout.id())))
                        .fromNewer("at", "reason"));
    }

    /** Whether it is disabled, and its CA or signer would enroll it again if it were lost. A person's device needs that person's login. */
    private static boolean couldEnrollAgain(Identity identity, Models models) {
        return identity.disabledAt() != null
                && identity.type().equals(Identities.TYPE_DEFAULT)
                && models.newer().get(Devices.TYPE, identity.id()).isEmpty();
    }

    /** {@code suspendedAt} marks a device that is enabled again when its person is unblocked. One that was revoked itself loses that mark. */
    private static @Nullable Object suspendedAtUnlessRevoked(Values<Device> values) {
        return Devices.isRevoked(values.models().newer(), values.backupEntity().id()) ? null : values.backupValue();
    }

    /** Whether the newer data disables it for longer. That does not count if only its person is blocked, which carries over by itself. */
    private static boolean isDisabledLonger(Values<Identity> values) {
        ModelView newer = values.models().newer();
        Identity identity = values.newerEntity();
        boolean suspended =
                Devices.owner(newer, identity.id()).filter(Person::blocked).isPresent()
                        && !Devices.isRevoked(newer, identity.id());
        return !suspended && disabledUntil(identity).isAfter(disabledUntil(values.backupEntity()));
    }

    private static Instant disabledUntil(Identity identity) {
        return identity.disabledAt() == null
                ? Instant.MIN
                : Objects.requireNonNullElse(identity.disabledUntil(), Instant.MAX);
    }

    private static List<CarryRule<?>> credentials() {
        return List.of(
                grantsAccess(Enrollments.TYPE).fromNewer("token", "jwt", "expiresAt", "username", TAGS),
                grantsAccess(Authenticators.TYPE)
                        .ifCreated((authenticator, models) ->
                                carryOverIf(replacesAnother(authenticator.identityId(), models)))
                        .fromNewer("credential", TAGS),
                grantsAccess(Mfas.TYPE)
                        .ifCreated((mfa, models) -> carryOverIf(
                                mfa.identityId() != null
                                        ? existsAfterRestore(models, Identities.TYPE, mfa.identityId())
                                        : existsAfterRestore(models, People.TYPE, mfa.personId())))
                        .fromNewer(
                                "identityId",
                                "personId",
                                "verified",
                                "secret",
                                "recoveryCodes",
                                "lastStep",
                                "lastUse",
                                TAGS),
                grantsAccess(Accounts.TYPE).fromNewer("password", "totpSecret", "linkHash", "linkExpiresAt", TAGS),
                grantsAccess(SshKeys.TYPE).fromBackup("name"),
                grantsAccess(SshHosts.TYPE).fromNewer("key", "users"),
                grantsAccess(EnrollmentKeys.TYPE)
                        .stricterOf("roleAttributes", "expiresAt")
                        .fromNewer("maxUses", "uses", "secretHash")
                        .fromBackup("name"),
                grantsAccess(JoinRules.TYPE),
                // A new SCIM token also restricts: only the people whom the provider has pushed may then join.
                grantsAccess(ScimTokens.TYPE).ifCreated(CONFIRM).fromNewer("secretHash", TAGS),
                grantsAccess(Cas.TYPE)
                        .stricterOf(
                                "verified",
                                "authEnabled",
                                "ottEnrollmentEnabled",
                                "autoEnrollmentEnabled",
                                "identityRoles")
                        .fromBackup("name", "verificationToken", "identityNameFormat"),
                grantsAccess(ExternalJwtSigners.TYPE)
                        // The signer of an SSO provider shares its fate, which needs a confirmation.
                        .ifDeleted((signer, models) -> carryOverIf(!existsAfterRestore(
                                models,
                                SsoProviders.TYPE,
                                new SsoProviderId(signer.id().value()))))
                        .stricterOf("enabled", "enrollToCertEnabled", "enrollToTokenEnabled")
                        .fromNewer("certPem", "kid")
                        .fromBackup("name"),
                grantsAccess(Webhooks.TYPE).fromNewer("url", "secret").fromBackup("name", "format", "events"),
                grantsAccess(WebSecrets.TYPE)
                        .ifDeleted((secret, models) -> carryOverIf(!isDeletedService(secret.id(), models)))
                        .fromNewer("secret")
                        .fromBackup("name"),
                grantsAccess(WebKeys.TYPE)
                        .ifDeleted((key, models) -> carryOverIf(!isDeletedService(key.id(), models)))
                        .ifCreated((key, models) -> carryOverIf(existsAfterRestore(models, Services.TYPE, key.id())))
                        .fromNewer("secret"),
                deniesAccess(KeyReplacements.TYPE).fromNewer("generation"),
                deniesAccess(RetiredKeys.TYPE),
                deniesAccess(SpentTokens.TYPE),
                // A restore invalidates all existing tokens. So only a revocation without issuedBefore must carry over,
                // because it also covers future tokens.
                deniesAccess(Revocations.TYPE)
                        .ifCreated((revocation, _) -> carryOverIf(
                                revocation.type() == Revocation.Type.IDENTITY && revocation.issuedBefore() == null))
                        .merging(
                                values -> values.newerEntity().issuedBefore() == null
                                        ? values.newerValue()
                                        : values.backupValue(),
                                "issuedBefore",
                                "expiresAt")
                        .fromBackup("type", "identityId", "spared", TAGS));
    }

    /** Whether the identity has enrolled since the backup, or has a credential in place of a deleted one. */
    private static boolean replacesAnother(IdentityId identity, Models models) {
        ModelView backup = models.backup();
        return existsAfterRestore(models, Identities.TYPE, identity)
                && (backup.get(Identities.TYPE, identity).isEmpty()
                        || backup.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, identity).stream()
                                .anyMatch(old -> models.newer()
                                        .get(Enrollments.TYPE, old.id())
                                        .isEmpty())
                        || backup.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity).stream()
                                .anyMatch(old -> models.newer()
                                        .get(Authenticators.TYPE, old.id())
                                        .isEmpty()));
    }

    private static List<CarryRule<?>> routers() {
        return List.of(
                grantsAccess(EdgeRouters.TYPE)
                        .stricterOf("roleAttributes", "tunnelerEnabled")
                        .setIfEither("disabled", "noTraversal")
                        .fromNewer(
                                "verified",
                                "fingerprint",
                                "certPem",
                                "unverifiedFingerprint",
                                "unverifiedCertPem",
                                "allowedNames",
                                TAGS)
                        .fromBackup("name", "cost", "appData", "fleet"),
                deniesAccess(RetiredRouters.TYPE).fromBackup("name", "expiresAt"),
                grantsAccess(TrustedRouters.TYPE).fromBackup("controller"),
                grantsAccess(Fleets.TYPE)
                        .stricterOf("roleAttributes")
                        .fromNewer("limit", "expiresAt", "token", "allowedNames")
                        .fromBackup("name", "rollout"),
                grantsAccess(OwnEnds.TYPE)
                        .ifCreated((mark, models) ->
                                carryOverIf(existsAfterRestore(models, Authenticators.TYPE, mark.authenticatorId())
                                        || existsAfterRestore(models, EdgeRouters.TYPE, mark.routerId()))),
                // The cluster's recovery itself removes the other controllers that the backup knows.
                // So only the removal of one that joined later must carry over.
                deniesAccess(RemovedControllers.TYPE)
                        .ifCreated((removed, models) ->
                                carryOverIf(!existsAfterRestore(models, Controllers.TYPE, removed.id())))
                        .fromBackup("beingAdded", TAGS));
    }

    private static List<CarryRule<?>> access() {
        return List.of(
                grantsAccess(Grants.TYPE).stricterOf("expiresAt"),
                grantsAccess(Services.TYPE)
                        .ifDeleted(CONFIRM)
                        .stricterOf("roleAttributes")
                        .fromBackup("name", "terminatorStrategy", "maxIdleTimeMillis"),
                // A config alone gives no access. Its use by a service is a change of that service.
                grantsAccess(Configs.TYPE).ifDeleted(HARMLESS).fromBackup("name"),
                grantsAccess(Terminators.TYPE)
                        .ifDeleted(
                                (terminator, models) -> carryOverIf(!isDeletedService(terminator.serviceId(), models)))
                        .fromBackup("cost", "precedence"),
                grantsAccess(ServicePolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        // A new policy with posture checks also restricts, because grants must pass them.
                        .ifCreated(
                                (policy, _) -> policy.postureCheckRoles().isEmpty() || ServicePolicies.isOfGrant(policy)
                                        ? HARMLESS
                                        : CONFIRM)
                        .merging(
                                values -> intersectRoles(values, ServicePolicy::semantic, Identities.TYPE),
                                "identityRoles")
                        .merging(
                                values -> intersectRoles(values, ServicePolicy::semantic, Services.TYPE),
                                "serviceRoles")
                        .fromBackup("name"),
                grantsAccess(EdgeRouterPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, List.of(), models))
                        .merging(
                                values -> intersectRoles(values, EdgeRouterPolicy::semantic, Identities.TYPE),
                                "identityRoles")
                        .merging(
                                values -> intersectRoles(values, EdgeRouterPolicy::semantic, EdgeRouters.TYPE),
                                "edgeRouterRoles")
                        .fromBackup("name"),
                grantsAccess(ServiceEdgeRouterPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        .merging(
                                values -> intersectRoles(values, ServiceEdgeRouterPolicy::semantic, Services.TYPE),
                                "serviceRoles")
                        .merging(
                                values -> intersectRoles(values, ServiceEdgeRouterPolicy::semantic, EdgeRouters.TYPE),
                                "edgeRouterRoles")
                        .fromBackup("name"),
                grantsAccess(RequestPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        .merging(values -> intersectRoles(values, _ -> Semantic.ANY_OF, Services.TYPE), "serviceRoles")
                        .merging(
                                values -> intersectRoles(values, _ -> Semantic.ANY_OF, Identities.TYPE),
                                "requesterRoles",
                                "approverRoles")
                        .stricterOf("maxDurationSeconds")
                        .fromBackup("name"),
                CarryRule.of(PostureChecks.TYPE)
                        .ifDeleted(HARMLESS)
                        // A new check may restrict access, because a policy can select it by its attribute.
                        .ifCreated(CONFIRM)
                        .fromBackup("name", "version"));
    }

    /** If the policy's service was deleted too, an administrator decides about both. Otherwise the policy stays deleted. */
    private static Outcome ofDeletedPolicy(Entity policy, List<String> serviceRoles, Models models) {
        Stream<EntityId> named = serviceRoles.stream()
                .filter(role -> role.startsWith("@"))
                .map(role -> new ServiceId(role.substring(1)));
        Stream<EntityId> exposed = Stream.ofNullable(policy.meta().tags().get(Services.EXPOSED_TAG))
                .flatMap(name -> models.backup().find(Services.TYPE, Services.BY_NAME, name.toString()).stream())
                .map(Service::id);
        return Stream.concat(named, exposed).anyMatch(service -> isDeletedService(service, models))
                ? CONFIRM
                : CARRY_OVER;
    }

    /** Merges a policy's list of roles, so that it selects only what both the backup's list and the newer one select. */
    private static <E> @Nullable Object intersectRoles(
            Values<E> values, Function<E, Semantic> semantic, EntityType<?> selected) {
        List<String> backup = texts(values.backupValue());
        List<String> newer = texts(values.newerValue());
        // A changed semantic needs a confirmation anyway.
        if (semantic.apply(values.backupEntity()) != semantic.apply(values.newerEntity())
                || newer.contains(RoleExpression.ALL)) {
            return backup;
        }
        if (backup.contains(RoleExpression.ALL)) {
            return newer.stream()
                    .filter(role -> !role.startsWith("@")
                            || existsAfterRestore(
                                    values.models(), selected, selected.idOf().apply(role.substring(1))))
                    .toList();
        }
        // With AllOf, each further attribute selects less. So if both lists have attributes, the result needs them all.
        boolean joinsAttributes = semantic.apply(values.backupEntity()) == Semantic.ALL_OF
                && backup.stream().anyMatch(CarryRules::isAttribute)
                && newer.stream().anyMatch(CarryRules::isAttribute);
        Set<String> inNewer = Set.copyOf(newer);
        Predicate<String> stays = role -> {
            if (inNewer.contains(role)) {
                return true;
            }
            if (isAttribute(role)) {
                return joinsAttributes;
            }
            // A deleted service keeps its place, because its return needs a confirmation anyway.
            return selected == Services.TYPE && isDeletedService(new ServiceId(role.substring(1)), values.models());
        };
        Stream<String> added = joinsAttributes ? newer.stream().filter(CarryRules::isAttribute) : Stream.empty();
        return Stream.concat(backup.stream().filter(stays), added).distinct().toList();
    }

    private static boolean isAttribute(String role) {
        return role.startsWith("#");
    }

    private static List<String> texts(@Nullable Object list) {
        return ((List<?>) Objects.requireNonNull(list))
                .stream().map(String.class::cast).toList();
    }

    private static List<CarryRule<?>> settings() {
        return List.of(
                // Only an unused policy can be deleted.
                // An identity's switch to another one is a change of the identity.
                grantsAccess(AuthPolicies.TYPE).ifDeleted(HARMLESS).fromBackup("name"),
                CarryRule.of(SsoProviders.TYPE).fromNewer("clientSecret").fromBackup("name"),
                deniesAccess(StrictModes.TYPE),
                deniesAccess(VouchingModes.TYPE),
                grantsAccess(DirectModes.TYPE));
    }

    private static boolean isDeletedService(EntityId service, Models models) {
        return models.newer().get(Services.TYPE, service).isEmpty();
    }

    /** Whether it is in the backup, with what earlier rules have carried over. That is why the order of the rules matters. */
    private static boolean existsAfterRestore(Models models, EntityType<?> type, @Nullable EntityId id) {
        return id != null && models.current().get(type, id).isPresent();
    }
}
