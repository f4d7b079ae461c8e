package io.zitipekko.sdk.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.identity.LoginRefusal;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the answers of a controller's client API and of its OpenID provider (protocol/05 sections 2 and 6.7). */
@Internal
public final class ApiAnswers {
    private ApiAnswers() {}

    /**
     * The whole JSON of a successful answer.
     *
     * @throws ApiException when the controller answered with an error
     */
    public static JsonNode accepted(String method, URI uri, HttpAnswer answer) {
        if (answer.status() >= 200 && answer.status() < 300) {
            return json(answer);
        }
        throw refusal(method, uri, answer);
    }

    /** The exception for an error answer. */
    public static ApiException refusal(String method, URI uri, HttpAnswer answer) {
        return new ApiException(
                method + " " + uri.getAuthority() + uri.getPath(),
                Refusal.of(answer.status(), json(answer)),
                answer.retryAfter().orElse(Duration.ZERO));
    }

    /** The time before which a controller does not want the failed request again; zero if it has named none. */
    public static Duration retryAfter(Throwable failure) {
        Throwable cause = ZitiException.unwrapped(failure);
        if (cause instanceof ApiException refused) {
            return refused.retryAfter();
        }
        return Optional.ofNullable(cause.getCause()).map(ApiAnswers::retryAfter).orElse(Duration.ZERO);
    }

    /**
     * The JSON of an answer. The node is missing when the body is not JSON, such as the error page of a proxy. The HTTP
     * status then describes the error.
     */
    public static JsonNode json(HttpAnswer answer) {
        return JsonText.orMissing(answer.body());
    }

    /**
     * Whether a controller refused the API session or its refresh token. An overload or an internal error is not a
     * refusal.
     */
    public static boolean isRefusal(Throwable failure) {
        return ZitiException.unwrapped(failure) instanceof ApiException api
                && !api.isUnableToServe()
                && !api.code().equals("server_error");
    }

    /** The message of a refusal, with these words in place of the general ones of its code. */
    public static String explained(ApiException refused, String likelyReason) {
        return refused.refusal().withMessage(likelyReason).text(refused.request());
    }

    /** Empty unless one of our controllers has told why a certificate cannot log in. */
    public static Optional<LoginRefusal> loginRefusal(Throwable failure) {
        Throwable cause = ZitiException.unwrapped(failure);
        if (cause instanceof ApiException refused) {
            return LoginRefusal.of(
                    refused.refusal().causeCode(), refused.refusal().cause());
        }
        return Optional.ofNullable(cause.getCause()).flatMap(ApiAnswers::loginRefusal);
    }

    /** One item of a list of services. */
    public static ServiceDetail service(JsonNode item, boolean canVerify) {
        return ServiceDetail.of(item, canVerify);
    }

    /** One item of a list of edge routers. */
    public static EdgeRouterDetail edgeRouter(JsonNode item) {
        return EdgeRouterDetail.of(item);
    }

    public static List<EdgeRouterDetail> edgeRouters(JsonNode list) {
        return EdgeRouterDetail.listOf(list);
    }
}
