package io.zitipekko.api.retirement;

import io.zitipekko.actors.controller.retirement.KeyRetirement;
import io.zitipekko.actors.controller.retirement.KeyRetirement.Dependent;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.trust.RetiredKeys;
import io.zitipekko.actors.model.type.trust.RetiredRouters;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.bodies.Retirement;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.pem.Pem;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Retires keys, and tells clients what is retired. OpenZiti has no such routes. */
public final class RetirementRoutes {
    /** The most dependents that an answer names. It counts all. */
    private static final int MAX_LISTED = 10_000;
    /** A large network has many certificates to read. */
    private static final Duration EXTRA_TIME = Duration.ofMinutes(2);

    private static final int MAX_CERTIFICATE_LENGTH = 16 << 10;

    private final ApiContext api;
    private final ControllerSettings settings;

    private RetirementRoutes(ApiContext api, ControllerSettings settings) {
        this.api = api;
        this.settings = settings;
    }

    public static List<ApiRoutes> routes(Set<String> bindings, ApiContext api, ControllerSettings settings) {
        RetirementRoutes handlers = new RetirementRoutes(api, settings);
        ApiHandler list = ApiHandler.direct(_ -> ApiResponse.ok(
                new Retirement.Signed(settings.retirements().get().text())));
        List<ApiRoutes> routes = new ArrayList<>();
        if (bindings.contains("edge-management")) {
            routes.add(ApiRoutes.under(ManagementApi.BASE)
                    .get("retirements", Access.AUTHENTICATED, list)
                    .get("retirements/entries", Access.ADMIN, ApiHandler.direct(_ -> handlers.entries()))
                    .post("retirements", Access.ADMIN, ApiHandler.slow(EXTRA_TIME, handlers::retire))
                    .build());
        }
        if (bindings.contains("edge-client")) {
            routes.add(ApiRoutes.under("/edge/client/v1")
                    .get("retirements", Access.PARTIAL_SDK, list)
                    .build());
        }
        return routes;
    }

    private ApiResponse entries() {
        ModelView view = api.model().view();
        return ApiResponse.ok(Stream.concat(
                        view.all(RetiredKeys.TYPE).stream()
                                .map(key -> entry(
                                        key.certificate(),
                                        Optional.of(key.meta().createdAt()))),
                        view.all(RetiredRouters.TYPE).stream()
                                .map(router -> new Retirement.Entry(
                                        "router",
                                        router.name(),
                                        router.id().value(),
                                        Optional.empty(),
                                        Optional.of(router.expiresAt()))))
                .toList());
    }

    private static Retirement.Entry entry(X509Certificate certificate, Optional<Instant> retiredAt) {
        return new Retirement.Entry(
                certificate.getBasicConstraints() < 0 ? "key" : "ca",
                certificate.getSubjectX500Principal().getName(),
                Retirements.hash(certificate.getPublicKey()),
                retiredAt,
                Optional.empty());
    }

    private CompletionStage<ApiResponse> retire(RequestContext request) {
        Retirement.Request body = request.body(Retirement.Request.class);
        X509Certificate certificate = certificate(body.certificate());
        // A script's unset variable must not retire anything.
        if (request.jsonObject().path("dryRun").isNull()) {
            throw ApiErrors.couldNotValidate("dryRun", "expected true or false", null);
        }
        boolean dryRun = body.dryRun().orElse(false);
        boolean force = body.force().orElse(false);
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
                                    .thenApply(found -> ApiResponse.ok(report(certificate, wanted, obstacle, found)));
                        },
                        blocking);
    }

    static X509Certificate certificate(String pem) {
        if (pem.length() > MAX_CERTIFICATE_LENGTH) {
            throw ApiErrors.couldNotValidate(
                    "certificate", "expected at most " + MAX_CERTIFICATE_LENGTH + " characters", null);
        }
        try {
            return Pem.certificates(pem).getFirst();
        } catch (InvalidIdentityException e) {
            throw ApiErrors.couldNotValidate("certificate", "expected a certificate in PEM: " + e.getMessage(), null);
        }
    }

    private static Retirement report(
            X509Certificate certificate, boolean retired, Optional<String> obstacle, List<Dependent> dependents) {
        Retirement.Entry key = entry(certificate, Optional.empty());
        return new Retirement(
                key.kind(),
                key.name(),
                key.id(),
                retired,
                obstacle.orElse(null),
                dependents.size(),
                dependents.stream()
                        .limit(MAX_LISTED)
                        .map(each -> new Retirement.Dependent(
                                each.kind().name().toLowerCase(Locale.ROOT),
                                each.name(),
                                each.entity().id().value()))
                        .toList());
    }
}
