package io.zitipekko.actors.token;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import java.time.Instant;

/**
 * The claims of a valid service-session token (protocol/05 section 9.3).
 *
 * @param sessionId {@code jti}: the id of the service session
 * @param serviceId {@code sub}
 * @param apiSessionId {@code z_asid}
 * @param identityId {@code z_iid}
 * @param type {@code z_st}
 * @param legacy {@code z_leg}: whether the API session is stored
 * @param issuedAt {@code iat}
 * @param expiresAt {@code exp}
 */
public record ServiceSessionClaims(
        SessionId sessionId,
        ServiceId serviceId,
        ApiSessionId apiSessionId,
        IdentityId identityId,
        PolicyType type,
        boolean legacy,
        Instant issuedAt,
        Instant expiresAt) {}
