package io.zitipekko.api.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.enrollment.EnrollmentException;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.controller.work.FairQueue;
import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.bodies.SsoLoginBody;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.refusal.AddressQuota;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What clients need to log people in at an SSO provider. OpenZiti has none of these routes. */
final class SsoRoutes {
    /** A slow provider must leave threads for the downloads of keys. */
    private static final FairQueue.Limits RELAYED = new FairQueue.Limits(8, 1024, Duration.ofSeconds(10));

    /** So long that it hardly ever asks for a login. It obliges the provider to send {@code auth_time}. */
    private static final Duration MAX_AGE = Duration.ofDays(365);

    private static final String FORM = "application/x-www-form-urlencoded";

    private final ClientContext context;
    private final OwnDevice own;
    private final FairQueue<ByteBuffer> relaying;
    private final RateLimit<ByteBuffer> failures;
    private final CertificateLogin certificates;

    SsoRoutes(ClientContext context) {
        this.context = context;
        this.own = new OwnDevice(context);
        this.certificates = new CertificateLogin(context.authority());
        this.relaying =
                new FairQueue<>(RELAYED, "redeeming of codes", context.api().handlers());
        this.failures = new RateLimit<>(60, Duration.ofSeconds(1), context.api().clock());
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.get("sso/providers", Access.ANONYMOUS, ApiHandler.direct(_ -> providers()))
                .post(
                        "sso/providers/{id}/token",
                        Access.ANONYMOUS,
                        List.of(FORM),
                        ApiHandler.slow(RELAYED.patience(), this::redeem))
                // A device whose login has expired gets no session, so its certificate alone identifies it.
                .get("sso/login", Access.ANONYMOUS, ApiHandler.direct(request -> login(device(request), request)))
                .post("sso/login", Access.ANONYMOUS, this::logInAgain)
                .delete(
                        "sso/device",
                        Access.ANONYMOUS,
                        request -> own.remove(device(request), request).thenApply(_ -> ApiResponse.empty()));
    }

    private ApiResponse providers() {
        ModelView view = context.view();
        ArrayNode out = Json.array();
        // For the dashboard, which cannot see a CA. Other clients must name those that they have verified.
        String network = LoginNonce.of(
                        LoginNonce.Purpose.TRIAL, context.authority().own(), Optional.empty())
                .network();
        view.all(SsoProviders.TYPE)
                .forEach(provider -> out.add(NetworkRoutes.json(
                                provider.signer(), view, context.api().settings())
                        .put("network", network)));
        return Lists.whole(out);
    }

    /** The member {@code sso} of a signer. */
    static ObjectNode json(SsoProvider provider) {
        ObjectNode sso = Json.object()
                .put("authorizationEndpoint", provider.endpoints().authorization())
                .put("accountPrompt", provider.accountPrompt())
                .put("deviceCodes", provider.deviceCodes())
                .put("asksUserInfo", true)
                .put("hasClientSecret", provider.clientSecret() != null)
                .put("hasAdminGroup", provider.adminGroup() != null);
        // Google does not document max_age.
        return provider.preset() == SsoProvider.Preset.GOOGLE ? sso : sso.put("maxAge", MAX_AGE.toSeconds());
    }

    /** A token endpoint that adds the client secret and the claims of UserInfo. */
    private CompletionStage<ApiResponse> redeem(RequestContext request) {
        SsoProvider provider = context.view()
                .get(SsoProviders.TYPE, request.id("id", SsoProviderId::new))
                .orElseThrow(() -> ClientContext.notFound("SSO provider", request.variable("id")));
        Map<String, List<String>> given = request.form();
        ByteBuffer address = AddressQuota.key(request.peer().remote().getAddress());
        return relaying.run(address, () -> relay(provider, given, address))
                .thenCompose(answer -> answer(answer.has("error") ? 400 : 200, answer))
                .exceptionallyCompose(failure -> Cause.of(failure) instanceof BoundedWork.Overloaded
                        ? refusal(429, "temporarily_unavailable", "too many logins at once: try again shortly")
                        : refusal(
                                502,
                                "temporarily_unavailable",
                                "the controller cannot reach the provider: " + Explanation.of(Cause.of(failure))));
    }

    /** A code that works counts against no limit, because a whole office may share one address. */
    private CompletionStage<ObjectNode> relay(
            SsoProvider provider, Map<String, List<String>> form, ByteBuffer address) {
        if (!failures.take(address)) {
            throw new BoundedWork.Overloaded("redeeming of codes");
        }
        return context.sessions()
                .externalTokens()
                .redeem(
                        provider,
                        name -> form.getOrDefault(name, List.of()).stream()
                                .findFirst()
                                .orElse(""))
                .thenApply(answer -> {
                    if (!answer.has("error")) {
                        failures.giveBack(address);
                    }
                    return answer;
                });
    }

    private static CompletionStage<ApiResponse> refusal(int status, String code, String reason) {
        return answer(status, Json.object().put("error", code).put("error_description", reason));
    }

    private static CompletionStage<ApiResponse> answer(int status, ObjectNode body) {
        return CompletableFuture.completedStage(ApiResponse.json(status, body).withHeader("Cache-Control", "no-store"));
    }

    private Identity device(RequestContext request) {
        return context.sessions()
                .tokenEnrollments()
                .devices()
                .identityOf(request.peer().certificates())
                .orElseThrow(() -> ApiErrors.invalidAuth().because(loginRefusal(request)));
    }

    /** What a login with the connection's certificate would be told. Asking leaves no session and no record. */
    private @Nullable LoginRefusal loginRefusal(RequestContext request) {
        return certificates.check(
                                request.peer().certificates(),
                                context.view(),
                                context.api().clock().instant())
                        instanceof LoginCheck.Failed failed
                ? failed.told()
                : null;
    }

    private CompletionStage<ApiResponse> logInAgain(RequestContext request) {
        Identity device = device(request);
        String token = request.bearers().stream().findFirst().orElseThrow(() -> ApiErrors.required("Authorization"));
        return context.sessions()
                .tokenEnrollments()
                .devices()
                .logInAgain(
                        device,
                        request.peer().certificates().leaf().orElseThrow().getPublicKey(),
                        token,
                        request.source())
                // The refusal is already reported as a login, and the pipeline would add an enrollment.
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        Cause.of(failure) instanceof EnrollmentException refusal ? ApiErrors.of(refusal) : failure))
                .thenCompose(_ -> own.reportHost(device, request))
                .thenApply(_ -> login(device, request));
    }

    private ApiResponse login(Identity device, RequestContext request) {
        LoginRefusal refusal = loginRefusal(request);
        ModelView view = context.view();
        SsoProvider provider = LoginPeriods.provider(view, device.id())
                .orElseThrow(() ->
                        ApiErrors.notFound("this identity needs no SSO login").because(refusal));

        ObjectNode signer =
                NetworkRoutes.json(provider.signer(), view, context.api().settings());
        Devices.owner(view, device.id())
                // Entra knows people by a name that may differ from their address.
                .map(provider.preset() == SsoProvider.Preset.ENTRA ? Person::userName : Person::email)
                .ifPresent(hint -> signer.withObjectProperty("sso").put("loginHint", hint));
        return ApiResponse.ok(new SsoLoginBody(
                Devices.owner(view, device.id()).orElseThrow().name(),
                LoginPeriods.end(view, device.id()).orElseThrow(),
                provider.loginPeriodSeconds(),
                Optional.ofNullable(refusal)
                        .map(told -> new SsoLoginBody.Refusal(told.reason().name(), told.text())),
                signer));
    }
}
