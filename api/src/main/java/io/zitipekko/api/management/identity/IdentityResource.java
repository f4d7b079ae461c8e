package io.zitipekko.api.management.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.IdentityBuilder;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.api.client.json.IdentityJson;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.management.entity.RoleFilter;
import io.zitipekko.api.query.Query;
import io.zitipekko.api.query.SymbolTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Identities. protocol/06 section 6.1. */
public final class IdentityResource extends EntityResource<Identity> {
    public static final String COLLECTION = "identities";

    public static final SymbolTable<Identity> SYMBOLS = Symbols.<Identity>base()
            .string("name", Identity::name)
            .string("externalId", Identity::externalId)
            .string("type", Identity::type)
            .string("authPolicyId", identity -> identity.authPolicyId().value())
            .bool("isAdmin", Identity::admin)
            .bool("isDefaultAdmin", Identity::defaultAdmin)
            .strings("roleAttributes", Identity::roleAttributes)
            .build();

    private static final List<String> LINKS = List.of(
            "edge-router-policies",
            "edge-routers",
            "service-policies",
            "services",
            "posture-data",
            "failed-service-requests",
            "authenticators",
            "enrollments",
            "service-configs");

    private static final Map<String, String> TYPES = Map.of(
            "User", "Default", "Device", "Default", "Service", "Default", "Default", "Default", "Router", "Router");

    public IdentityResource(ManagementContext context) {
        super(context, COLLECTION, "identity", Identities.TYPE, SYMBOLS, LINKS);
    }

    @Override
    protected Query<Identity> narrowed(Query<Identity> query, RequestContext request, Reading reading) {
        return RoleFilter.narrow(query, request, Identity::roleAttributes);
    }

    @Override
    protected void describe(Identity identity, ObjectNode out, Reading reading) {
        ObjectNode own = IdentityJson.of(identity, reading.view(), reading.fabric(), reading.now());
        own.remove("_links");
        if (identity.admin() && reading.caller().filter(Caller::admin).isEmpty()) {
            own.putObject("enrollment");
        } else if (!maySeeTokens(identity, reading)) {
            own.path("enrollment").forEach(open -> ((ObjectNode) open).remove(List.of("token", "jwt")));
        }
        out.setAll(own);
        out.withObject("/_links").putObject("auth-policies").put("href", "./auth-policies/" + identity.authPolicyId());
    }

    /** Whether the caller may see the tokens with which one enrolls as {@code identity}. Their holder gets all of its rights. */
    static boolean maySeeTokens(Identity identity, Reading reading) {
        return reading.caller()
                        .filter(caller ->
                                caller.barredFrom(identity, reading.view()).isEmpty())
                        .isPresent()
                && (reading.callerWrites("identity") || reading.callerWrites("enrollment"));
    }

    @Override
    protected Identity read(Fields<Identity> fields, String id, Instant now) {
        fields.demand("isAdmin", "name", "type");
        Identity before = fields.before();
        String type = fields.required("type", value -> Fields.oneOf("type", value, TYPES), Identity::type);
        if (!fields.isCreate()
                && type.equals("Router")
                && before != null
                && !before.type().equals(type)) {
            throw ApiErrors.couldNotValidate("type", "router identities are created with their routers", type);
        }
        return IdentityBuilder.builder()
                .id(new IdentityId(id))
                .meta(fields.meta(now))
                .name(fields.requiredText("name", Identity::name))
                .type(fields.isCreate() ? Identities.TYPE_DEFAULT : type)
                .admin(fields.requiredBool("isAdmin", Identity::admin))
                .defaultAdmin(before != null && before.defaultAdmin())
                .roleAttributes(new TreeSet<>(
                        fields.texts("roleAttributes", identity -> List.copyOf(identity.roleAttributes()))))
                .externalId(fields.nullableText("externalId", Identity::externalId))
                .authPolicyId(authPolicy(fields))
                .appData(fields.map("appData", Identity::appData))
                .defaultHostingPrecedence(fields.optionalOneOf(
                        "defaultHostingPrecedence",
                        Words.PRECEDENCES,
                        Identity::defaultHostingPrecedence,
                        Precedence.DEFAULT))
                .defaultHostingCost(fields.cost("defaultHostingCost", Identity::defaultHostingCost))
                .serviceHostingCosts(fields.get(
                        "serviceHostingCosts", IdentityResource::costs, Identity::serviceHostingCosts, Map.of()))
                .serviceHostingPrecedences(fields.get(
                        "serviceHostingPrecedences",
                        IdentityResource::precedences,
                        Identity::serviceHostingPrecedences,
                        Map.of()))
                .serviceConfigs(before == null ? Map.of() : before.serviceConfigs())
                .disabledAt(before == null ? null : before.disabledAt())
                .disabledUntil(before == null ? null : before.disabledUntil())
                .envInfo(before == null ? Map.of() : before.envInfo())
                .sdkInfo(before == null ? Map.of() : before.sdkInfo())
                .permissions(permissions(fields))
                .build();
    }

