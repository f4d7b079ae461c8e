package io.zitipekko.api.management.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.login.external.JoinRuleKeys;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.JoinRule;
import io.zitipekko.actors.model.entity.JoinRule.Preset;
import io.zitipekko.actors.model.entity.JoinRuleBuilder;
import io.zitipekko.actors.model.id.JoinRuleId;
import io.zitipekko.actors.model.type.access.JobIdentities;
import io.zitipekko.actors.model.type.access.JoinRules;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.query.SymbolTable;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** Join rules, for administrators. DELETE also deletes a rule's identities. OpenZiti has no such resource. */
public final class JoinRuleResource extends EntityResource<JoinRule> {
    private static final String COLLECTION = "join-rules";
    private static final long DEFAULT_LIFETIME_SECONDS = 3600;
    private static final long DEFAULT_MAX_JOBS = 256;

    private static final Map<String, Preset> PRESETS = new TreeMap<>(Map.of(
            "github", Preset.GITHUB, "gitlab", Preset.GITLAB, "kubernetes", Preset.KUBERNETES, "oidc", Preset.OIDC));

    private static final SymbolTable<JoinRule> SYMBOLS = Symbols.<JoinRule>base()
            .string("name", JoinRule::name)
            .string("issuer", JoinRule::issuer)
            .strings("roleAttributes", JoinRule::roleAttributes)
            .build();

    public JoinRuleResource(ManagementContext context) {
        super(context, COLLECTION, action -> Access.ADMIN, JoinRules.TYPE, SYMBOLS, List.of());
    }

    @Override
    public void addTo(ApiRoutes.Builder routes) {
        addReadsTo(routes);
        routes.post(COLLECTION, Access.ADMIN, this::add).delete(COLLECTION + "/{id}", Access.ADMIN, this::delete);
    }

    @Override
    protected void describe(JoinRule rule, ObjectNode out, Reading reading) {
        out.put("name", rule.name());
        out.put("preset", rule.preset().name().toLowerCase(Locale.ROOT));
        out.put("issuer", rule.issuer());
        out.put("jwksEndpoint", rule.jwksEndpoint());
        out.put("jwks", rule.jwks());
        out.put("audience", rule.audience());
        out.set("claims", Json.tree(rule.claims()));
        out.set("roleAttributes", Shapes.texts(rule.roleAttributes()));
        out.put("lifetimeSeconds", rule.lifetimeSeconds());
        out.put("maxJobs", rule.maxJobs());
        out.put(
                "jobs",
                reading.view()
                        .count(
                                JobIdentities.TYPE,
                                JobIdentities.BY_RULE,
                                rule.id().value()));
    }

    /** The rule without the URL of its keys. */
    @Override
    protected JoinRule read(Fields<JoinRule> fields, String id, Instant now) {
        Preset preset = fields.optionalOneOf("preset", PRESETS, JoinRule::preset, Preset.OIDC);
        long maxJobs = fields.integer("maxJobs", rule -> (long) rule.maxJobs(), DEFAULT_MAX_JOBS);
        return JoinRuleBuilder.builder()
                .id(new JoinRuleId(id))
                .meta(fields.meta(now))
                .name(fields.requiredText("name", JoinRule::name))
                .preset(preset)
                .issuer(fields.text("issuer", JoinRule::issuer, usualIssuer(preset)))
                .jwks(fields.nullableText("jwks", JoinRule::jwks))
                .audience(fields.requiredText("audience", JoinRule::audience))
                .claims(fields.get("claims", JoinRuleResource::claims, JoinRule::claims, Map.of()))
                .roleAttributes(new TreeSet<>(fields.texts("roleAttributes", rule -> List.of())))
                .lifetimeSeconds(fields.integer("lifetimeSeconds", JoinRule::lifetimeSeconds, DEFAULT_LIFETIME_SECONDS))
                // The model names the allowed numbers.
                .maxJobs((int) Math.max(0, Math.min(Integer.MAX_VALUE, maxJobs)))
                .build();
    }

    private static String usualIssuer(Preset preset) {
        return switch (preset) {
            case GITHUB -> "https://token.actions.githubusercontent.com";
            case GITLAB -> "https://gitlab.com";
            case KUBERNETES, OIDC -> "";
        };
    }

    private static Map<String, List<String>> claims(JsonNode value) {
        if (!value.isObject()) {
            throw ApiErrors.couldNotParseBody(
                    "field 'claims' should be an object with a list of strings for each claim");
        }
        Map<String, List<String>> claims = new LinkedHashMap<>();
        value.properties()
                .forEach(claim -> claims.put(claim.getKey(), List.copyOf(Fields.texts("claims", claim.getValue()))));
        return claims;
    }

    private CompletionStage<ApiResponse> add(RequestContext request) {
        JoinRule wanted =
                read(Fields.create(request.jsonObject()), context.ids().next(), request.now());
        JoinRules.checkTerms(wanted);
        return JoinRuleKeys.settle(wanted, context.externalTokens())
                .thenCompose(rule ->
                        context.writes().put(request.author(), List.of(new Change.Put<>(JoinRules.TYPE, rule, null))))
                .thenApply(commit -> created(wanted));
    }
}
