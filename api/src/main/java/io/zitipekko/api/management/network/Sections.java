package io.zitipekko.api.management.network;

import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.management.ca.CaResource;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.identity.AuthPolicyResource;
import io.zitipekko.api.management.identity.IdentityResource;
import io.zitipekko.api.management.policy.EdgeRouterPolicyResource;
import io.zitipekko.api.management.policy.PostureCheckResource;
import io.zitipekko.api.management.policy.RequestPolicyResource;
import io.zitipekko.api.management.policy.ServiceEdgeRouterPolicyResource;
import io.zitipekko.api.management.policy.ServicePolicyResource;
import io.zitipekko.api.management.router.EdgeRouterResource;
import io.zitipekko.api.management.service.ConfigResource;
import io.zitipekko.api.management.service.ConfigTypeResource;
import io.zitipekko.api.management.service.ServiceResource;
import io.zitipekko.api.management.signer.ExternalJwtSignerResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** All sections with entities. Each refers only to earlier ones, except that signers and auth policies refer to each other. */
final class Sections {
    static final String IDENTITIES = "identities";
    static final String ROUTERS = "edgeRouters";
    static final String SERVICES = "services";
    static final String CONFIGS = "configs";
    static final String SIGNERS = "externalJwtSigners";
    static final String AUTH_POLICIES = "authPolicies";
    static final String POSTURE_CHECKS = "postureChecks";
    static final String SERVICE_POLICIES = "servicePolicies";
    static final String ROUTER_POLICIES = "edgeRouterPolicies";
    static final String SERVICE_ROUTER_POLICIES = "serviceEdgeRouterPolicies";
    static final String REQUEST_POLICIES = "requestPolicies";

    private final Map<String, Section<?>> byKey = new LinkedHashMap<>();

    /** Of the controller that plans. */
    final ApiSettings settings;

    Sections(ManagementContext context) {
        this.settings = context.api().settings();
        add("certificateAuthorities", "ca", new CaResource(context), Ca::name);
        add("configTypes", "config-type", new ConfigTypeResource(context), ConfigType::name);
        add(CONFIGS, "config", new ConfigResource(context), Config::name);
        add(SERVICES, "service", new ServiceResource(context), Service::name);
        add(POSTURE_CHECKS, "posture-check", new PostureCheckResource(context), PostureCheck::name);
        add(ROUTERS, "edge-router", new EdgeRouterResource(context), EdgeRouter::name);
        add(AUTH_POLICIES, "auth-policy", new AuthPolicyResource(context), AuthPolicy::name);
        add(SIGNERS, "ext-jwt-signer", new ExternalJwtSignerResource(context), ExternalJwtSigner::name);
        add(IDENTITIES, "identity", new IdentityResource(context), Identity::name);
        add(SERVICE_POLICIES, "service-policy", new ServicePolicyResource(context), ServicePolicy::name);
        add(ROUTER_POLICIES, "edge-router-policy", new EdgeRouterPolicyResource(context), EdgeRouterPolicy::name);
        add(
                SERVICE_ROUTER_POLICIES,
                "service-edge-router-policy",
                new ServiceEdgeRouterPolicyResource(context),
                ServiceEdgeRouterPolicy::name);
        add(REQUEST_POLICIES, "request-policy", new RequestPolicyResource(context), RequestPolicy::name);
    }

    private <E extends Entity> void add(String key, String noun, EntityResource<E> resource, Function<E, String> name) {
        byKey.put(key, new Section<>(key, noun, resource, name));
    }

    List<Section<?>> all() {
        return List.copyOf(byKey.values());
    }

    boolean has(String key) {
        return byKey.containsKey(key);
    }

    Section<?> get(String key) {
        return Objects.requireNonNull(byKey.get(key), key);
    }
}
