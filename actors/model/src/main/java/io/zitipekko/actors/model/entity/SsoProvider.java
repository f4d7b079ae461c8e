package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.SsoProviderId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An OIDC provider at which people log in. The writer keeps an external JWT signer with the same id in step with it, so
 * that clients find it as they find any other. OpenZiti has no such entity.
 *
 * @param name unique, and never changes
 * @param issuer never changes, because subjects mean nothing at another issuer
 * @param clientSecret stays at the controllers, which redeem codes with it; null for a public client
 * @param domains a person needs a verified address in one of them; empty: no condition
 * @param joinGroups a person must be in one of them, by the provider's names; empty: no condition
 * @param anyone must be set if there is no condition
 * @param trustClaims whether all claims count, although the users of its product control some by default
 * @param groupsClaim its name, or a JSON pointer to it; null: logins leave groups alone
 * @param groupPrefix sets its groups apart from those of other providers; unique, and never changes
 * @param adminGroup its members are administrators, by the provider's name; null: there is none
 * @param loginPeriodSeconds how long a login lasts
 * @param deviceCodes whether clients offer logins by device code
 * @param boundOnly whether devices, too, need a login that is bound to this network
 * @param appsForbidden the opposite of {@link #allowsApps}, because providers that were stored without it allow them
 * @param tightenedAt when the period last got shorter, or apps were forbidden; null if never. Only the writer sets it
 * @param lapsed the logins that a longer period must not revive; null if it never got longer. Only the writer sets it
 * @param authPolicyId counts for all logins of its people
 */
@RecordBuilder
public record SsoProvider(
        SsoProviderId id,
        Meta meta,
        String name,
        Preset preset,
        String issuer,
        Endpoints endpoints,
        String clientId,
        @Nullable String clientSecret,
        List<String> scopes,
        List<String> domains,
        List<String> joinGroups,
        boolean anyone,
        boolean trustClaims,
        @Nullable String groupsClaim,
        String groupPrefix,
        @Nullable String adminGroup,
        long loginPeriodSeconds,
        boolean deviceCodes,
        boolean boundOnly,
        boolean appsForbidden,
        @Nullable Instant tightenedAt,
        @Nullable Lapsed lapsed,
        AuthPolicyId authPolicyId)
        implements Entity, SsoProviderBuilder.With {

    public SsoProvider {
        scopes = Immutable.list(scopes);
        domains = Immutable.lowerCase(Immutable.list(domains));
        joinGroups = Immutable.list(joinGroups);
    }

    /** The product behind the issuer. It decides which claims can be believed. */
    public enum Preset {
        GENERIC,
        GOOGLE,
        ENTRA,
        OKTA,
        KEYCLOAK,
        AUTHENTIK,
        GITEA,
        FORGEJO,
        GITLAB,
        ZITADEL,
        DEX,
        AUTHELIA,
        POCKET_ID,
        KANIDM,
        /** The network itself, with an {@link Account} for each person. */
        BUILT_IN;

        /** As {@code --preset} takes it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The logins up to this time had ended under this period when it got longer. */
    public record Lapsed(Instant loginsUntil, long periodSeconds) {}

    /** The URLs from the issuer's discovery document. */
    public record Endpoints(String keys, String authorization, String token) {}

    public boolean hasAccounts() {
        return preset == Preset.BUILT_IN;
    }

    /** Whether its people may use OpenZiti's apps, which cannot prove themselves to a host. */
    public boolean allowsApps() {
        return !appsForbidden;
    }

    /** The OIDC prompt that lets a person choose an account. Many providers refuse {@code select_account}, and Google has no other. */
    public String accountPrompt() {
        return preset == Preset.GOOGLE || preset == Preset.ENTRA ? "select_account" : "login";
    }

    public ExternalJwtSignerId signerId() {
        return new ExternalJwtSignerId(id.value());
    }

    /** The claim that identifies a person. Entra's {@code sub} differs for each application, and SCIM does not know it. */
    public String subjectClaim() {
        return preset == Preset.ENTRA ? "oid" : "sub";
    }

    /** The signer that verifies this provider's ID tokens. It is built in, so nothing else changes or exports it. */
    public ExternalJwtSigner signer() {
        return ExternalJwtSignerBuilder.builder()
                .id(signerId())
                .meta(new Meta(meta.createdAt(), meta.updatedAt(), Map.of(), true))
                .name(name)
                .enabled(true)
                .issuer(issuer)
                .audience(clientId)
                .jwksEndpoint(endpoints.keys())
                .claimsProperty(subjectClaim())
                .externalAuthUrl(issuer)
                .clientId(clientId)
                .scopes(scopes)
                .targetToken(ExternalJwtSigner.TargetToken.ID)
                .enrollToCertEnabled(allowsApps())
                .enrollAuthPolicyId(authPolicyId)
                .build();
    }

    @Override
    public String toString() {
        return "SsoProvider[" + id + ", " + name + ", ***]";
    }

    /** Whether the rule on domains admits this one. */
    public boolean admitsDomain(String domain) {
        // Unicode's rules would turn the Kelvin sign into a k.
        return domains.isEmpty()
                || (domain.matches("\\p{ASCII}+") && domains.contains(domain.toLowerCase(Locale.ROOT)));
    }
}
