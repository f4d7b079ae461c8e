package io.zitipekko.api.retirement;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.retirement.KeyRetirement;
import io.zitipekko.actors.controller.retirement.KeyRetirement.Dependent;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.RetiredKey;
import io.zitipekko.actors.model.entity.RetiredRouter;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.actors.model.type.trust.RetiredRouters;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.pem.Pem;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Retires keys, and tells clients what is retired. OpenZiti has no such routes. */
public final class RetirementRoutes {
    /** The most dependents that an answer names. It counts all. */
    private static final int MOST_LISTED = 10_000;
    /** A large network has many certificates to read. */
    private static final Duration EXTRA_TIME = Duration.ofMinutes(2);

    private static final int LONGEST_CERTIFICATE = 16 << 10;

    private final ApiContext api;
    private final ControllerSettings settings;

    private RetirementRoutes(ApiContext api, ControllerSettings settings) {
        this.api = api;
        this.settings = settings;
    }

    public static List<ApiRoutes> routes(Set<String> bindings, ApiContext api, ControllerSettings settings) {
        RetirementRoutes handlers = new RetirementRoutes(api, settings);
        ApiHandler list = ApiHandler.direct(request -> ApiResponse.ok(
                Json.object().put("list", settings.retirements().get().text())));
        List<ApiRoutes> routes = new ArrayList<>();
        if (bindings.contains("edge-management")) {
            routes.add(ApiRoutes.under(ManagementApi.BASE)
                    .get("retirements", Access.AUTHENTICATED, list)
                    .get("retirements/entries", Access.ADMIN, ApiHandler.direct(request -> handlers.entries()))
                    .post("retirements", Access.ADMIN, ApiHandler.slow(EXTRA_TIME, handlers::retire))
                    .build());
        }
        if (bindings.contains("edge-client")) {
            routes.add(ApiRoutes.under("/edge/client/v1")
                    .get("retirements", Access.PARTIALLY_AUTHENTICATED, list)
                    .build());
        }
        return routes;
    }

    private ApiResponse entries() {
        ModelView view = api.model().view();
        ArrayNode out = Json.array();
        for (RetiredKey key : view.all(RetiredKeys.TYPE)) {
            describe(key.certificate(), out.addObject())
                    .put("retiredAt", Json.date(key.meta().createdAt()));
        }
        for (RetiredRouter router : view.all(RetiredRouters.TYPE)) {
            out.addObject()
                    .put("kind", "router")
                    .put("name", router.name())
                    .put("id", router.id().value())
                    .put("expiresAt", Json.date(router.expiresAt()));
        }
        return ApiResponse.ok(out);
    }

    private static ObjectNode describe(X509Certificate certificate, ObjectNode out) {
        return out.put("kind", certificate.getBasicConstraints() < 0 ? "key" : "ca")
                .put("name", certificate.getSubjectX500Principal().getName())
                .put("id", Retirements.hash(certificate.getPublicKey()));
    }

    private CompletionStage<ApiResponse> retire(RequestContext request) {
        ObjectNode body = request.jsonObject();
        X509Certificate certificate = certificate(body.path("certificate").asText(""));
        boolean dryRun = flag(body, "dryRun");
        boolean force = flag(body, "force");
        Executor blocking = api.system().dispatchers().lookup(DispatcherSelector.blocking());
        return CompletableFuture.supplyAsync(() -> new KeyRetirement(certificate, settings, api.model()), blocking)
                .thenComposeAsync(
                        retirement -> {
                            Optional<String> obstacle = retirement.obstacle();
                            List<Dependent> dependents = retirement.dependents();
                            boolean wanted = !dryRun && obstacle.isEmpty() && (force || dependents.isEmpty());
                            return (wanted
                                            ? retirement.retire(dependents, request.author(), request.now(), blocking)
                                            : CompletableFuture.completedStage(dependents))
                                    .thenApply(found -> ApiResponse.ok(report(certificate, found)
                                            .put("retired", wanted)
                                            .put("obstacle", obstacle.orElse(null))));
                        },
                        blocking);
    }

    /** A misspelled value of {@code dryRun} must not retire anything. */
    private static boolean flag(ObjectNode body, String name) {
        JsonNode value = body.path(name);
        if (!value.isMissingNode() && !value.isBoolean()) {
            throw ApiErrors.couldNotValidate(name, "expected true or false", null);
        }
        return value.booleanValue();
    }

    static X509Certificate certificate(String pem) {
        if (pem.length() > LONGEST_CERTIFICATE) {
            throw ApiErrors.couldNotValidate(
                    "certificate", "expected at most " + LONGEST_CERTIFICATE + " characters", null);
        }
        try {
            return Pem.certificates(pem).get(0);
        } catch (InvalidIdentityException e) {
            throw ApiErrors.couldNotValidate("certificate", "expected a certificate in PEM: " + e.getMessage(), null);
        }
    }

    private static ObjectNode report(X509Certificate certificate, List<Dependent> dependents) {
        ObjectNode out = describe(certificate, Json.object()).put("dependentCount", dependents.size());
        ArrayNode listed = out.putArray("dependents");
        dependents.stream().limit(MOST_LISTED).forEach(each -> listed.addObject()
                .put("kind", each.kind().name().toLowerCase(Locale.ROOT))
                .put("name", each.name())
                .put("id", each.entity().id().value()));
        return out;
    }
}
