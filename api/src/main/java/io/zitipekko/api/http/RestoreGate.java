package io.zitipekko.api.http;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.api.http.answer.ApiError;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * Refuses the requests without a session while a restore awaits its confirmation. Their tokens and passwords may have been used or
 * revoked since the backup. Only administrators get a session meanwhile, so the other routes need no check.
 */
public final class RestoreGate {
    /** What an administrator needs to log in. Enrollments ask {@link #checkEnrollment}. */
    private static final Pattern OPEN = Pattern.compile(
            "/oidc/.*|" + ApiSettings.ACCOUNTS + "/(authorize|logout)"
                    + "|/edge/(client|management)/v1/(authenticate|sso/providers/\\{id}/token|enroll(/(ott|ottca|ca|updb|erott|trott|token))?)");

    private RestoreGate() {}

    static void check(ApiRoutes.Route route, ModelView view) {
        if (route.access().isAnonymous() && Restores.awaitConfirmation(view) && !isOpen(route)) {
            throw refusal();
        }
    }

    private static boolean isOpen(ApiRoutes.Route route) {
        return route.method().equals("GET")
                ? !route.path().startsWith("/scim/")
                : OPEN.matcher(route.path()).matches();
    }

    /**
     * Admits only a token that an administrator has created since the restore.
     *
     * @param token empty for an enrollment without one
     */
    public static void checkEnrollment(String token, ModelView view) {
        if (!Restores.awaitConfirmation(view)) {
            return;
        }
        Instant restored = Restores.all(view).getLast().at();
        if (view.find(Enrollments.TYPE, Enrollments.BY_TOKEN, token)
                .filter(enrollment -> enrollment.meta().createdAt().isAfter(restored))
                .isEmpty()) {
            throw refusal();
        }
    }

    private static ApiError refusal() {
        return ApiError.of("RESTORE_UNCONFIRMED", 503, Restores.WAITING + ": try again later")
                .withHeader("Retry-After", "30");
    }
}
