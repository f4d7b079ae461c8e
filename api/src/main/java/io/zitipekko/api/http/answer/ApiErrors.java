package io.zitipekko.api.http.answer;

import io.zitipekko.actors.controller.enrollment.EnrollmentException;
import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.api.http.caller.Challenge;
import io.zitipekko.bodies.ReasonBody;
import io.zitipekko.transport.text.Reason;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** OpenZiti's error codes and their statuses. protocol/05 section 2.1, protocol/06 section 3.2. */
public final class ApiErrors {
    /** A majority of the controllers elects a new leader within this time. */
    private static final String RETRY_AFTER_SECONDS = "3";

    private ApiErrors() {}

    public static ApiError notFound() {
        return ApiError.of("NOT_FOUND", 404, "The resource requested was not found or is no longer available");
    }

    /** {@code NOT_FOUND} with a text that names the missing thing. */
    public static ApiError notFound(String why) {
        return notFound().because("UNHANDLED", why);
    }

    public static ApiError methodNotAllowed(String allowed) {
        return ApiError.of("METHOD_NOT_ALLOWED", 405, "The HTTP method is not supported by the requested resource")
                .because("UNHANDLED", "only " + allowed + " is allowed")
                .withHeader("Allow", allowed);
    }

    /** The request has no session, an invalid session, or a session without the required permission. All three get 401. */
    public static ApiError unauthorized(List<Challenge> challenges) {
        ApiError error = unauthorized();
        return challenges.isEmpty() ? error : error.withHeader("WWW-Authenticate", Challenge.header(challenges));
    }

    public static ApiError unauthorized() {
        return ApiError.of(
                "UNAUTHORIZED",
                401,
                "The request could not be completed. The session is not authorized or the credentials are invalid");
    }

    /** The login is valid, but its permissions are not enough. OpenZiti's status for that is 401, so only the cause tells. */
    public static ApiError notPermitted(String why) {
        return unauthorized().because("ADMINISTRATOR_REQUIRED", why);
    }

    /** The caller could be a router that was shown the session's token. */
    public static ApiError exposedToken() {
        return unauthorized()
                .because(
                        "UNHANDLED",
                        "routers may have this token, so it only serves to dial and host: present the session's"
                                + " certificate too, or log in again for this request, at the management API or by OIDC");
    }

    /** The credentials are wrong. The answer never says which part of them. */
    public static ApiError invalidAuth() {
        return ApiError.of("INVALID_AUTH", 401, "The authentication request failed");
    }

    /** A login with an external token has failed. Only the owner of an SSO provider's valid token learns why. */
    public static ApiError refusedToken(
            TokenAnswer answer, String reason, String code, List<ExternalJwtSigner> signers, String portalUrl) {
        if (answer == TokenAnswer.UNBOUND) {
            String advice = "Add this device at " + portalUrl;
            return ApiError.of("SSO_REFUSED", 401, reason + ". " + advice)
                    .withHeader(ApiResponse.REASON_PHRASE, "A user session does not work here. " + advice);
        }
        return answer == TokenAnswer.REFUSED
                ? ApiError.of("SSO_REFUSED", 401, reason)
                        .coded(Optional.of(code)
                                .filter(known -> !known.isEmpty() && !known.equals(Reason.Code.OTHER.name()))
                                .map(known -> new ReasonBody(known, Map.of())))
                : unauthorized(signers.isEmpty() ? List.of() : List.of(Challenge.primaryToken(answer, signers)));
    }

    /** A field of the body or a parameter is invalid. */
    public static ApiError couldNotValidate(String field, String reason, @Nullable Object value) {
        return couldNotValidate(400, field, reason, value);
    }

    /** The operation does not read bodies of this content type. */
    public static ApiError unsupportedMediaType(String type, List<String> read) {
        return couldNotValidate(
                415, "Content-Type", "unsupported media type \"" + type + "\", only " + read + " are allowed", type);
    }

    /** The operation writes none of the content types that the request accepts. */
    static ApiError notAcceptable(String accepted, List<String> written) {
        return couldNotValidate(
                406, "Accept", "unsupported media type requested, only " + written + " are available", accepted);
    }

    private static ApiError couldNotValidate(int status, String field, String reason, @Nullable Object value) {
        return ApiError.of(
                        "COULD_NOT_VALIDATE",
                        status,
                        "The supplied request contains an invalid document or no valid accept content were available,"
                                + " see cause")
                .because(field, reason, value);
    }

    /** The body lacks a required field. */
    public static ApiError required(String field) {
        return inBody(field, "is required", null);
    }

    /** @param rule goes on from the field's name, such as "is required" */
    public static ApiError inBody(String field, String rule, @Nullable Object value) {
        return couldNotValidate(field, rule, value)
                .because(new ApiError.FieldCause(field, rule, Objects.toString(value, ""), true));
    }

