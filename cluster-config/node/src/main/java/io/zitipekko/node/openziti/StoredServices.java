package io.zitipekko.node.openziti;

import static io.zitipekko.bodies.json.SharedMapper.JSON;
import static io.zitipekko.node.openziti.StoredEntity.attributes;
import static io.zitipekko.node.openziti.StoredEntity.meta;
import static io.zitipekko.node.openziti.StoredEntity.name;
import static io.zitipekko.node.openziti.StoredEntity.present;
import static io.zitipekko.node.openziti.StoredEntity.semantic;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.EdgeRouterPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceEdgeRouterPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.id.TerminatorId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads services, their parts and policies from the fields that OpenZiti stores. */
final class StoredServices {
    private static final int BIND = 2;

    private StoredServices() {}

    static ConfigType configType(String id, BoltBucket b) {
        Optional<JsonNode> schema = present(b, "schema").map(text -> {
            try {
                return JSON.readTree(text);
            } catch (JsonProcessingException e) {
                throw new IllegalArgumentException("its schema is not JSON", e);
            }
        });
        return new ConfigType(
                new ConfigTypeId(id), meta(b), name(b), present(b, "target").orElse("service"), schema.orElse(null));
    }

    static Config config(String id, BoltBucket b) {
        return new Config(
                new ConfigId(id),
                meta(b),
                name(b),
                new ConfigTypeId(b.requiredText("type")),
                JSON.valueToTree(b.map("data")));
    }

    static Service service(String id, BoltBucket b) {
        boolean fabricOnly = b.bool("isFabricOnly", false);
        return ServiceBuilder.builder()
                .id(new ServiceId(id))
                .meta(meta(b))
                .name(name(b))
                // OpenZiti stores true for fabric-only services, but the routers' own listeners do not encrypt.
                .encryptionRequired(!fabricOnly && b.bool("encryptionRequired", true))
                .terminatorStrategy(b.text("terminatorStrategy").orElse(""))
                .roleAttributes(attributes(b))
                .configs(b.texts("configs").stream().map(ConfigId::new).toList())
                .maxIdleTimeMillis(b.integer("maxIdleTime", 0) / 1_000_000)
                .fabricOnly(fabricOnly)
                .build();
    }

    static ServicePolicy servicePolicy(String id, BoltBucket b) {
        return new ServicePolicy(
                new ServicePolicyId(id),
                meta(b),
                name(b),
                b.integer("type", 1) == BIND ? PolicyType.BIND : PolicyType.DIAL,
                semantic(b),
                b.texts("identityRoles"),
                b.texts("serviceRoles"),
                b.texts("postureCheckRoles"));
    }

    static EdgeRouterPolicy edgeRouterPolicy(String id, BoltBucket b) {
        return new EdgeRouterPolicy(
                new EdgeRouterPolicyId(id),
                meta(b),
                name(b),
                semantic(b),
                b.texts("identityRoles"),
                b.texts("edgeRouterRoles"));
    }

    static ServiceEdgeRouterPolicy serviceEdgeRouterPolicy(String id, BoltBucket b) {
        return new ServiceEdgeRouterPolicy(
                new ServiceEdgeRouterPolicyId(id),
                meta(b),
                name(b),
                semantic(b),
                b.texts("serviceRoles"),
                b.texts("edgeRouterRoles"));
    }

    /** Whether an administrator created the terminator. Hosts announce all others again when they connect. */
    static boolean isConfigured(BoltBucket terminator) {
        String binding = terminator.text("binding").orElse("");
        return !binding.equals("edge") && !binding.equals("tunnel");
    }

    static Terminator terminator(String id, BoltBucket b) {
        return new Terminator(
                new TerminatorId(id),
                meta(b),
                new ServiceId(b.requiredText("service")),
                new RouterId(b.requiredText("router")),
                b.requiredText("binding"),
                b.requiredText("address"),
                b.text("instanceId").orElse(""),
                new byte[0],
                (int) b.integer("cost", 0),
                precedence(b),
                Map.of(),
                present(b, "hostId").map(IdentityId::new).orElse(null));
    }

    /** While a router is quiesced, its terminators have failed, and keep their own precedence beside that. */
    private static Precedence precedence(BoltBucket terminator) {
        Precedence now = StoredEntity.precedence(terminator.text("precedence").orElse("default"));
        return now == Precedence.FAILED
                ? present(terminator, "savedPrecedence")
                        .map(StoredEntity::precedence)
                        .orElse(now)
                : now;
    }

    static PostureCheck postureCheck(String id, BoltBucket b) {
        String type = b.requiredText("typeId");
        BoltBucket fields = b.bucket(type)
                .orElseThrow(() -> new IllegalArgumentException("no data is stored for its type " + type));
        return new PostureCheck(
                new PostureCheckId(id),
                meta(b),
                name(b),
                attributes(b),
                Math.max(1, b.integer("version", 1)),
                subtype(type, fields));
    }

    private static PostureCheck.Subtype subtype(String type, BoltBucket b) {
        return switch (type) {
            case PostureCheck.OperatingSystems.TYPE_ID -> {
                List<PostureCheck.OperatingSystem> systems = new ArrayList<>();
                b.forEachBucket((_, system) -> systems.add(new PostureCheck.OperatingSystem(
                        osType(system.requiredText("osType")), system.texts("osVersions"))));
                yield new PostureCheck.OperatingSystems(systems);
            }
            case PostureCheck.Domains.TYPE_ID -> new PostureCheck.Domains(b.texts("domains"));
            case PostureCheck.MacAddresses.TYPE_ID -> new PostureCheck.MacAddresses(b.texts("macAddresses"));
            case PostureCheck.Mfa.TYPE_ID -> {
                long timeout = b.integer("timeoutSeconds", PostureCheck.Mfa.NO_TIMEOUT);
                yield new PostureCheck.Mfa(
                        timeout <= 0 ? PostureCheck.Mfa.NO_TIMEOUT : timeout,
                        b.bool("promptOnWake", false),
                        b.bool("promptOnUnlock", false),
                        b.bool("ignoreLegacyEndpoints", false));
            }
            case PostureCheck.SingleProcess.TYPE_ID ->
                new PostureCheck.SingleProcess(new PostureCheck.Program(
                        osType(b.requiredText("os")),
                        b.requiredText("path"),
                        b.texts("hashes"),
                        present(b, "fingerprint").map(List::of).orElseGet(List::of)));
            case PostureCheck.ProcessMulti.TYPE_ID -> {
                List<PostureCheck.Program> programs = new ArrayList<>();
                b.bucket("processes")
                        .ifPresent(all -> all.forEachBucket((_, program) -> programs.add(new PostureCheck.Program(
                                osType(program.requiredText("osType")),
                                program.requiredText("path"),
                                program.texts("hashes"),
                                program.texts("signerFingerprints")))));
                yield new PostureCheck.ProcessMulti(semantic(b), programs);
            }
            default -> throw new IllegalArgumentException("its type '" + type + "' is not known");
        };
    }

    private static PostureCheck.OsType osType(String name) {
        return PostureCheck.OsType.named(name)
                .orElseThrow(() -> new IllegalArgumentException("operating system '" + name + "' is not known"));
    }
}
