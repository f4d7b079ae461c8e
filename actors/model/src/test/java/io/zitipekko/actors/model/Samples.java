package io.zitipekko.actors.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionBuilder;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.AuthPolicyBuilder;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.CaBuilder;
import io.zitipekko.actors.model.entity.ClaimedId;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.EnrollmentKey;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.ExternalJwtSignerBuilder;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.IdentityBuilder;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.MfaBuilder;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.PostureData;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.RemovedController;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.entity.SshHost;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ApiSessionCertificateId;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.EdgeRouterPolicyId;
import io.zitipekko.actors.model.id.EnrollmentId;
import io.zitipekko.actors.model.id.EnrollmentKeyId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.FleetId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.MfaId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RequestPolicyId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceEdgeRouterPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.id.SshKeyId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Entities for tests: valid, named by their id unless said otherwise. */
public final class Samples {
    public static final Instant THEN = Instant.parse("2026-11-22T09:00:00.123456789Z");
    public static final Entity.Meta META = Entity.Meta.created(THEN, Map.of("team", "blue"));

    private Samples() {}

    public static final String SSH_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHIo/SpnkznGvRK/8EyE5BcM00BOJTbg5m1ctdWayTGy";

    public static Identity identity(String id, String... attributes) {
        return identity(id, id, attributes);
    }

    public static Identity identity(String id, String name, String[] attributes) {
        return IdentityBuilder.builder()
                .id(new IdentityId(id))
                .meta(META)
                .name(name)
                .type(Identities.TYPE_DEFAULT)
                .roleAttributes(new TreeSet<>(List.of(attributes)))
                .authPolicyId(AuthPolicies.DEFAULT)
                .appData(Map.of("nested", Map.of("a", List.of(1, 2.5, "three"))))
                .envInfo(Map.of("os", "linux"))
                .build();
    }

    /** The same identity with hosting defaults and an override for a service. */
    public static Identity hosting(Identity identity, String service, Map<String, String> overrides) {
        return identity.with()
                .serviceHostingCosts(Map.of(service, 7))
                .serviceHostingPrecedences(Map.of(service, Precedence.REQUIRED))
                .serviceConfigs(overrides.isEmpty() ? Map.of() : Map.of(service, overrides))
                .build();
    }

    /** The same identity with another external id; null for none. */
    public static Identity withExternalId(Identity identity, @Nullable String externalId) {
        return identity.with().externalId(externalId).build();
    }

    public static Identity administrator(String id) {
        Identity plain = identity(id);
        return IdentityBuilder.builder()
                .id(plain.id())
                .meta(plain.meta())
                .name(plain.name())
                .type(plain.type())
                .admin(true)
                .defaultAdmin(true)
                .externalId("external-" + id)
                .authPolicyId(plain.authPolicyId())
                .build();
    }

    public static Service service(String id, String... attributes) {
        return service(id, id, List.of(), attributes);
    }

    public static Service service(String id, String name, List<ConfigId> configs, String... attributes) {
        return ServiceBuilder.builder()
                .id(new ServiceId(id))
                .meta(META)
                .name(name)
                .encryptionRequired(true)
                .terminatorStrategy("smartrouting")
                .roleAttributes(new TreeSet<>(List.of(attributes)))
                .configs(configs)
                .build();
    }

    public static EdgeRouter router(String id, boolean tunneler, String... attributes) {
        return router(id, id, tunneler, attributes);
    }

    public static EdgeRouter router(String id, String name, boolean tunneler, String... attributes) {
        return EdgeRouterBuilder.builder()
                .id(new RouterId(id))
                .meta(META)
                .name(name)
                .roleAttributes(new TreeSet<>(List.of(attributes)))
                .tunnelerEnabled(tunneler)
                .ctrlChanListeners(Map.of("tls:router.example:6262", List.of("default")))
                .verified(true)
                .fingerprint(fingerprint("router " + id))
                .certPem("pem")
                .build();
    }

