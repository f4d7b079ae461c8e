package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies a provider's present auth policy to all logins of its people. Each device has that policy, or one of its own that
 * demands no less. So the checks of an identity's policy need not know about providers. Pure.
 */
public final class ProviderPolicies {
    private ProviderPolicies() {}

    /** Whether the identity's logins need a TOTP code. Only the gateway logs in as a person's browsers, which give theirs in the portal. */
    public static boolean demandsTotp(Entities entities, Identity identity) {
        return Mfas.demanded(entities, identity) && !BrowserDevices.isOne(entities, identity.id());
    }

    public static boolean demandsTotp(Entities entities, SsoProvider provider) {
        return policy(entities, provider.authPolicyId()).secondary().totp();
    }

    /** What the policy demands beyond a login at the provider and a TOTP code, which is all that the portal has. */
    public static Optional<String> unmetInPortal(Entities entities, SsoProvider provider) {
        AuthPolicy policy = policy(entities, provider.authPolicyId());
        ExternalJwtSignerId second = policy.secondary().requiredSigner();

        if (second != null && !second.equals(provider.signerId())) {
            return Optional.of("a token of a second signer");
        }
        return policy.extJwt().admits(provider.signerId()) ? Optional.empty() : Optional.of("a device's key");
    }

    /** The same for web apps. The gateway logs in with a certificate, and has no token to show. */
    public static Optional<String> unmetInBrowser(Entities entities, SsoProvider provider) {
        AuthPolicy policy = policy(entities, provider.authPolicyId());
        return unmetInPortal(entities, provider)
                .or(() -> policy.certAllowed() && policy.secondary().requiredSigner() == null
                        ? Optional.empty()
                        : Optional.of("a token at each login"));
    }

    /** The changes that give the provider's policy to the devices that have the former one, or one that demands less. */
    static Stream<Change> moves(Entities entities, SsoProvider provider, AuthPolicyId former, Instant now) {
        return entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                .flatMap(person -> Devices.of(entities, person.id()).stream())
                .flatMap(device -> entities.get(Identities.TYPE, device.id()).stream())
                .filter(identity -> !identity.authPolicyId().equals(provider.authPolicyId()))
                .filter(identity -> identity.authPolicyId().equals(former) || demandsLess(entities, identity, provider))
                .map(identity -> new Change.Put<>(
                        Identities.TYPE,
                        identity.withAuthPolicyId(provider.authPolicyId())
                                .withMeta(identity.meta().touched(now)),
                        identity));
    }

    /** Finds the devices that release 0.4.0 has left behind, and those that joined during a change. */
    public static Stream<Change> due(Entities entities, Instant now) {
        return entities.all(SsoProviders.TYPE).stream()
                .flatMap(provider -> moves(entities, provider, provider.authPolicyId(), now));
    }

    /** After a change of a policy, a device's own one may demand less than its provider's. */
    static List<Change> after(List<Change> outcomes, Entities entities) {
        return outcomes.stream()
                .filter(change -> change.type() == AuthPolicies.TYPE)
                .flatMap(change -> entities.get(AuthPolicies.TYPE, change.id()).stream())
                .map(policy -> policy.meta().updatedAt())
                .max(Comparator.naturalOrder())
                .map(now -> due(entities, now).toList())
                .orElse(List.of());
    }

    /** Refuses a new policy for a device if it demands less than the provider's. */
    public static void checkOwn(Identity before, Identity after, Entities entities) {
        LoginPeriods.provider(entities, after.id())
                .filter(provider ->
                        !before.authPolicyId().equals(after.authPolicyId()) && demandsLess(entities, after, provider))
                .ifPresent(provider -> {
                    throw FieldRules.invalid(
                            "authPolicyId",
                            after.authPolicyId(),
                            "it demands less than '"
                                    + policy(entities, provider.authPolicyId()).name()
                                    + "', the policy of provider '" + provider.name()
                                    + "': choose a stricter one, or run"
                                    + " 'sso update --auth-policy'");
                });
    }

    /** Passwords do not count, because a login at the provider gives a device none. */
    static boolean demandsLess(Entities entities, Identity identity, SsoProvider provider) {
        AuthPolicy wanted = policy(entities, provider.authPolicyId());
        return entities.get(AuthPolicies.TYPE, identity.authPolicyId())
                .filter(own -> AuthPolicies.stricter(own.withUpdbAllowed(false), wanted))
                .isPresent();
    }

    /** The provider's signer refers to it, so it cannot be deleted. */
    private static AuthPolicy policy(Entities entities, AuthPolicyId id) {
        return entities.get(AuthPolicies.TYPE, id).orElseThrow(AssertionError::new);
    }
}
