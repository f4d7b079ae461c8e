package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.DirectRule;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.SsoProviders;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields whose values the history records, because they decide access. A field that is not marked here never shows its
 * value, so a new secret is safe.
 */
final class AccessFields {
    /**
     * One entry for each entity, and for each record in a marked field. The marked fields are before the bar, and {@code ~}
     * records only a digest. Those after it are excused: they are secret, decide nothing, or are described in other words,
     * like a person's groups. {@code *} excuses a type that the history leaves out.
     */
    private static final String TABLE = """
            AccessRequest: | identityId personId forPerson serviceId durationSeconds reason expiresAt status decision;
            ApiSession: | *; ApiSessionCertificate: | *; PostureData: | *; Session: | *; SpentToken: | *; OwnEnd: | *;
            AuthPolicy: name certAllowed certAllowExpired updbAllowed updbMinPasswordLength updbMaxAttempts
                updbLockoutMinutes updbComplexity extJwt secondary;
            AuthPolicy$PasswordComplexity: specialChar numberChar mixedCase;
            AuthPolicy$ExternalTokens: allowed allowedSigners;
            AuthPolicy$SecondFactors: totp requiredSigner;
            Authenticator: credential | identityId;
            Authenticator$Certificate: fingerprint | pem issuedByNetwork pendingFingerprint pendingPem extendRequest;
            Authenticator$Password: username | salt hash wrongAttempts strong setBy;
            Ca: name fingerprint verified authEnabled ottEnrollmentEnabled autoEnrollmentEnabled identityRoles
                identityNameFormat externalIdClaim | certPem verificationToken;
            Config: name configTypeId data;
            ConfigType: name | target schema;
            Controller: name | clusterAddress controlAddress apiAddresses certificates version preferredLeader;
            Device: personId suspendedAt loggedOutAt | lastLogin invitation warnedOf;
            EdgeRouter: name roleAttributes tunnelerEnabled noTraversal disabled configs fingerprint fleet allowedNames
                | cost appData ctrlChanListeners verified certPem unverifiedFingerprint unverifiedCertPem transit;
            EdgeRouterPolicy: name semantic identityRoles edgeRouterRoles;
            Enrollment: method expiresAt username caId | token jwt identityId routerId;
            EnrollmentKey: name roleAttributes maxUses expiresAt ephemeralTimeout | uses secretHash;
            ExternalIdClaim: location matcher matcherCriteria parser parserCriteria index;
            ExternalJwtSigner: name enabled issuer audience ~certPem jwksEndpoint kid claimsProperty useExternalId
                externalAuthUrl clientId targetToken enrollToCertEnabled enrollToTokenEnabled
                enrollAttributeClaimsSelector enrollNameClaimsSelector enrollAuthPolicyId | scopes;
            Fleet: name roleAttributes limit expiresAt allowedNames | token rollout;
            Grant: | personId identityId serviceId expiresAt reason grantedById grantedBy requestId;
            Group: name providerId key externalId;
            HistoryLoss: controller handedOverAt;
            Identity: name admin defaultAdmin permissions roleAttributes externalId authPolicyId serviceConfigs disabledAt
                disabledUntil | type appData defaultHostingPrecedence defaultHostingCost serviceHostingCosts
                serviceHostingPrecedences envInfo sdkInfo;
            JobIdentity: ruleId expiresAt;
            JoinRule: name issuer jwksEndpoint ~jwks audience claims roleAttributes lifetimeSeconds maxJobs | preset;
            KeyReplacement: name generation;
            Mfa: | identityId personId verified secret recoveryCodes lastStep wrongCodes pausedUntil lastUse;
            NameRecord: names | holder origin;
            Person: name providerId subject email userName
                | displayName scimId profile loginGroups scimGroups localGroups active revokedAt;
            PostureCheck: name roleAttributes subtype | version;
            PostureCheck$Domains: domains;
            PostureCheck$MacAddresses: macAddresses;
            PostureCheck$Mfa: timeoutSeconds promptOnWake promptOnUnlock ignoreLegacyEndpoints;
            PostureCheck$OperatingSystem: type versions;
            PostureCheck$OperatingSystems: operatingSystems;
            PostureCheck$ProcessMulti: semantic processes;
            PostureCheck$Program: osType path hashes signerFingerprints;
            PostureCheck$SingleProcess: process;
            RemovedController: | beingAdded;
            RequestPolicy: name serviceRoles requesterRoles approverRoles maxDurationSeconds;
            RetiredKey: subject | pem;
            RetiredRouter: name | expiresAt;
            Revocation: type issuedBefore | expiresAt identityId spared; Logout: | at reason;
            RevokedAccount: name issuer subject | email revokedAt;
            RouterExclusion: name | routerId settled;
            ScimToken: | secretHash;
            Service: name encryptionRequired roleAttributes configs | terminatorStrategy maxIdleTimeMillis fabricOnly;
            ServiceEdgeRouterPolicy: name semantic serviceRoles edgeRouterRoles;
            ServicePolicy: name type semantic identityRoles serviceRoles postureCheckRoles;
            SsoProvider: name issuer endpoints clientId domains joinGroups anyone trustClaims groupsClaim groupPrefix adminGroup
                loginPeriodSeconds deviceCodes boundOnly appsForbidden authPolicyId
                | preset clientSecret scopes tightenedAt lapsed;
            SsoProvider$Endpoints: keys authorization token;
            SshHost: users | key; SshCommands: | *; SshKey: | personId key name;
            Account: | *; StrictMode: ; DirectMode: ; VouchingMode: ; TrustedRouter: | controller;
            Terminator: serviceId binding address instanceId precedence hostId | routerId instanceSecret cost peerData;
            Company: name; HistoryPeriod: days; Outage: | *; Webhook: name format events | url secret;
            WebKey: | secret; WebSecret: | name secret;
            """;

    /** The keys of built-in config types that say where a service leads. Other keys and types may hold secrets. */
    static final List<String> OF_CONFIGS = words("""
            address addresses hostname port portRanges low high protocol protocols forwardAddress forwardPort
            forwardProtocol allowedAddresses allowedPortRanges allowedProtocols allowedSourceAddresses
            forwardAddressTranslations from to prefixLength terminators name target origins ~ca
            host path groups formPaths headers user names perMachine targets""");

    static final List<String> TAGS = List.of(AutoVerification.TAG, DirectRule.TAG, Ephemeral.TAG);

    /** The fields that have ids as plain text, with what those refer to. */
    static final Map<String, List<EntityType<?>>> REFERRING = Map.of(
            "identityRoles", List.of(Identities.TYPE),
            "requesterRoles", List.of(Identities.TYPE),
            "approverRoles", List.of(Identities.TYPE),
            "serviceRoles", List.of(Services.TYPE),
            "edgeRouterRoles", List.of(EdgeRouters.TYPE),
            "postureCheckRoles", List.of(PostureChecks.TYPE),
            "providerId", List.of(SsoProviders.TYPE),
            "serviceConfigs", List.of(Services.TYPE, ConfigTypes.TYPE, Configs.TYPE));

    record Marks(List<String> marked, List<String> excused) {}

    private static final Map<String, Marks> BY_TYPE = Stream.of(TABLE.strip().split(";\\s*"))
            .map(entry -> (entry + "|").split("[:|]", -1))
            .collect(Collectors.toMap(parts -> parts[0], parts -> new Marks(words(parts[1]), words(parts[2]))));

    private AccessFields() {}

    static Marks of(Class<?> type) {
        return BY_TYPE.getOrDefault(
                type.getName().substring(type.getPackageName().length() + 1), new Marks(List.of(), List.of()));
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }
}
