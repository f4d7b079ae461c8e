package io.zitipekko.api.client;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.enrollment.Enrollments;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledRouter;
import io.zitipekko.actors.controller.enrollment.TokenEnrollments;
import io.zitipekko.api.entity.ControllerJson;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.RestoreGate;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.answer.MediaTypes;
import io.zitipekko.api.http.caller.Access;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Enrolls identities and routers, and renews the certificates of routers (protocol/05 section 7.3). The routes are public, because callers have no
 * session yet. A one-time token, a certificate or a token of an external JWT signer proves their right.
 */
final class EnrollmentRoutes {
    private static final List<String> READ =
            List.of("application/json", "application/x-pem-file", "application/pkcs7", "text/plain");
    private static final String CA = "ca";
    private static final String TOKEN = "token";

    private final ClientContext context;
    private final ControllerJson controllers;

    EnrollmentRoutes(ClientContext context, ControllerJson controllers) {
        this.context = context;
        this.controllers = controllers;
    }

    /** The fields of all enrollment methods. */
    record EnrollBody(
            @Nullable String token,
            @Nullable String username,
            @Nullable String password,
            @Nullable String clientCsr,
            @Nullable String certCsr,
            @JsonAlias("serverCsr") @Nullable String serverCertCsr,
            @Nullable String name) {
        static final EnrollBody EMPTY = new EnrollBody(null, null, null, null, null, null, null);

        @Override
        public String toString() {
            return "EnrollBody[***]";
        }
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.post(
                "enroll",
                Access.ANONYMOUS,
                READ,
                request -> enroll(request, request.parameter("method").orElse("")));
        for (String method : List.of("ott", "ottca", CA, "updb", "erott")) {
            routes.post("enroll/" + method, Access.ANONYMOUS, request -> enroll(request, method));
        }
        routes.post("enroll/" + TOKEN, Access.ANONYMOUS, request -> enroll(request, TOKEN));
        routes.post("enroll/extend/router", Access.ANONYMOUS, this::extendRouter);
    }

    /** @param expected the method that the request names; empty if the token decides */
    private CompletionStage<ApiResponse> enroll(RequestContext request, String expected) {
        EnrollBody body = body(request);
        boolean hasToken = !expected.equals(CA) && !expected.equals(TOKEN);
        String token = hasToken ? request.parameter("token").orElse(text(body.token())) : "";
        // This token is in a file of the operator, so no backup brings an old one back.
        if (expected.equals(Enrollments.METHOD_OWN_ROUTER)) {
            return enrollments()
                    .enrollOwnRouter(
                            token,
                            text(body.name()),
                            text(body.certCsr()),
                            text(body.serverCertCsr()),
                            request.source())
                    .thenApply(EnrollmentRoutes::answer);
        }
        RestoreGate.checkEnrollment(token, context.view());
        if (expected.equals(CA)) {
            return enrollments()
                    .enrollCa(request.peer().certificates(), body.name(), request.source())
                    .thenApply(_ -> ApiResponse.empty());
        }
        // Our own parameter (protocol/02 section 15.8).
        boolean own = request.parameter("ownEnd").filter("true"::equals).isPresent();
        if (expected.equals(TOKEN)) {
            return enrollByToken(
                    request,
                    new TokenEnrollments.Request(
                            text(body.clientCsr()), request.parameter("name").orElse(""), own, request.source()));
        }
        String method = enrollments().methodOf(token, expected);
        return switch (method) {
            case Enrollments.METHOD_OTT ->
                enrollments()
                        .enrollOtt(
                                token,
                                request.parameter("name").orElse(text(body.name())),
                                text(body.clientCsr()),
                                own,
                                request.parameter("ephemeral")
                                        .filter("true"::equals)
                                        .isPresent(),
                                request.source())
                        .thenApply(enrolled -> withControllers(Json.object().put("cert", enrolled.certPem())));
            case Enrollments.METHOD_OTTCA ->
                enrollments()
                        .enrollOttCa(token, request.peer().certificates(), request.source())
                        .thenApply(_ -> withControllers(Json.object()));
            case Enrollments.METHOD_UPDB -> enrollUpdb(token, body, request);
            case Enrollments.METHOD_EROTT, Enrollments.METHOD_TROTT ->
                enrollments()
                        .enrollRouter(
                                token,
                                text(body.name()),
                                // OpenZiti's specification says clientCsr and serverCsr.
                                text(body.certCsr() == null ? body.clientCsr() : body.certCsr()),
                                text(body.serverCertCsr()),
                                own,
                                request.source())
                        .thenApply(EnrollmentRoutes::answer);
            default ->
                throw ApiError.of(
                        "INVALID_ENROLL_METHOD", 400, "The enrollment method '" + method + "' is not supported");
        };
    }

