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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CarryRule} of each type. What belongs to somebody stays ended. A service, a config or a provider may be what the restore
 * should bring back, so its changes need a confirmation.
 */
final class CarryRules {
    /** In the order of their use. People come first, because the writer brings their devices in step. */
    static final List<CarryRule<?>> ALL = Stream.of(people(), credentials(), routers(), access(), settings())
            .flatMap(List::stream)
            .toList();

    /** The types of which the backup's state gives nobody more access, or follows from other types. */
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
    private static <E extends Entity> CarryRule<E> giving(EntityType<E> type) {
        return CarryRule.of(type).ifDeleted(CARRY_OVER).ifCreated(HARMLESS);
    }

    /** For a type whose entities take access away. */
    private static <E extends Entity> CarryRule<E> barring(EntityType<E> type) {
        return CarryRule.of(type).ifDeleted(HARMLESS).ifCreated(CARRY_OVER);
    }

    private static Outcome carryOverIf(boolean condition) {
        return condition ? CARRY_OVER : HARMLESS;
    }

    private static List<CarryRule<?>> people() {
        return List.of(
                giving(People.TYPE)
                        // Otherwise they could join as somebody new.
                        .ifCreated((person, _) -> carryOverIf(
                                person.blocked() || People.loggedOutAt(person).isAfter(Instant.MIN)))
                        .lowest("loginGroups", "scimGroups", "localGroups", "active")
                        .ending("revokedAt")
                        .taking("subject", "email", "displayName", "userName", "scimId", "profile", TAGS),
                giving(Groups.TYPE).taking("name", "externalId"),
                barring(RevokedAccounts.TYPE).keeping("name", "email", "revokedAt", TAGS),
                giving(Identities.TYPE)
                        // Otherwise its CA or its signer could enroll it as a new one.
                        .ifCreated((identity, models) -> carryOverIf(identity.disabled(Instant.MAX)
                                && identity.type().equals(Identities.TYPE_DEFAULT)
                                && models.former()
                                        .get(Devices.TYPE, identity.id())
                                        .isEmpty()))
                        .lowest("admin", "permissions", "roleAttributes")
                        .merging(
                                values -> isShutOutLonger(values) ? values.former() : values.restored(),
                                "disabledAt",
                                "disabledUntil")
                        .taking("externalId", TAGS)
                        .keeping(
                                "name",
                                "appData",
                                "defaultHostingPrecedence",
                                "defaultHostingCost",
                                "serviceHostingCosts",
                                "serviceHostingPrecedences"),
                giving(Devices.TYPE)
                        .ifDeleted(HARMLESS)
                        // A device that was revoked by itself must stay so when its person is let in again.
                        .merging(
                                values -> Devices.isRevoked(
                                                values.models().former(),
                                                values.entity().id())
                                        ? null
                                        : values.restored(),
                                "suspendedAt")
                        .keeping("invitation", "loggedOutAt")
                        .taking(TAGS),
                barring(Logouts.TYPE)
                        .ifCreated((logout, models) -> carryOverIf(has(models, Identities.TYPE, logout.id())))
                        .taking("at", "reason"));
    }

