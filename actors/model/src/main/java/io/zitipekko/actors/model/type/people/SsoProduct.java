package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.entity.SsoProvider.Endpoints;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is known about a product with its default settings. {@link #of} is the table, and {@link ClaimTrust} draws the
 * conclusions. The sources are in design/decisions/0031-sso-logins.md.
 *
 * @param sign recognizes the product
 * @param caution what an administrator must check, because no login shows it; empty for nothing
 */
public record SsoProduct(Predicate<Urls> sign, Addresses addresses, GroupClaim groups, String caution) {
    private static final String BY_GROUP = ", or use --group";
    private static final String VERIFY =
            "add and verify an address at the provider. If it has one, an administrator must"
                    + " allow the scope 'email'" + BY_GROUP;
    private static final String SEND_GROUPS =
            "let the provider send it in ID tokens or at UserInfo, and check --scopes and --groups-claim";

    private static final Addresses VERIFIED = new Addresses(Proof.GIVEN, VERIFY);
    private static final Addresses CHOSEN = new Addresses(Proof.WORTHLESS, VERIFY);
    private static final List<Preset> OPEN =
            Stream.of(Preset.values()).filter(preset -> of(preset).isOpen()).toList();

    /**
     * What recognizes a product. An operator chooses the issuer, but the product chooses the paths of its endpoints.
     *
     * @param deviceCodes the device authorization endpoint; empty if there is none, or if it is unknown
     */
    public record Urls(String issuer, Endpoints endpoints, String deviceCodes) {}

    /** What the claim that an address is verified is worth. */
    public enum Proof {
        GIVEN,
        /** The product sends it only after an administrator has changed a setting. */
        NEEDS_SETUP,
        /** Anybody can sign up, and get it for any address. */
        WORTHLESS
    }

    /** @param advice what to do about a login without a verified address */
    public record Addresses(Proof proof, String advice) {}

    /**
     * @param name empty if the product sends no groups
     * @param scopes the first of them that the provider offers is requested
     * @param advice what an administrator must do to get the claim
     * @param namespaces present if every user can create groups
     */
    public record GroupClaim(String name, List<String> scopes, String advice, Optional<Namespaces> namespaces) {
        private static GroupClaim usual(String advice) {
            return new GroupClaim("groups", List.of("groups"), advice, Optional.empty());
        }
    }

    /**
     * Whoever asks first gets a top-level name, and then alone decides about the groups below it.
     *
     * @param word the product's word for such a name
     * @param form how a group below one is written
     * @param lowerCase whether logins have what follows the top-level name in lower case
     */
    public record Namespaces(String word, char separator, String form, String example, boolean lowerCase) {
        /** The top-level name of a group, which may be the group itself. */
        public String of(String group) {
            int end = group.indexOf(separator);
            return end < 0 ? group : group.substring(0, end);
        }

        /** The group as a login would spell it. */
        public String sent(String group) {
            String top = of(group);
            return lowerCase ? top + group.substring(top.length()).toLowerCase(Locale.ROOT) : group;
        }
    }

    public static SsoProduct of(Preset preset) {
        return switch (preset) {
            case GENERIC ->
                new SsoProduct(
                        _ -> false,
                        VERIFIED,
                        GroupClaim.usual(SEND_GROUPS),
                        "The network believes this provider's addresses and groups. Check that its users can neither"
                                + " choose an address without proof nor create groups.");
            case BUILT_IN -> new SsoProduct(_ -> false, VERIFIED, GroupClaim.usual(SEND_GROUPS), "");
            case GOOGLE ->
                new SsoProduct(
                        issuer("https://accounts\\.google\\.com/?"),
                        VERIFIED,
                        new GroupClaim("", List.of("groups"), SEND_GROUPS, Optional.empty()),
                        "");
            case ENTRA ->
                new SsoProduct(
                        issuer("https://(login\\.(partner\\.)?microsoftonline\\.(com|us|cn)|sts\\.windows\\.net)/.*"),
                        new Addresses(
                                Proof.NEEDS_SETUP,
                                "an administrator must add the optional claims 'email' and 'xms_edov' to"
                                        + " optionalClaims.idToken in the application's manifest" + BY_GROUP),
                        GroupClaim.usual("add a groups claim under the application's Token configuration"),
                        "");
            case OKTA ->
                new SsoProduct(
                        issuer("https://[^/]+\\.okta(preview|-emea)?\\.com(/.*)?"),
                        VERIFIED,
                        GroupClaim.usual("set the application's groups claim filter"),
                        "");
            // It lists the scopes of its whole realm, which a client may lack.
            case KEYCLOAK ->
                new SsoProduct(
                        issuer(".*/realms/.*"),
                        VERIFIED,
                        new GroupClaim(
                                "groups", List.of(), "add a Group Membership mapper to the client", Optional.empty()),
                        "");
            case AUTHENTIK ->
                new SsoProduct(
                        issuer(".*/application/o/.*"),
                        new Addresses(
                                Proof.NEEDS_SETUP,
                                "Authentik's own mapping never sets it, so an administrator must replace the scope"
                                        + " mapping 'email'" + BY_GROUP),
                        GroupClaim.usual("give the provider the scope mapping 'profile'"),
                        "Authentik verifies no address. If its logins say otherwise, check that users can neither enroll"
                                + " themselves nor change their address.");
            case GITEA, FORGEJO ->
                new SsoProduct(
                        keys("/login/oauth/keys"),
                        CHOSEN,
                        new GroupClaim(
                                "groups",
                                List.of("groups"),
                                "request the scope 'groups', and revoke the application in the account's settings",
                                Optional.of(new Namespaces("organization", ':', "ORG:TEAM", "acme:staff", true))),
                        "");
            // Its claim 'groups' puts every member of a group into all of its subgroups, such as acme/admins.
            case GITLAB ->
                new SsoProduct(
                        keys("/oauth/discovery/keys"),
                        CHOSEN,
                        new GroupClaim(
                                "groups_direct",
                                List.of(),
                                "upgrade GitLab, or use --groups-claim groups",
                                Optional.of(
                                        new Namespaces("top-level group", '/', "GROUP/SUBGROUP", "acme/staff", false))),
                        "");
            // Whoever registers an organization can add users to it, and call their addresses verified.
            case ZITADEL ->
                new SsoProduct(
                        keys("/oauth/v2/keys")
                                .and(urls -> urls.endpoints().authorization().endsWith("/oauth/v2/authorize")),
                        CHOSEN,
                        new GroupClaim(
                                "urn:zitadel:iam:org:project:roles",
                                List.of(),
                                "turn on 'Return user roles during authentication' (formerly 'Assert Roles on Authentication') in the project",
                                Optional.empty()),
                        "");
            case DEX ->
                new SsoProduct(
                        keys("/keys").and(urls -> urls.deviceCodes().endsWith("/device/code")),
                        VERIFIED,
                        GroupClaim.usual("let the connector load groups"),
                        "Dex passes on what its connectors say, and most call every address verified. Limit a connector for"
                                + " GitHub, GitLab or Gitea to your own organization, and do not use --domain with it.");
            case AUTHELIA ->
                new SsoProduct(
                        urls -> urls.endpoints().authorization().endsWith("/api/oidc/authorization"),
                        VERIFIED,
                        GroupClaim.usual("add 'groups' to the client's scopes"),
                        "");
            case POCKET_ID ->
                new SsoProduct(
                        keys("/.well-known/jwks.json")
                                .and(urls -> urls.endpoints().token().endsWith("/api/oidc/token")),
                        new Addresses(
                                Proof.NEEDS_SETUP,
                                "verify it at Pocket ID, where an administrator must turn on e-mail verification"
                                        + BY_GROUP),
                        GroupClaim.usual("request the scope 'groups'"),
                        "Users of Pocket ID can change their address. So do not let it call addresses verified by default.");
            // Its scope 'groups' adds a UUID for each group.
            case KANIDM ->
                new SsoProduct(
                        keys("/public_key.jwk"),
                        VERIFIED,
                        new GroupClaim(
                                "groups",
                                List.of("groups_name", "groups_spn", "groups"),
                                "add 'groups_name' to the client's scope map and to --scopes",
                                Optional.empty()),
                        "");
        };
    }

    /** The product that these URLs show. One that anybody can sign up at comes first, whatever its issuer looks like. */
    public static Preset recognize(Urls urls) {
        return recognizeOpen(urls)
                .or(() -> first(List.of(Preset.values()), urls))
                .orElse(Preset.GENERIC);
    }

    /** Empty unless these URLs show a product that anybody can sign up at. */
    static Optional<Preset> recognizeOpen(Urls urls) {
        return first(OPEN, urls);
    }

    private static Optional<Preset> first(List<Preset> presets, Urls urls) {
        return presets.stream().filter(preset -> of(preset).sign().test(urls)).findFirst();
    }

    /** Whether anybody can sign up. */
    public boolean isOpen() {
        return addresses.proof() == Proof.WORTHLESS;
    }

    private static Predicate<Urls> issuer(String pattern) {
        return urls -> urls.issuer().matches(pattern);
    }

    private static Predicate<Urls> keys(String path) {
        return urls -> urls.endpoints().keys().endsWith(path);
    }
}
