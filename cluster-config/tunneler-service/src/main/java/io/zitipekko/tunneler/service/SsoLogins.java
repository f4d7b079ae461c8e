package io.zitipekko.tunneler.service;

import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code up} knows about the logins of its identities. */
public interface SsoLogins {
    /** The SSO login of one identity. */
    interface Login {
        Path file();

        Instant expiresAt();

        /** Whether it has expired, or will soon, and a new one would help. */
        boolean isDue(Instant now);

        Response.LoginTicket ticket();

        /** Starts a new period with the provider's token. Blocks. */
        Login renewedWith(String token) throws IOException;

        /** @param command logs in again */
        String describe(Instant now, String command);
    }

    /** As they were when a controller last told them. */
    Stream<? extends Login> logins();

    /** The identities that cannot log in. Blocks. */
    Stream<TunnelerStatus.Login> refused();

    /** Why no controller has answered the last question about the identity with this key. */
    Optional<String> failure(String key);

    /** The command that logs in for this tunneler. */
    String command();
}
