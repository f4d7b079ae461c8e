package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.PostureData;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EdgeRouterPolicyId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.id.ServiceEdgeRouterPolicyId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.bodies.destination.ExceptedTargets;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The entities whose rights a commit may have reduced. Circuits, terminators and connections that depend on one of them
 * must be checked again; all others need no check. The set may contain too many entities, but never too few. Its cost
 * depends on the size of the change, not on the size of the model.
 *
 * @param everything whether some changes are unknown, so that everything must be checked again
 * @param concerned ids of identities, services, routers, API sessions, service sessions and revocations
 */
public record LostAccess(boolean everything, Set<EntityId> concerned) {
    private static final Set<EntityType<?>> KINDS = Set.of(
            Identities.TYPE,
            Services.TYPE,
            Configs.TYPE,
            EdgeRouters.TYPE,
            Authenticators.TYPE,
            AuthPolicies.TYPE,
            Mfas.TYPE,
            ApiSessions.TYPE,
            Sessions.TYPE,
            ServicePolicies.TYPE,
            PostureChecks.TYPE,
            PostureAnswers.TYPE,
            Cas.TYPE,
            Revocations.TYPE,
            Logouts.TYPE,
            StrictModes.TYPE,
            ExternalJwtSigners.TYPE,
            EdgeRouterPolicies.TYPE,
            ServiceEdgeRouterPolicies.TYPE);

    /** The rights that the commit may have reduced. */
    public static LostAccess of(Model.Commit commit) {
        if (commit.gap()) {
            return new LostAccess(true, Set.of());
        }
        Set<EntityId> concerned = new LinkedHashSet<>();
        LostSelections selections = new LostSelections(commit, concerned);
        for (Change change : commit.changeSet().changes()) {
            if (KINDS.contains(change.type())) {
                changed(change, commit.before(), commit.after(), concerned, selections);
            }
        }
        return new LostAccess(false, concerned);
    }

    public boolean isEmpty() {
        return !everything && concerned.isEmpty();
    }

