package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.transport.identity.Fingerprint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Converts entities to JSON with OpenZiti's names of fields and values. It has only the fields that {@code event-fields.txt} lists, so that a
 * new secret stays out. Thread-safe.
 */
final class EntityStates {
    /** By record, such as {@code Authenticator.Password}. A withheld field has a minus in front. */
    static final Map<String, List<String>> FIELDS = readFields();

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .addMixIn(Fingerprint.class, AsItsDigits.class)
            .addModule(new SimpleModule().setSerializerModifier(new OnlyListedFields()))
            .build();

    /** The fields whose names differ: ours, and OpenZiti's. */
    private static final Map<Class<? extends Entity>, Map<String, String>> NAMES = Map.ofEntries(
            Map.entry(
                    Identity.class,
                    Map.of("admin", "isAdmin", "defaultAdmin", "isDefaultAdmin", "type", "identityTypeId")),
            Map.entry(Service.class, Map.of("maxIdleTimeMillis", "maxIdleTime")),
            Map.entry(ServicePolicy.class, Map.of("type", "policyType")),
            Map.entry(Config.class, Map.of("configTypeId", "type")),
            Map.entry(EdgeRouter.class, Map.of("verified", "isVerified", "tunnelerEnabled", "isTunnelerEnabled")),
            Map.entry(Terminator.class, Map.of("serviceId", "service", "routerId", "router")),
            Map.entry(Authenticator.class, Map.of("credential", "subType")),
            Map.entry(Enrollment.class, Map.of("routerId", "edgeRouterId")),
            Map.entry(PostureCheck.class, Map.of("subtype", "subType")),
            Map.entry(Mfa.class, Map.of("verified", "isVerified")),
            Map.entry(Controller.class, Map.of("controlAddress", "address", "preferredLeader", "isPreferredLeader")),
            Map.entry(
                    Ca.class,
                    Map.of(
                            "verified",
                            "isVerified",
                            "authEnabled",
                            "isAuthEnabled",
                            "ottEnrollmentEnabled",
                            "isOttCaEnrollmentEnabled",
                            "autoEnrollmentEnabled",
                            "isAutoCaEnrollmentEnabled")));

    private EntityStates() {}

    private interface AsItsDigits {
        @JsonValue
        String hex();
    }

    private static final class OnlyListedFields extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> fields) {
            List<String> listed = FIELDS.getOrDefault(nameOf(type.getBeanClass()), List.of());
            fields.removeIf(field -> !listed.contains(field.getName()));
            return fields;
        }
    }

    static String nameOf(Class<?> type) {
        return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    }

    private static Map<String, List<String>> readFields() {
        try (InputStream in = Objects.requireNonNull(EntityStates.class.getResourceAsStream("event-fields.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" ")))
                    .collect(Collectors.toMap(words -> words.getFirst(), words -> words.subList(1, words.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param at time of the event: an identity may be disabled for a while only */
    static ObjectNode json(Entity entity, Instant at) {
        ObjectNode fields = MAPPER.valueToTree(entity);
        ObjectNode out = MAPPER.createObjectNode();
        out.set("id", fields.remove("id"));
        JsonNode meta = fields.remove("meta");
        out.set("createdAt", meta.path("createdAt"));
        out.set("updatedAt", meta.path("updatedAt"));
        out.set("tags", meta.path("tags"));
        out.set("isSystem", meta.path("system"));
        Map<String, String> names = NAMES.getOrDefault(entity.getClass(), Map.of());
        fields.fields()
                .forEachRemaining(
                        field -> out.set(names.getOrDefault(field.getKey(), field.getKey()), field.getValue()));
        if (out.path("semantic").isTextual()) {
            out.put("semantic", text(Semantic.valueOf(out.path("semantic").asText())));
        }
        if (entity instanceof Identity identity) {
            out.put("disabled", identity.disabled(at));
            out.put(
                    "defaultHostingPrecedence",
                    identity.defaultHostingPrecedence().ordinal());
            ObjectNode precedences = out.putObject("serviceHostingPrecedences");
            identity.serviceHostingPrecedences()
                    .forEach((service, precedence) -> precedences.put(service, precedence.ordinal()));
        } else if (entity instanceof Service service) {
            out.put(
                    "maxIdleTime",
                    Duration.ofMillis(service.maxIdleTimeMillis()).toNanos());
        } else if (entity instanceof Config config) {
            out.set("data", Configs.withoutSecrets(config.data()));
        } else if (entity instanceof ServicePolicy policy) {
            out.put("policyType", policy.type() == PolicyType.DIAL ? "Dial" : "Bind");
        } else if (entity instanceof Terminator terminator) {
            out.put("precedence", text(terminator.precedence()));
        } else if (entity instanceof Authenticator authenticator) {
            out.put("type", authenticator.credential() instanceof Authenticator.Password ? "updb" : "cert");
        } else if (entity instanceof PostureCheck check) {
            out.put("typeId", check.subtype().typeId());
        } else if (entity instanceof AuthPolicy policy) {
            return authPolicy(out, policy);
        }
        return out;
    }

    private static ObjectNode authPolicy(ObjectNode all, AuthPolicy policy) {
        ObjectNode out = all.retain("id", "createdAt", "updatedAt", "tags", "isSystem", "name");
        ObjectNode primary = out.putObject("primary");
        primary.putObject("cert")
                .put("allowed", policy.certAllowed())
                .put("allowExpiredCerts", policy.certAllowExpired());
        primary.putObject("updb")
                .put("allowed", policy.updbAllowed())
                .put("minPasswordLength", policy.updbMinPasswordLength())
                .put("requireSpecialChar", policy.updbComplexity().specialChar())
                .put("requireNumberChar", policy.updbComplexity().numberChar())
                .put("requireMixedCase", policy.updbComplexity().mixedCase())
                .put("maxAttempts", policy.updbMaxAttempts())
                .put("lockoutDurationMinutes", policy.updbLockoutMinutes());
        primary.putObject("extJwt")
                .put("allowed", policy.extJwt().allowed())
                .set("allowedExtJwtSigners", MAPPER.valueToTree(policy.extJwt().allowedSigners()));
        out.putObject("secondary")
                .put("requireTotp", policy.secondary().totp())
                .set(
                        "requiredExtJwtSigner",
                        MAPPER.valueToTree(policy.secondary().requiredSigner()));
        return out;
    }

    private static String text(Semantic semantic) {
        return semantic == Semantic.ALL_OF ? "AllOf" : "AnyOf";
    }

    /** {@code default}, {@code required} or {@code failed}. */
    static String text(Precedence precedence) {
        return precedence.name().toLowerCase(Locale.ROOT);
    }
}
