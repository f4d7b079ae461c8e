package io.zitipekko.node.controller;

import static io.zitipekko.node.controller.CarryRule.Outcome.CARRY_OVER;
import static io.zitipekko.node.controller.CarryRule.Outcome.CONFIRM;
import static io.zitipekko.node.controller.CarryRule.Outcome.HARMLESS;
import static io.zitipekko.node.controller.CarryRule.TAGS;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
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
 * A restore must not give back access that was removed after the backup. So it compares the backup with the <i>former data</i>: the data
 * that the restore replaces, which is <b>newer</b> than the backup. For each type of entity, a {@link CarryRule} here gives each
 * difference an outcome:
 *
 * <ul>
 *   <li>{@code CARRY_OVER}: the later change is applied again. A deleted identity stays deleted.
 *   <li>{@code HARMLESS}: the change is lost, which gives nobody more access. A new service is missing.
 *   <li>{@code CONFIRM}: an administrator decides. A deleted service may be just what the restore should bring back.
 * </ul>
 *
 * {@code ifDeleted} and {@code ifCreated} are about what happened after the backup. The other calls of a rule say which value a changed
 * field gets: the backup's, the former data's, the stricter of the two, or a merge. A change of any field that a rule does not name needs a confirmation.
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
                        .fromFormer("subject", "email", "displayName", "userName", "scimId", "profile", TAGS),
                grantsAccess(Groups.TYPE).fromFormer("name", "externalId"),
                deniesAccess(RevokedAccounts.TYPE).fromBackup("name", "email", "revokedAt", TAGS),
                grantsAccess(Identities.TYPE)
                        // A new identity that was then disabled is kept. Otherwise its CA or signer could enroll it
                        // again.
                        .ifCreated((identity, models) -> carryOverIf(identity.disabled(Instant.MAX)
                                && identity.type().equals(Identities.TYPE_DEFAULT)
                                && models.former()
                                        .get(Devices.TYPE, identity.id())
                                        .isEmpty()))
                        .stricterOf("admin", "permissions", "roleAttributes")
                        .merging(
                                values -> isDisabledLonger(values) ? values.former() : values.restored(),
                                "disabledAt",
                                "disabledUntil")
                        .fromFormer("externalId", TAGS)
                        .fromBackup(
                                "name",
                                "appData",
                                "defaultHostingPrecedence",
                                "defaultHostingCost",
                                "serviceHostingCosts",
                                "serviceHostingPrecedences"),
                grantsAccess(Devices.TYPE)
                        .ifDeleted(HARMLESS)
                        // A device that was revoked by itself must stay so when its person is let in again.
                        .merging(
                                values -> Devices.isRevoked(
                                                values.models().former(),
                                                values.entity().id())
                                        ? null
                                        : values.restored(),
                                "suspendedAt")
                        .fromBackup("invitation", "loggedOutAt")
                        .fromFormer(TAGS),
                deniesAccess(Logouts.TYPE)
                        .ifCreated((logout, models) -> carryOverIf(has(models, Identities.TYPE, logout.id())))
                        .fromFormer("at", "reason"));
    }

    /** Whether the former data disables it for longer. That does not count if only its person is blocked, which carries over by itself. */
    private static boolean isDisabledLonger(Values<Identity> values) {
        ModelView former = values.models().former();
        Identity identity = values.formerEntity();
        boolean suspended =
                Devices.owner(former, identity.id()).filter(Person::blocked).isPresent()
                        && !Devices.isRevoked(former, identity.id());
        return !suspended && disabledUntil(identity).isAfter(disabledUntil(values.entity()));
    }

    private static Instant disabledUntil(Identity identity) {
        return identity.disabledAt() == null
                ? Instant.MIN
                : Objects.requireNonNullElse(identity.disabledUntil(), Instant.MAX);
    }

    private static List<CarryRule<?>> credentials() {
        return List.of(
                grantsAccess(Enrollments.TYPE).fromFormer("token", "jwt", "expiresAt", "username", TAGS),
                grantsAccess(Authenticators.TYPE)
                        .ifCreated((authenticator, models) ->
                                carryOverIf(replacesAnother(authenticator.identityId(), models)))
                        .fromFormer("credential", TAGS),
                grantsAccess(Mfas.TYPE)
                        .ifCreated((mfa, models) -> carryOverIf(
                                mfa.identityId() != null
                                        ? has(models, Identities.TYPE, mfa.identityId())
                                        : has(models, People.TYPE, mfa.personId())))
                        .fromFormer(
                                "identityId",
                                "personId",
                                "verified",
                                "secret",
                                "recoveryCodes",
                                "lastStep",
                                "lastUse",
                                TAGS),
                grantsAccess(Accounts.TYPE).fromFormer("password", "totpSecret", "linkHash", "linkExpiresAt", TAGS),
                grantsAccess(SshKeys.TYPE).fromBackup("name"),
                grantsAccess(SshHosts.TYPE).fromFormer("key", "users"),
                grantsAccess(EnrollmentKeys.TYPE)
                        .stricterOf("roleAttributes", "expiresAt")
                        .fromFormer("maxUses", "uses", "secretHash")
                        .fromBackup("name"),
                grantsAccess(JoinRules.TYPE),
                // A new SCIM token also restricts: only the people whom the provider has pushed may then join.
                grantsAccess(ScimTokens.TYPE).ifCreated(CONFIRM).fromFormer("secretHash", TAGS),
                grantsAccess(Cas.TYPE)
                        .stricterOf(
                                "verified",
                                "authEnabled",
                                "ottEnrollmentEnabled",
                                "autoEnrollmentEnabled",
                                "identityRoles")
                        .fromBackup("name", "verificationToken", "identityNameFormat"),
                grantsAccess(ExternalJwtSigners.TYPE)
                        .ifDeleted((signer, models) -> has(
                                        models,
                                        SsoProviders.TYPE,
                                        new SsoProviderId(signer.id().value()))
                                ? HARMLESS
                                : CARRY_OVER)
                        .stricterOf("enabled", "enrollToCertEnabled", "enrollToTokenEnabled")
                        .fromFormer("certPem", "kid")
                        .fromBackup("name"),
                grantsAccess(Webhooks.TYPE).fromFormer("url", "secret").fromBackup("name", "format", "events"),
                grantsAccess(WebSecrets.TYPE)
                        .ifDeleted((secret, models) -> carryOverIf(!isDeletedService(secret.id(), models)))
                        .fromFormer("secret")
                        .fromBackup("name"),
                grantsAccess(WebKeys.TYPE)
                        .ifDeleted((key, models) -> carryOverIf(!isDeletedService(key.id(), models)))
                        .ifCreated((key, models) -> carryOverIf(has(models, Services.TYPE, key.id())))
                        .fromFormer("secret"),
                deniesAccess(KeyReplacements.TYPE).fromFormer("generation"),
                deniesAccess(RetiredKeys.TYPE),
                deniesAccess(SpentTokens.TYPE),
                // The restore ends all tokens that exist. Only a revocation without a time also ends later ones.
                deniesAccess(Revocations.TYPE)
                        .ifCreated((revocation, _) -> carryOverIf(
                                revocation.type() == Revocation.Type.IDENTITY && revocation.issuedBefore() == null))
                        .merging(
                                values -> values.formerEntity().issuedBefore() == null
                                        ? values.former()
                                        : values.restored(),
                                "issuedBefore",
                                "expiresAt")
                        .fromBackup("type", "identityId", "spared", TAGS));
    }

    /** Whether the identity has enrolled since the backup, or has a credential in place of a deleted one. */
    private static boolean replacesAnother(IdentityId identity, Models models) {
        ModelView backup = models.backup();
        return has(models, Identities.TYPE, identity)
                && (backup.get(Identities.TYPE, identity).isEmpty()
                        || backup.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, identity).stream()
                                .anyMatch(old -> models.former()
                                        .get(Enrollments.TYPE, old.id())
                                        .isEmpty())
                        || backup.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity).stream()
                                .anyMatch(old -> models.former()
                                        .get(Authenticators.TYPE, old.id())
                                        .isEmpty()));
    }

    private static List<CarryRule<?>> routers() {
        return List.of(
                grantsAccess(EdgeRouters.TYPE)
                        .stricterOf("roleAttributes", "tunnelerEnabled")
                        .setIfEither("disabled", "noTraversal")
                        .fromFormer(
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
                        .fromFormer("limit", "expiresAt", "token", "allowedNames")
                        .fromBackup("name", "rollout"),
                grantsAccess(OwnEnds.TYPE)
                        .ifCreated(
                                (mark, models) -> carryOverIf(has(models, Authenticators.TYPE, mark.authenticatorId())
                                        || has(models, EdgeRouters.TYPE, mark.routerId()))),
                // The recovery of a restored cluster removes the members that the backup knows, except the restored
                // one.
                deniesAccess(RemovedControllers.TYPE)
                        .ifCreated((removed, models) -> carryOverIf(!has(models, Controllers.TYPE, removed.id())))
                        .fromBackup("beingAdded", TAGS));
    }

    private static List<CarryRule<?>> access() {
        return List.of(
                grantsAccess(Grants.TYPE).stricterOf("expiresAt"),
                grantsAccess(Services.TYPE)
                        .ifDeleted(CONFIRM)
                        .stricterOf("roleAttributes")
                        .fromBackup("name", "terminatorStrategy", "maxIdleTimeMillis"),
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
                        .merging(values -> roles(values, ServicePolicy::semantic, Identities.TYPE), "identityRoles")
                        .merging(values -> roles(values, ServicePolicy::semantic, Services.TYPE), "serviceRoles")
                        .fromBackup("name"),
                grantsAccess(EdgeRouterPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, List.of(), models))
                        .merging(values -> roles(values, EdgeRouterPolicy::semantic, Identities.TYPE), "identityRoles")
                        .merging(
                                values -> roles(values, EdgeRouterPolicy::semantic, EdgeRouters.TYPE),
                                "edgeRouterRoles")
                        .fromBackup("name"),
                grantsAccess(ServiceEdgeRouterPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        .merging(
                                values -> roles(values, ServiceEdgeRouterPolicy::semantic, Services.TYPE),
                                "serviceRoles")
                        .merging(
                                values -> roles(values, ServiceEdgeRouterPolicy::semantic, EdgeRouters.TYPE),
                                "edgeRouterRoles")
                        .fromBackup("name"),
                grantsAccess(RequestPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        .merging(values -> roles(values, _ -> Semantic.ANY_OF, Services.TYPE), "serviceRoles")
                        .merging(
                                values -> roles(values, _ -> Semantic.ANY_OF, Identities.TYPE),
                                "requesterRoles",
                                "approverRoles")
                        .stricterOf("maxDurationSeconds")
                        .fromBackup("name"),
                // A policy may select a new check by its attribute.
                CarryRule.of(PostureChecks.TYPE).ifDeleted(HARMLESS).fromBackup("name", "version"));
    }

    /** A policy that has gone with its service comes back with it. */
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

    /** Merges a policy's list of roles, so that it selects only what both the backup's list and the former one select. */
    private static <E> @Nullable Object roles(
            Values<E> values, Function<E, Semantic> semantic, EntityType<?> selected) {
        List<String> restored = texts(values.restored());
        List<String> former = texts(values.former());
        if (semantic.apply(values.entity()) != semantic.apply(values.formerEntity())
                || former.contains(RoleExpression.ALL)) {
            return restored;
        }
        if (restored.contains(RoleExpression.ALL)) {
            return former.stream()
                    .filter(role -> !role.startsWith("@")
                            || has(values.models(), selected, selected.idOf().apply(role.substring(1))))
                    .toList();
        }
        // With AllOf, each further attribute selects less. So if both lists have attributes, the result needs them all.
        boolean joinsAttributes = semantic.apply(values.entity()) == Semantic.ALL_OF
                && restored.stream().anyMatch(CarryRules::isAttribute)
                && former.stream().anyMatch(CarryRules::isAttribute);
        Set<String> inFormer = Set.copyOf(former);
        Predicate<String> stays = role -> {
            if (inFormer.contains(role)) {
                return true;
            }
            if (isAttribute(role)) {
                return joinsAttributes;
            }
            // A deleted service keeps its place, because its return needs a confirmation anyway.
            return selected == Services.TYPE && isDeletedService(new ServiceId(role.substring(1)), values.models());
        };
        Stream<String> added = joinsAttributes ? former.stream().filter(CarryRules::isAttribute) : Stream.empty();
        return Stream.concat(restored.stream().filter(stays), added).distinct().toList();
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
                // A deleted policy had no identities left, and their moves count as changes of the identities.
                grantsAccess(AuthPolicies.TYPE).ifDeleted(HARMLESS).fromBackup("name"),
                CarryRule.of(SsoProviders.TYPE).fromFormer("clientSecret").fromBackup("name"),
                deniesAccess(StrictModes.TYPE),
                deniesAccess(VouchingModes.TYPE),
                grantsAccess(DirectModes.TYPE));
    }

    private static boolean isDeletedService(EntityId service, Models models) {
        return models.former().get(Services.TYPE, service).isEmpty();
    }

    private static boolean has(Models models, EntityType<?> type, @Nullable EntityId id) {
        return id != null && models.current().get(type, id).isPresent();
    }
}