    public static ApiError couldNotParseBody(String why) {
        return ApiError.of("COULD_NOT_PARSE_BODY", 400, "The body of the request could not be parsed")
                .because("UNHANDLED", why);
    }

    public static ApiError invalidFilter(String why) {
        return ApiError.of("INVALID_FILTER", 400, "The filter query supplied is invalid")
                .because("UNHANDLED", why);
    }

    public static ApiError invalidSort(String why) {
        return ApiError.of("INVALID_SORT_IDENTIFIER", 400, "The sort order supplied contains an invalid identifier")
                .because("UNHANDLED", why);
    }

    /** @param parameter {@code limit} or {@code offset} */
    public static ApiError invalidPagination(String parameter, String why, @Nullable Object value) {
        return ApiError.of("INVALID_PAGINATION", 400, "The pagination properties provided are invalid")
                .because(parameter, why, value);
    }

    public static ApiError canNotBeUpdated(String why) {
        return ApiError.of("ENTITY_CAN_NOT_BE_UPDATED", 400, "The entity cannot be updated")
                .because("UNHANDLED", why);
    }

    public static ApiError canNotBeDeleted(String why) {
        return ApiError.of("ENTITY_CAN_NOT_BE_DELETED", 400, "The entity requested for delete can not be deleted")
                .because("UNHANDLED", why);
    }

    public static ApiError of(BoundedWork.Overloaded refusal) {
        return refusal.reasonForClient()
                .map(reason ->
                        ApiError.of("SERVER_TOO_MANY_REQUESTS", 429, reason).withHeader("Retry-After", "2"))
                .orElseGet(ApiErrors::tooManyRequests);
    }

    public static ApiError tooManyRequests() {
        return ApiError.of(
                "SERVER_TOO_MANY_REQUESTS",
                429,
                "Too many requests to alter state have been issued. Please slow your request rate or try again later.");
    }

    public static ApiError timeout() {
        return ApiError.of("TIMEOUT", 503, "Request timeout waiting for a response");
    }

    /** An unexpected error, for which OpenZiti has no code. */
    public static ApiError unhandled(String message) {
        return ApiError.of("UNHANDLED", 500, message);
    }

    /**
     * The API's error for a change that the model has refused.
     *
     * @param deleting whether the request was a deletion. Protected entities have one code for deletions and one for other changes
     */
    public static ApiError of(ModelException refusal, boolean deleting) {
        String message = String.valueOf(refusal.getMessage());
        String field = refusal.field().orElse(null);
        Object value = refusal.value().orElse(null);
        return switch (refusal.kind()) {
            case NOT_FOUND -> notFound(message);
            case NOT_UNIQUE -> couldNotValidate(field == null ? "id" : field, message, value);
            case INVALID ->
                couldNotValidate(field == null ? "body" : field, message, value).coded(refusal.reason());
            case REFERENCE_NOT_FOUND -> missingReference(field, message, value);
            case REFERENCED ->
                ApiError.of(
                                "CAN_NOT_DELETE_REFERENCED_ENTITY",
                                409,
                                "The entity requested for delete has references and can not be deleted")
                        .because(field == null ? "id" : field, message, value);
            case PROTECTED -> deleting ? canNotBeDeleted(message) : canNotBeUpdated(message);
            case CONFLICT, OVERLOADED -> tooManyRequests().because("UNHANDLED", message);
            case NO_LEADER ->
                ApiError.of("CLUSTER_NO_LEADER", 503, "The cluster has no leader: " + message)
                        .coded(refusal.reason())
                        .withHeader("Retry-After", RETRY_AFTER_SECONDS);
            case UNWRITABLE -> unhandled(message);
        };
    }

    /**
     * The error for a reference to a missing entity. For role lists and the type of a config it names the field, otherwise it is a 404.
     * protocol/06 sections 3.2, 5.1 and 6.7.
     */
    private static ApiError missingReference(@Nullable String field, String message, @Nullable Object value) {
        if (field == null) {
            return notFound(message);
        }
        if (field.endsWith("Roles")) {
            return couldNotValidate(field, message, value);
        }
        if (field.equals("configTypeId") || field.equals("type")) {
            return couldNotValidate("type", message, value);
        }
        return notFound(message);
    }

    /** The API's error for a refused enrollment. protocol/05 section 7. */
    public static ApiError of(EnrollmentException refusal) {
        ApiError error =
                ApiError.of(refusal.code().name(), refusal.code().status(), String.valueOf(refusal.getMessage()));
        if (refusal.field().isPresent()) {
            return error.because(refusal.field().get(), String.valueOf(refusal.getMessage()), null);
        }
        return refusal.causeMessage()
                .map(text -> error.because("UNHANDLED", text))
                .orElse(error);
    }
}