    private static void changed(
            Change change, ModelView before, ModelView after, Set<EntityId> concerned, LostSelections selections) {
        EntityId id = change.id();
        EntityType<?> type = change.type();
        if (type == Identities.TYPE) {
            if (differs(Identities.TYPE, id, before, after, LostAccess::sameRights)) {
                concerned.add(id);
            }
            if (differs(Identities.TYPE, id, before, after, LostAccess::sameExternalId)) {
                after.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, id.value()).stream()
                        .filter(session -> session.claimed() != null || session.signerLogin() != null)
                        .forEach(session -> concerned.add(session.id()));
            }
            if (differs(Identities.TYPE, id, before, after, LostAccess::sameAuthPolicy)) {
                weakened(id, after, concerned);
            }
        } else if (type == AuthPolicies.TYPE) {
            if (differs(AuthPolicies.TYPE, id, before, after, LostAccess::sameRights)) {
                // If only external signers lost their admission, the commit has their revocations.
                boolean stricter = differs(
                        AuthPolicies.TYPE, id, before, after, (was, is) -> !AuthPolicies.stricterForAll(was, is));
                for (Identity identity : after.findAll(Identities.TYPE, Identities.BY_AUTH_POLICY, id.value())) {
                    weakened(identity.id(), after, concerned);
                    if (stricter) {
                        // Access tokens end as if each identity had its own revocation already.
                        concerned.add(new RevocationId(identity.id().value()));
                    }
                }
            }
        } else if (type == Mfas.TYPE) {
            after.get(Mfas.TYPE, id).map(Mfa::identityId).ifPresent(own -> weakened(own, after, concerned));
            if (after.get(type, id).isEmpty()) {
                // Without the enrollment, earlier one-time passwords do not pass posture checks.
                before.get(Mfas.TYPE, id).ifPresent(mfa -> concerned.addAll(TotpApps.users(before, mfa)));
            }
        } else if (type == Configs.TYPE) {
            if (after.get(Configs.TYPE, id)
                    .filter(config -> config.configTypeId().value().equals(ExceptedTargets.CONFIG_TYPE))
                    .isPresent()) {
                after.findAll(Services.TYPE, Services.BY_CONFIG, id).forEach(service -> concerned.add(service.id()));
            }
        } else if (type == Services.TYPE) {
            if (differs(Services.TYPE, id, before, after, LostAccess::sameRights)) {
                concerned.add(id);
            }
        } else if (type == EdgeRouters.TYPE) {
            if (differs(EdgeRouters.TYPE, id, before, after, LostAccess::sameRights)) {
                concerned.add(id);
            }
        } else if (type == Authenticators.TYPE) {
            if (after.get(type, id).isEmpty()) {
                // Later commits delete the remaining sessions of this authenticator. They already count as deleted.
                after.findAll(ApiSessions.TYPE, ApiSessions.BY_AUTHENTICATOR, id.value())
                        .forEach(left -> concerned.add(left.id()));
            }
        } else if (type == ApiSessions.TYPE || type == Sessions.TYPE) {
            if (after.get(type, id).isEmpty()) {
                concerned.add(id);
            }
        } else if (type == PostureAnswers.TYPE) {
            // Posture data has the same id as its API session.
            if (differs(PostureAnswers.TYPE, id, before, after, LostAccess::sameRights)) {
                concerned.add(id);
            }
        } else if (type == StrictModes.TYPE) {
            after.all(ApiSessions.TYPE).stream()
                    .filter(session -> !ApiSessions.byStrictMode(after, session))
                    .forEach(session -> concerned.add(session.id()));
        } else if (type == Logouts.TYPE) {
            concerned.add(id);
        } else if (type == Revocations.TYPE) {
            if (after.get(type, id).isPresent()) {
                concerned.add(id);
                // After a new password, the id is that of its authenticator.
                after.findAll(ApiSessions.TYPE, ApiSessions.BY_AUTHENTICATOR, id.value())
                        .forEach(session -> concerned.add(session.id()));
            }
        } else if (type == Cas.TYPE) {
            // Later commits delete the authority's sessions in batches. Circuits and terminators of these sessions must
            // end at once.
            if (differs(Cas.TYPE, id, before, after, LostAccess::sameRights)) {
                after.findAll(ApiSessions.TYPE, ApiSessions.BY_CA, id.value())
                        .forEach(session -> concerned.add(session.id()));
            }
        } else if (type == ExternalJwtSigners.TYPE) {
            if (differs(ExternalJwtSigners.TYPE, id, before, after, LostAccess::sameRights)) {
                after.findAll(ApiSessions.TYPE, ApiSessions.BY_SIGNER, id.value())
                        .forEach(session -> concerned.add(session.id()));
            }
        } else if (type == ServicePolicies.TYPE) {
            if (differs(ServicePolicies.TYPE, id, before, after, LostAccess::sameKind)) {
                selections.addAll((ServicePolicyId) id);
            } else if (differs(ServicePolicies.TYPE, id, before, after, LostAccess::sameRoles)) {
                selections.add((ServicePolicyId) id);
            }
        } else if (type == PostureChecks.TYPE) {
            after.policies().policiesOf((PostureCheckId) id).forEach(selections::addAll);
        } else if (type == EdgeRouterPolicies.TYPE) {
            if (differs(EdgeRouterPolicies.TYPE, id, before, after, LostAccess::sameRights)) {
                selections.add((EdgeRouterPolicyId) id);
            }
        } else if (type == ServiceEdgeRouterPolicies.TYPE) {
            if (differs(ServiceEdgeRouterPolicies.TYPE, id, before, after, LostAccess::sameRights)) {
                selections.add((ServiceEdgeRouterPolicyId) id);
            }
        }
    }

    /** Adds the identity's API sessions that are not valid or lack a one-time password. */
    private static void weakened(EntityId identity, ModelView after, Set<EntityId> concerned) {
        after.findAll(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, identity.value()).stream()
                .filter(session -> !ApiSessions.admitted(after, session) || !Mfas.givenIn(after, session))
                .forEach(session -> concerned.add(session.id()));
    }

    private static <E extends Entity> boolean differs(
            EntityType<E> type, EntityId id, ModelView before, ModelView after, BiPredicate<E, E> same) {
        Optional<E> was = before.get(type, id);
        Optional<E> is = after.get(type, id);
        return was.isPresent() && (is.isEmpty() || !same.test(was.get(), is.get()));
    }

    private static boolean sameRights(Identity was, Identity is) {
        return was.roleAttributes().equals(is.roleAttributes())
                && was.type().equals(is.type())
                && SsoAdministrators.isOne(was) == SsoAdministrators.isOne(is)
                && Objects.equals(was.disabledAt(), is.disabledAt())
                && Objects.equals(was.disabledUntil(), is.disabledUntil());
    }

    private static boolean sameRights(PostureData was, PostureData is) {
        return was.device().equals(is.device());
    }

    private static boolean sameExternalId(Identity was, Identity is) {
        return Objects.equals(was.externalId(), is.externalId());
    }

    private static boolean sameAuthPolicy(Identity was, Identity is) {
        return was.authPolicyId().equals(is.authPolicyId());
    }

    private static boolean sameRights(AuthPolicy was, AuthPolicy is) {
        return was.certAllowed() == is.certAllowed()
                && was.certAllowExpired() == is.certAllowExpired()
                && was.updbAllowed() == is.updbAllowed()
                && was.extJwt().equals(is.extJwt())
                && was.secondary().equals(is.secondary());
    }

    private static boolean sameRights(Ca was, Ca is) {
        return was.admitsLogIn() == is.admitsLogIn() && Objects.equals(was.externalIdClaim(), is.externalIdClaim());
    }

    private static boolean sameRights(ExternalJwtSigner was, ExternalJwtSigner is) {
        return was.enabled() == is.enabled() && was.rules().equals(is.rules());
    }

    private static boolean sameKind(ServicePolicy was, ServicePolicy is) {
        return was.type() == is.type() && was.postureCheckRoles().equals(is.postureCheckRoles());
    }

    private static boolean sameRoles(ServicePolicy was, ServicePolicy is) {
        return was.semantic() == is.semantic()
                && was.identityRoles().equals(is.identityRoles())
                && was.serviceRoles().equals(is.serviceRoles());
    }

    private static boolean sameRights(EdgeRouterPolicy was, EdgeRouterPolicy is) {
        return was.semantic() == is.semantic()
                && was.identityRoles().equals(is.identityRoles())
                && was.edgeRouterRoles().equals(is.edgeRouterRoles());
    }

    private static boolean sameRights(ServiceEdgeRouterPolicy was, ServiceEdgeRouterPolicy is) {
        return was.semantic() == is.semantic()
                && was.serviceRoles().equals(is.serviceRoles())
                && was.edgeRouterRoles().equals(is.edgeRouterRoles());
    }

    private static boolean sameRights(Service was, Service is) {
        // A further config may cut targets out of it.
        return was.roleAttributes().equals(is.roleAttributes()) && was.configs().containsAll(is.configs());
    }

    private static boolean sameRights(EdgeRouter was, EdgeRouter is) {
        return was.roleAttributes().equals(is.roleAttributes())
                && was.disabled() == is.disabled()
                && was.tunnelerEnabled() == is.tunnelerEnabled()
                && Objects.equals(was.fingerprint(), is.fingerprint());
    }
}
