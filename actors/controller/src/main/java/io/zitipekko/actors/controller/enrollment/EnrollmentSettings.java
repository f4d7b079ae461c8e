package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.settings.OwnRouterSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
        Duration identityTokens,
        Duration routerTokens,
        Supplier<List<String>> controlAddresses,
        Optional<OwnRouterSettings> ownRouters) {
    public EnrollmentSettings(Duration identityTokens, Duration routerTokens, Supplier<List<String>> controlAddresses) {
        this(identityTokens, routerTokens, controlAddresses, Optional.empty());
    }
}
