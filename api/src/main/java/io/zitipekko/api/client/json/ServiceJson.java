package io.zitipekko.api.client.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.api.entity.Links;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import io.zitipekko.transport.tls.GatewayTunnel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The JSON of a service for one identity (protocol/05 section 8.3). */
public final class ServiceJson {
    private ServiceJson() {}

    /**
     * @param asker the identity with its device, for the posture checks
     * @param configTypes ids or names of the requested config types, or {@code all}
     * @param webApps present if the caller wants their URLs
     */
    public static ObjectNode of(
            Service service,
            AuthenticatedSession session,
            PostureQueries.Asker asker,
            Set<String> configTypes,
            Optional<WebApps> webApps,
            ModelView view) {
        Identity identity = session.identity();
        ObjectNode out = Shapes.base(service, "services", Links.below("services"));
        out.put("name", service.name());
        out.put("encryptionRequired", service.encryptionRequired());
        // Our own field: this controller has the operation verify-peer.
        out.put("verifiable", true);
        AuthenticatorId login = session.session().authenticatorId();
        // Also while the rule is off, because a router could hide that the service has come to require a proof.
        if (service.encryptionRequired()) {
            out.put(login != null && OwnEnds.has(view, login) ? "autoVerified" : "vouching", true);
        }
        out.put("terminatorStrategy", service.terminatorStrategy());
        out.put("maxIdleTimeMillis", service.maxIdleTimeMillis());
        ArrayNode attributes = out.putArray("roleAttributes");
        service.roleAttributes().forEach(attributes::add);
        ArrayNode permissions = out.putArray("permissions");
        ArrayNode queries = Json.array();
        for (PolicyType type : List.of(PolicyType.BIND, PolicyType.DIAL)) {
            if (view.policies().allows(identity.id(), service.id(), type)) {
                String name = type == PolicyType.BIND ? "Bind" : "Dial";
                permissions.add(name);
                PostureQueries.add(queries, asker, service.id(), type, view);
            }
        }
        if (bindsOnAllRouters(identity, service, view)) {
            out.put("bindOnAllRouters", true);
        }
        out.set("postureQueries", queries);
        out.set("configs", service.configs().isEmpty() ? NullNode.getInstance() : Shapes.texts(service.configs()));
        ObjectNode config = config(service, identity, configTypes, view);
        webApps.flatMap(apps -> apps.url(service))
                .ifPresent(url -> config.putObject(GatewayTunnel.CONFIG_TYPE).put("url", url));
        out.set("config", config);
        return out;
    }

    /**
     * Our own field, which spares a host one request for each service: it may bind at every router in its list. An
     * administrator's list also has routers that it may not use.
     */
    private static boolean bindsOnAllRouters(Identity identity, Service service, ModelView view) {
        PolicyIndex policies = view.policies();
        return !identity.admin()
                && policies.allows(identity.id(), service.id(), PolicyType.BIND)
                && policies.routers(identity.id(), service.id()).size()
                        == policies.routersWithGrants(identity.id()).size();
    }

    /** The data of the configs, by the names of their types. The identity's overrides replace the service's own configs. */
    public static ObjectNode config(Service service, Identity identity, Set<String> wanted, ModelView view) {
        Map<ConfigTypeId, Config> byType = new LinkedHashMap<>();
        for (Config config : configs(service, identity, view)) {
            byType.put(config.configTypeId(), config);
        }
        ObjectNode out = Json.object();
        byType.forEach((typeId, config) -> view.get(ConfigTypes.TYPE, typeId)
                .filter(type -> isWanted(type, wanted))
                .ifPresent(type -> out.set(type.name(), config.data())));
        return out;
    }

    private static List<Config> configs(Service service, Identity identity, ModelView view) {
        List<Config> all = new ArrayList<>();
        service.configs().forEach(id -> view.get(Configs.TYPE, id).ifPresent(all::add));
        SshService.withoutLogin(
                        identity.serviceConfigs().getOrDefault(service.id().value(), Map.of()))
                .values()
                .forEach(id -> view.get(Configs.TYPE, new ConfigId(id)).ifPresent(all::add));
        return all;
    }

    private static boolean isWanted(ConfigType type, Set<String> wanted) {
        return wanted.contains("all") || wanted.contains(type.id().value()) || wanted.contains(type.name());
    }
}