    /** The router 'edge', which nobody trusts, and policies that give every router to every identity and service. */
    public static Change[] untrustedRouter() {
        return new Change[] {
            put(router("edge", false)),
            put(edgeRouterPolicy("everybody", Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
            put(serviceEdgeRouterPolicy("everything", Semantic.ANY_OF, List.of("#all"), List.of("#all")))
        };
    }

    /** A service whose administrator has turned {@code verified: auto} off. */
    public static Service unverified(Service service) {
        return service.withMeta(service.meta().updated(THEN, Map.of(AutoVerification.TAG, AutoVerification.OFF)));
    }

    /** A service that the edge does not know. */
    public static Service fabricService(String id) {
        return service(id).with().encryptionRequired(false).fabricOnly(true).build();
    }

    /** A router without an edge. */
    public static EdgeRouter transitRouter(String id) {
        return router(id, false).with().transit(true).build();
    }

    public static ServicePolicy servicePolicy(
            String id, PolicyType type, Semantic semantic, List<String> identityRoles, List<String> serviceRoles) {
        return new ServicePolicy(
                new ServicePolicyId(id), META, id, type, semantic, identityRoles, serviceRoles, List.of());
    }

    /** The same policy, asking for posture checks. */
    public static ServicePolicy guarded(ServicePolicy policy, String... postureCheckRoles) {
        return new ServicePolicy(
                policy.id(),
                policy.meta(),
                policy.name(),
                policy.type(),
                policy.semantic(),
                policy.identityRoles(),
                policy.serviceRoles(),
                List.of(postureCheckRoles));
    }

    public static PostureCheck postureCheck(String id, PostureCheck.Subtype subtype, String... attributes) {
        return new PostureCheck(new PostureCheckId(id), META, id, new TreeSet<>(List.of(attributes)), 1, subtype);
    }

    public static EdgeRouterPolicy edgeRouterPolicy(
            String id, Semantic semantic, List<String> identityRoles, List<String> routerRoles) {
        return new EdgeRouterPolicy(new EdgeRouterPolicyId(id), META, id, semantic, identityRoles, routerRoles);
    }

    public static ServiceEdgeRouterPolicy serviceEdgeRouterPolicy(
            String id, Semantic semantic, List<String> serviceRoles, List<String> routerRoles) {
        return new ServiceEdgeRouterPolicy(
                new ServiceEdgeRouterPolicyId(id), META, id, semantic, serviceRoles, routerRoles);
    }

    public static Config config(String id, String typeId, String json) {
        return new Config(new ConfigId(id), META, id, new ConfigTypeId(typeId), json(json));
    }

    public static Authenticator certificate(String id, String identity) {
        return new Authenticator(
                new AuthenticatorId(id),
                META,
                new IdentityId(identity),
                new Authenticator.Certificate(fingerprint("certificate " + id), "pem", true, null, null));
    }

    public static Authenticator password(String id, String identity, String username) {
        return new Authenticator(
                new AuthenticatorId(id),
                META,
                new IdentityId(identity),
                new Authenticator.Password(username, "c2FsdA==", "aGFzaA=="));
    }

    public static Enrollment enrollment(String id, String identity, String token) {
        return new Enrollment(
                new EnrollmentId(id),
                META,
                "ott",
                token,
                THEN.plusSeconds(60),
                "jwt",
                new IdentityId(identity),
                null,
                null,
                null);
    }

    /** One that wants a certificate of an authority. */
    public static Enrollment invitation(String id, String identity, String ca) {
        return new Enrollment(
                new EnrollmentId(id),
                META,
                "ottca",
                "token " + id,
                THEN.plusSeconds(60),
                "jwt",
                new IdentityId(identity),
                null,
                null,
                new CaId(ca));
    }

    public static Enrollment routerEnrollment(String id, String router, String token) {
        return new Enrollment(
                new EnrollmentId(id),
                META,
                "erott",
                token,
                THEN.plusSeconds(60),
                "jwt",
                null,
                new RouterId(router),
                null,
                null);
    }

    public static Terminator terminator(String id, String service, String router) {
        return new Terminator(
                new TerminatorId(id),
                META,
                new ServiceId(service),
                new RouterId(router),
                "transport",
                "tcp:localhost:80",
                "",
                new byte[] {1, 2, 3},
                5,
                Precedence.DEFAULT,
                Map.of(1, new byte[] {4, 5}),
                null);
    }

    public static ApiSession apiSession(String id, String identity, String authenticator) {
        return ApiSessionBuilder.builder()
                .id(new ApiSessionId(id))
                .meta(META)
                .token("token " + id)
                .identityId(new IdentityId(identity))
                .authenticatorId(new AuthenticatorId(authenticator))
                .configTypes(List.of("all"))
                .ipAddress("127.0.0.1")
                .certFingerprints(List.of(fingerprint("leaf")))
                .build();
    }

    /** A session that was admitted under a third party's authority. */
    public static ApiSession apiSessionUnder(String ca, String id, String identity, String authenticator) {
        return under(ca, apiSession(id, identity, authenticator), null);
    }

    /** A session that was opened by an external id. */
    public static ApiSession apiSessionClaimed(String ca, String id, String identity, ClaimedId claimed) {
        return under(ca, apiSession(id, identity, AuthenticatorId.INTERNAL.value()), claimed);
    }

    private static ApiSession under(String ca, ApiSession own, @Nullable ClaimedId claimed) {
        return own.with().caId(new CaId(ca)).claimed(claimed).build();
    }

    /** An authority whose key was shown. */
    public static Ca ca(String id, boolean logIn) {
        return CaBuilder.builder()
                .id(new CaId(id))
                .meta(META)
                .name(id)
                .fingerprint(fingerprint("authority " + id))
                .certPem("pem")
                .verified(true)
                .verificationToken("verify " + id)
                .authEnabled(logIn)
                .identityNameFormat(Ca.DEFAULT_NAME_FORMAT)
                .build();
    }

    public static ApiSessionCertificate apiSessionCertificate(String id, String apiSession) {
        return new ApiSessionCertificate(
                new ApiSessionCertificateId(id),
                META,
                new ApiSessionId(apiSession),
                "CN=" + id,
                fingerprint("session certificate " + id),
                THEN,
                THEN.plusSeconds(60),
                "pem");
    }

    public static Session session(String id, String apiSession, String identity, String service) {
        return new Session(
                new SessionId(id),
                META,
                new ApiSessionId(apiSession),
                new IdentityId(identity),
                new ServiceId(service),
                PolicyType.DIAL);
    }

    public static Fingerprint fingerprint(String of) {
        return Fingerprint.ofDer(of.getBytes(StandardCharsets.UTF_8));
    }

    public static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    /** A change that creates {@code entity}. */
    public static <E extends Entity> Change put(EntityType<E> type, E entity) {
        return new Change.Put<>(type, entity, null);
    }

    public static Change put(Identity entity) {
        return put(Identities.TYPE, entity);
    }

    public static Change put(Service entity) {
        return put(Services.TYPE, entity);
    }

    public static Change put(EdgeRouter entity) {
        return put(EdgeRouters.TYPE, entity);
    }

    public static Change put(ServicePolicy entity) {
        return put(ServicePolicies.TYPE, entity);
    }

    public static Change put(PostureCheck entity) {
        return put(PostureChecks.TYPE, entity);
    }

    public static Change put(EdgeRouterPolicy entity) {
        return put(EdgeRouterPolicies.TYPE, entity);
    }

    public static Change put(ServiceEdgeRouterPolicy entity) {
        return put(ServiceEdgeRouterPolicies.TYPE, entity);
    }

    public static Change put(Config entity) {
        return put(Configs.TYPE, entity);
    }

    public static Change put(Authenticator entity) {
        return put(Authenticators.TYPE, entity);
    }

    public static Change put(Enrollment entity) {
        return put(Enrollments.TYPE, entity);
    }

    public static Change put(Terminator entity) {
        return put(Terminators.TYPE, entity);
    }

    public static Change put(ApiSession entity) {
        return put(ApiSessions.TYPE, entity);
    }

    public static Change put(Session entity) {
        return put(Sessions.TYPE, entity);
    }

    public static <E extends Entity> Change replace(EntityType<E> type, E before, E after) {
        return new Change.Put<>(type, after, before);
    }

    public static Change delete(EntityType<?> type, String id) {
        return new Change.Delete(type, type.idOf().apply(id));
    }

    public static Proposal proposal(Change... changes) {
        return new Proposal(List.of(changes), new Proposal.Author("identity", "admin", "Admin"));
    }

    public static AuthPolicy authPolicy(String id, String name, String signer) {
        return AuthPolicyBuilder.builder()
                .id(new AuthPolicyId(id))
                .meta(META)
                .name(name)
                .certAllowed(true)
                .updbMinPasswordLength(8)
                .updbComplexity(new AuthPolicy.PasswordComplexity(true, false, true))
                .extJwt(new AuthPolicy.ExternalTokens(false, List.of(new ExternalJwtSignerId(signer))))
                .secondary(new AuthPolicy.SecondFactors(true, new ExternalJwtSignerId(signer)))
                .build();
    }

    public static ExternalJwtSigner signer(String id, String name) {
        return ExternalJwtSignerBuilder.builder()
                .id(new ExternalJwtSignerId(id))
                .meta(META)
                .name(name)
                .enabled(true)
                .issuer("https://" + id)
                .audience(name)
                .jwksEndpoint("https://" + id + "/keys")
                .scopes(List.of("openid"))
                .targetToken(ExternalJwtSigner.TargetToken.ID)
                .build();
    }

    public static Mfa mfa(String id, String identity) {
        return MfaBuilder.builder()
                .id(new MfaId(id))
                .meta(META)
                .identityId(new IdentityId(identity))
                .verified(true)
                .secret("ABCDEFGH")
                .recoveryCodes(List.of("ABC234"))
                .lastStep(7)
                .build();
    }

    public static Revocation revocation(String id) {
        return new Revocation(new RevocationId(id), META, Revocation.Type.IDENTITY, META.createdAt(), META.createdAt());
    }

    private static final X509Certificate SIGNS_TOKENS = CertificateAuthority.selfSignedRoot(
                    CertificateSubject.commonName("controller"), KeyPairs.p256(), "test", Duration.ofDays(1))
            .certificate();

    public static Controller controller(String id) {
        return new Controller(
                new ControllerId(id),
                META,
                id,
                id + ":1290",
                "tls:" + id + ":1280",
                Map.of(
                        "edge-client",
                        List.of(new Controller.ApiAddress("https://" + id + ":1280/edge/client/v1", "v1"))),
                List.of(new Controller.SigningCertificate(Fingerprint.of(SIGNS_TOKENS), Pem.write(SIGNS_TOKENS))),
                "v2.1.0",
                false);
    }

    /** A fleet whose routers are restarted at the moment. */
    public static SshHost sshHost(String identity, String... users) {
        return new SshHost(new IdentityId(identity), META, SSH_KEY, List.of(users));
    }

    public static SshKey sshKey(String id, String person) {
        return new SshKey(new SshKeyId(id), META, new PersonId(person), SSH_KEY, "phone");
    }

    public static Fleet fleet(String id) {
        return new Fleet(
                new FleetId(id),
                META,
                "name of " + id,
                Set.of("west"),
                200,
                META.createdAt().plusSeconds(3_600),
                "secret",
                new Fleet.Rollout(
                        "restart",
                        List.of("r1"),
                        Map.of("r2", new Fleet.Before(3, 1, false, List.of(new Fleet.Host("s1", "web", "i1", 2))))),
                List.of());
    }

    public static EnrollmentKey enrollmentKey(String id) {
        return new EnrollmentKey(
                new EnrollmentKeyId(id),
                META,
                id,
                Set.of("ci"),
                5,
                2,
                META.createdAt().plusSeconds(3_600),
                "ab12",
                "1h");
    }

    /** A person of the provider {@code company}, whose id and name are the same. */
    public static Person person(String id, String... loginGroups) {
        return new Person(
                new PersonId(id),
                META,
                id,
                "company",
                "sub-" + id,
                id + "@example.com",
                "Dr. " + id,
                id,
                null,
                Map.of("title", "engineer"),
                Set.of(loginGroups),
                Set.of(),
                Set.of(),
                true,
                null);
    }

    /** For an hour from {@link #THEN}. */
    public static Grant grant(String id, EntityId holder, String service) {
        return new Grant(
                new GrantId(id),
                META,
                holder instanceof PersonId person ? person : null,
                holder instanceof IdentityId identity ? identity : null,
                new ServiceId(service),
                THEN.plusSeconds(3600),
                "incident 412",
                "admin",
                "Default Admin",
                null);
    }

    /** For up to 8 hours. */
    public static RequestPolicy requestPolicy(String id, String services, String requesters, String approvers) {
        return new RequestPolicy(
                new RequestPolicyId(id),
                META,
                id,
                List.of(services),
                List.of(requesters),
                List.of(approvers),
                8 * 3600);
    }

    public static RemovedController removedController(String id) {
        return new RemovedController(new ControllerId(id), META, false);
    }

    /** What the device behind an API session said. */
    public static PostureData postureData(String apiSession, String identity, DeviceState device) {
        return new PostureData(
                new ApiSessionId(apiSession),
                META,
                new IdentityId(identity),
                device,
                Map.of("OS", new PostureData.Answer("check", META.createdAt())));
    }

    public static DeviceState device(String text) {
        return new DeviceState(
                true,
                new DeviceState.RunningSystem("Linux", text, text),
                text,
                List.of("001b44113ab7"),
                Map.of(text, new DeviceState.RunningProcess(true, "abcd", List.of("ef"))),
                META.createdAt(),
                META.createdAt(),
                null);
    }
}