    /** The header {@code ziti-token-issuer-id} can only exclude signers. The token must pass the same checks as without it. */
    private CompletionStage<ApiResponse> enrollByToken(RequestContext request, TokenEnrollments.Request wanted) {
        if (request.header("authorization").isEmpty()) {
            throw ApiErrors.couldNotValidate("Authorization", "Authorization in header is required", null);
        }
        return context.sessions()
                .tokenEnrollments()
                .enroll(request.bearers(), request.header("ziti-token-issuer-id"), wanted)
                .thenApply(enrolled -> {
                    ObjectNode out = Json.object();
                    enrolled.certPem().ifPresent(pem -> out.put("cert", pem).put("ca", enrolled.caPem()));
                    return withControllers(out);
                });
    }

    /** Adds the controllers, so that the identity knows where to connect. */
    private ApiResponse withControllers(ObjectNode answer) {
        answer.set("controllers", controllers.forClients());
        return ApiResponse.ok(answer);
    }

    private CompletionStage<ApiResponse> enrollUpdb(String token, EnrollBody body, RequestContext request) {
        if (body.password() == null) {
            throw ApiErrors.required("password");
        }
        return enrollments()
                .enrollUpdb(token, body.password(), request.source())
                .thenApply(username -> withControllers(Json.object().put("username", username)));
    }

    private CompletionStage<ApiResponse> extendRouter(RequestContext request) {
        EnrollBody body = body(request);
        if (body.certCsr() == null || body.serverCertCsr() == null) {
            throw ApiErrors.required(body.certCsr() == null ? "certCsr" : "serverCertCsr");
        }
        return context.sessions()
                .routerRenewals()
                .extend(request.peer().certificates(), body.certCsr(), body.serverCertCsr(), request.source())
                .thenApply(EnrollmentRoutes::answer);
    }

    private static ApiResponse answer(EnrolledRouter router) {
        return ApiResponse.ok(Json.object()
                .put("cert", router.certPem())
                .put("serverCert", router.serverCertPem())
                .put("ca", router.caPem()));
    }

    private Enrollments enrollments() {
        return context.sessions().enrollments();
    }

    /** Reads a JSON body or a plain certificate request. */
    private static EnrollBody body(RequestContext request) {
        String type = request.contentType();
        boolean unstated = MediaTypes.isUnstated(type);
        if (type.equals(ApiResponse.JSON) || unstated && beginsAsObject(request.body())) {
            return request.jsonAs(EnrollBody.class);
        }
        if (!unstated && !READ.contains(type)) {
            throw ApiErrors.unsupportedMediaType(type, READ);
        }
        if (!request.accepts(ApiResponse.JSON)) {
            throw ApiError.of(
                    "UNSUPPORTED_MEDIA",
                    415,
                    "No suitable accept media types were detected, supports: application/json");
        }
        if (request.body().length == 0) {
            return EnrollBody.EMPTY;
        }
        String csr = new String(request.body(), StandardCharsets.UTF_8);
        return new EnrollBody(null, null, null, csr, null, null, null);
    }

    private static boolean beginsAsObject(byte[] body) {
        return new String(body, 0, Math.min(body.length, 100), StandardCharsets.UTF_8)
                .stripLeading()
                .startsWith("{");
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }
}