    /** A device whose person is blocked is disabled by the writer, and enabled again with that person. */
    private static boolean isShutOutLonger(Values<Identity> values) {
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
                giving(Enrollments.TYPE).taking("token", "jwt", "expiresAt", "username", TAGS),
                giving(Authenticators.TYPE)
                        .ifCreated((authenticator, models) ->
                                carryOverIf(replacesAnother(authenticator.identityId(), models)))
                        .taking("credential", TAGS),
                giving(Mfas.TYPE)
                        .ifCreated((mfa, models) -> carryOverIf(
                                mfa.identityId() != null
                                        ? has(models, Identities.TYPE, mfa.identityId())
                                        : has(models, People.TYPE, mfa.personId())))
                        .taking(
                                "identityId",
                                "personId",
                                "verified",
                                "secret",
                                "recoveryCodes",
                                "lastStep",
                                "lastUse",
                                TAGS),
                giving(Accounts.TYPE).taking("password", "totpSecret", "linkHash", "linkExpiresAt", TAGS),
                giving(SshKeys.TYPE).keeping("name"),
                giving(SshHosts.TYPE).taking("key", "users"),
                giving(EnrollmentKeys.TYPE)
                        .lowest("roleAttributes", "expiresAt")
                        .taking("maxUses", "uses", "secretHash")
                        .keeping("name"),
                giving(JoinRules.TYPE),
                // With a token, only the people whom the provider has pushed may join.
                giving(ScimTokens.TYPE).ifCreated(CONFIRM).taking("secretHash", TAGS),
                giving(Cas.TYPE)
                        .lowest(
                                "verified",
                                "authEnabled",
                                "ottEnrollmentEnabled",
                                "autoEnrollmentEnabled",
                                "identityRoles")
                        .keeping("name", "verificationToken", "identityNameFormat"),
                giving(ExternalJwtSigners.TYPE)
                        .ifDeleted((signer, models) -> has(
                                        models,
                                        SsoProviders.TYPE,
                                        new SsoProviderId(signer.id().value()))
                                ? HARMLESS
                                : CARRY_OVER)
                        .lowest("enabled", "enrollToCertEnabled", "enrollToTokenEnabled")
                        .taking("certPem", "kid")
                        .keeping("name"),
                giving(Webhooks.TYPE).taking("url", "secret").keeping("name", "format", "events"),
                giving(WebSecrets.TYPE)
                        .ifDeleted((secret, models) -> carryOverIf(!isDeletedService(secret.id(), models)))
                        .taking("secret")
                        .keeping("name"),
                giving(WebKeys.TYPE)
                        .ifDeleted((key, models) -> carryOverIf(!isDeletedService(key.id(), models)))
                        .ifCreated((key, models) -> carryOverIf(has(models, Services.TYPE, key.id())))
                        .taking("secret"),
                barring(KeyReplacements.TYPE).taking("generation"),
                barring(RetiredKeys.TYPE),
                barring(SpentTokens.TYPE),
                // The restore ends all tokens that exist. Only a revocation without a time also ends later ones.
                barring(Revocations.TYPE)
                        .ifCreated((revocation, _) -> carryOverIf(
                                revocation.type() == Revocation.Type.IDENTITY && revocation.issuedBefore() == null))
                        .merging(
                                values -> values.formerEntity().issuedBefore() == null
                                        ? values.former()
                                        : values.restored(),
                                "issuedBefore",
                                "expiresAt")
                        .keeping("type", "identityId", "spared", TAGS));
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
                giving(EdgeRouters.TYPE)
                        .lowest("roleAttributes", "tunnelerEnabled")
                        .ending("disabled", "noTraversal")
                        .taking(
                                "verified",
                                "fingerprint",
                                "certPem",
                                "unverifiedFingerprint",
                                "unverifiedCertPem",
                                "allowedNames",
                                TAGS)
                        .keeping("name", "cost", "appData", "fleet"),
                barring(RetiredRouters.TYPE).keeping("name", "expiresAt"),
                giving(TrustedRouters.TYPE).keeping("controller"),
                giving(Fleets.TYPE)
                        .lowest("roleAttributes")
                        .taking("limit", "expiresAt", "token", "allowedNames")
                        .keeping("name", "rollout"),
                giving(OwnEnds.TYPE)
                        .ifCreated(
                                (mark, models) -> carryOverIf(has(models, Authenticators.TYPE, mark.authenticatorId())
                                        || has(models, EdgeRouters.TYPE, mark.routerId()))),
                // The recovery of a restored cluster removes the members that the backup knows, except the restored
                // one.
                barring(RemovedControllers.TYPE)
                        .ifCreated((removed, models) -> carryOverIf(!has(models, Controllers.TYPE, removed.id())))
                        .keeping("beingAdded", TAGS));
    }

    private static List<CarryRule<?>> access() {
        return List.of(
                giving(Grants.TYPE).lowest("expiresAt"),
                giving(Services.TYPE)
                        .ifDeleted(CONFIRM)
                        .lowest("roleAttributes")
                        .keeping("name", "terminatorStrategy", "maxIdleTimeMillis"),
                giving(Configs.TYPE).ifDeleted(HARMLESS).keeping("name"),
                giving(Terminators.TYPE)
                        .ifDeleted(
                                (terminator, models) -> carryOverIf(!isDeletedService(terminator.serviceId(), models)))
                        .keeping("cost", "precedence"),
                giving(ServicePolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        // Its posture checks also apply to grants.
                        .ifCreated(
                                (policy, _) -> policy.postureCheckRoles().isEmpty() || ServicePolicies.isOfGrant(policy)
                                        ? HARMLESS
                                        : CONFIRM)
                        .merging(values -> roles(values, ServicePolicy::semantic, Identities.TYPE), "identityRoles")
                        .merging(values -> roles(values, ServicePolicy::semantic, Services.TYPE), "serviceRoles")
                        .keeping("name"),
                giving(EdgeRouterPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, List.of(), models))
                        .merging(values -> roles(values, EdgeRouterPolicy::semantic, Identities.TYPE), "identityRoles")
                        .merging(
                                values -> roles(values, EdgeRouterPolicy::semantic, EdgeRouters.TYPE),
                                "edgeRouterRoles")
                        .keeping("name"),
                giving(ServiceEdgeRouterPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        .merging(
                                values -> roles(values, ServiceEdgeRouterPolicy::semantic, Services.TYPE),
                                "serviceRoles")
                        .merging(
                                values -> roles(values, ServiceEdgeRouterPolicy::semantic, EdgeRouters.TYPE),
                                "edgeRouterRoles")
                        .keeping("name"),
                giving(RequestPolicies.TYPE)
                        .ifDeleted((policy, models) -> ofDeletedPolicy(policy, policy.serviceRoles(), models))
                        .merging(values -> roles(values, _ -> Semantic.ANY_OF, Services.TYPE), "serviceRoles")
                        .merging(
                                values -> roles(values, _ -> Semantic.ANY_OF, Identities.TYPE),
                                "requesterRoles",
                                "approverRoles")
                        .lowest("maxDurationSeconds")
                        .keeping("name"),
                // A policy may select a new check by its attribute.
                CarryRule.of(PostureChecks.TYPE).ifDeleted(HARMLESS).keeping("name", "version"));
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

    /** The roles that select only what both lists select. A deleted service keeps its place, because it needs a confirmation itself. */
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
        // With AllOf, each further attribute selects less, and a list without one selects nothing by attributes.
        boolean adds = semantic.apply(values.entity()) == Semantic.ALL_OF
                && Stream.of(restored, former).allMatch(roles -> roles.stream().anyMatch(role -> role.startsWith("#")));
        Set<String> inFormer = Set.copyOf(former);
        return Stream.concat(restored.stream(), former.stream().filter(role -> adds && role.startsWith("#")))
                .filter(role -> inFormer.contains(role)
                        || (role.startsWith("#")
                                ? adds
                                : selected == Services.TYPE
                                        && isDeletedService(new ServiceId(role.substring(1)), values.models())))
                .distinct()
                .toList();
    }

    private static List<String> texts(@Nullable Object list) {
        return ((List<?>) Objects.requireNonNull(list))
                .stream().map(String.class::cast).toList();
    }

    private static List<CarryRule<?>> settings() {
        return List.of(
                // Whoever has moved to another policy is a change of their identity.
                giving(AuthPolicies.TYPE).ifDeleted(HARMLESS).keeping("name"),
                CarryRule.of(SsoProviders.TYPE).taking("clientSecret").keeping("name"),
                barring(StrictModes.TYPE),
                barring(VouchingModes.TYPE),
                giving(DirectModes.TYPE));
    }

    private static boolean isDeletedService(EntityId service, Models models) {
        return models.former().get(Services.TYPE, service).isEmpty();
    }

    private static boolean has(Models models, EntityType<?> type, @Nullable EntityId id) {
        return id != null && models.current().get(type, id).isPresent();
    }
}
