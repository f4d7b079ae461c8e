package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.diagnosis.Gaps.Kind;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.people.ClaimTrust;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.bodies.GapsBody.Gap;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where it is easier to log in, or to stay logged in, than it should be. */
final class LoginGaps {
    private static final Duration SHORT_PERIOD = Duration.ofDays(1);

    private LoginGaps() {}

    static Stream<Gap> of(ModelView view) {
        List<Identity> users = view.all(Authenticators.TYPE).stream()
                .filter(each -> each.credential() instanceof Authenticator.Password)
                .flatMap(each -> view.get(Identities.TYPE, each.identityId()).stream())
                .filter(user -> policy(view, user).updbAllowed()
                        && !Verdicts.ofNextLogin(view, user.id(), Instant.MAX).isDisabled())
                .toList();
        Collection<SsoProvider> providers = view.all(SsoProviders.TYPE);
        boolean hasSsoAdministrators = providers.stream().anyMatch(provider -> provider.adminGroup() != null);
        return Stream.of(
                        gap(
                                Kind.ADMIN,
                                users.stream()
                                        .filter(user -> hasSsoAdministrators
                                                && user.admin()
                                                && !DefaultPassword.isOff(view, user)
                                                && !Mfas.demanded(view, user)
                                                && policy(view, user)
                                                                .secondary()
                                                                .requiredSigner()
                                                        == null)
                                        .map(Identity::name),
                                "rights need only a password, past the provider, for %s: let them set up MFA, or give them an auth policy without passwords"),
                        gap(
                                Kind.PASSWORDS,
                                users.stream()
                                        .map(user -> policy(view, user))
                                        .distinct()
                                        .filter(policy ->
                                                policy.updbMinPasswordLength() < AuthPolicies.DEFAULT_PASSWORD_LENGTH)
                                        .map(AuthPolicy::name),
                                "may be short under the auth policies %s: use 'edge update auth-policy NAME --primary-updb-min-length 15'"),
                        gap(
                                Kind.UNBOUND,
                                providers.stream()
                                        .filter(provider -> !provider.boundOnly())
                                        .map(SsoProvider::name),
                                "logins at %s let a foreign network enroll a device with a person's token: use 'sso update NAME --bound-only'"),
                        gap(
                                Kind.CLAIMS,
                                providers.stream()
                                        .filter(provider -> ClaimTrust.isLimited(provider.withTrustClaims(false)))
                                        .filter(SsoProvider::trustClaims)
                                        .map(SsoProvider::name),
                                "of %s are believed, although by default its users choose their addresses and groups: keep sign-up closed, or use 'sso update NAME --no-trust-claims'"),
                        gap(
                                Kind.LEAVERS,
                                providers.stream()
                                        .filter(provider -> !provider.hasAccounts()
                                                && !ScimTokens.provisions(view, provider.id())
                                                && provider.loginPeriodSeconds() > SHORT_PERIOD.toSeconds())
                                        .map(SsoProvider::name),
                                "of %s keep their access until their next login is due: use 'sso scim NAME --new-token', or 'sso update NAME --login-period 1d'"),
                        gap(
                                Kind.EXPIRED,
                                view.all(AuthPolicies.TYPE).stream()
                                        .filter(policy -> policy.certAllowed()
                                                && policy.certAllowExpired()
                                                && hasCertificates(view, policy))
                                        .map(AuthPolicy::name),
                                "certificates log in under the auth policies %s: use 'edge update auth-policy NAME --primary-cert-expired-allowed=false'"))
                .flatMap(Optional::stream);
    }

    private static boolean hasCertificates(ModelView view, AuthPolicy policy) {
        return view.findAll(Identities.TYPE, Identities.BY_AUTH_POLICY, policy.id()).stream()
                .flatMap(identity ->
                        view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id()).stream())
                .anyMatch(each -> each.credential() instanceof Authenticator.Certificate);
    }

    /** @param text has %s in the place of the names */
    private static Optional<Gap> gap(Kind kind, Stream<String> names, String text) {
        return Optional.of(Names.some(names))
                .filter(some -> !some.isEmpty())
                .map(some -> kind.gap(text.replace("%s", some)));
    }

    private static AuthPolicy policy(ModelView view, Identity identity) {
        return view.get(AuthPolicies.TYPE, identity.authPolicyId()).orElseThrow();
    }
}
