package io.zitipekko.actors.controller.enrollment;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Settings of enrollment.
 *
 * @param identityTokens lifetime of a token for an identity
 * @param routerTokens lifetime of a token for a router
 * @param controlAddresses addresses at which routers find controllers, e.g. {@code tls:ctrl.example.com:6262}; read for
 *     each token
 */
public record EnrollmentSettings(
        Duration identityTokens, Duration routerTokens, Supplier<List<String>> controlAddresses) {
    public static final Duration DEFAULT_TOKEN_LIFETIME = Duration.ofHours(3);

    /** Uses the default lifetimes and addresses that never change. */
    public static EnrollmentSettings of(List<String> controlAddresses) {
        List<String> addresses = List.copyOf(controlAddresses);
        return new EnrollmentSettings(DEFAULT_TOKEN_LIFETIME, DEFAULT_TOKEN_LIFETIME, () -> addresses);
    }
}