    private static AuthPolicyId authPolicy(Fields<Identity> fields) {
        String id =
                fields.text("authPolicyId", identity -> identity.authPolicyId().value(), "");
        return id.isBlank() ? AuthPolicies.DEFAULT : Fields.id("authPolicyId", id, AuthPolicyId::new);
    }

    private static Set<String> permissions(Fields<Identity> fields) {
        List<String> permissions = fields.texts("permissions", identity -> List.copyOf(identity.permissions()));
        for (int i = 0; i < permissions.size(); i++) {
            if (!Permissions.isKnown(permissions.get(i))) {
                throw ApiErrors.couldNotValidate("permissions." + i, "unknown permission", permissions.get(i));
            }
        }
        return new TreeSet<>(permissions);
    }

    private static Map<String, Integer> costs(JsonNode value) {
        Map<String, Integer> out = new HashMap<>();
        Fields.map("serviceHostingCosts", value);
        value.fields()
                .forEachRemaining(
                        field -> out.put(field.getKey(), Fields.cost("serviceHostingCosts", field.getValue())));
        return out;
    }

    private static Map<String, Precedence> precedences(JsonNode value) {
        Map<String, Precedence> out = new HashMap<>();
        Fields.map("serviceHostingPrecedences", value);
        value.fields()
                .forEachRemaining(field -> out.put(
                        field.getKey(),
                        Fields.oneOf("serviceHostingPrecedences", field.getValue(), Words.PRECEDENCES)));
        return out;
    }

    @Override
    protected List<Change> creation(Identity identity, RequestContext request) {
        JsonNode wanted = request.jsonObject().path("enrollment");
        Change made = new Change.Put<>(Identities.TYPE, identity, null);
        return IdentityEnrollment.of(
                        wanted,
                        identity.id(),
                        context.enrollments(),
                        context.model().view())
                .map(enrollment -> List.of(made, enrollment))
                .orElse(List.of(made));
    }

    /** Nothing says why a person's device is deleted, so it counts as stolen. */
    @Override
    protected List<Change> deletion(Identity identity, ModelView view, RequestContext request) {
        RunningCommands.checkDeletable(view, identity);
        List<Change> changes = new ArrayList<>(super.deletion(identity, view, request));
        changes.addAll(FreshLogins.onRemoval(identity, request.now(), view));
        return changes;
    }

    /**
     * Only administrators may grant permissions or use PUT. Nobody may create, change or delete an identity as which they may not act.
     * protocol/06 section 4.
     */
    @Override
    protected void checkWrite(RequestContext request, @Nullable Identity before, @Nullable Identity after) {
        Caller caller = request.requireCaller();
        if (caller.admin()) {
            return;
        }
        Stream.of(before, after)
                .filter(Objects::nonNull)
                .forEach(identity ->
                        checkMayActAs(identity, request, context.model().view()));
        boolean changesPermissions =
                after != null && !after.permissions().equals(before == null ? Set.of() : before.permissions());

        if (changesPermissions || request.method().equals("PUT")) {
            throw ApiErrors.unauthorized();
        }
    }

    static ApiError hasMoreRights() {
        return ApiErrors.notPermitted(
                "this identity or router has permissions that the caller lacks: ask an administrator");
    }

    /** @throws ApiError 401 if the caller may not */
    static void checkMayActAs(Identity identity, RequestContext request, ModelView entities) {
        request.requireCaller().barredFrom(identity, entities).ifPresent(reason -> {
            throw ApiErrors.notPermitted("your permissions do not cover the identity that this concerns, because it "
                    + reason + ": ask an administrator");
        });
    }

    /**
     * An identity that the caller may change.
     *
     * @throws ApiError 401 if the caller may not change the identity, 404 if it does not exist
     */
    static Identity administered(Reading reading, RequestContext request, String id) {
        Identity identity = IdentityLookup.existing(reading.view(), id);
        checkMayActAs(identity, request, reading.view());
        return identity;
    }
}
