package io.zitipekko.command.edge.login;

import io.zitipekko.management.ManagementClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last log-in, for a command that takes longer than an access token is valid. It stays at the same network when the user logs in at another one
 * meanwhile. Not thread-safe.
 */
public final class RefreshingLogin implements Supplier<ManagementClient> {
    private SavedLogin login;
    private @Nullable ManagementClient client;

    public RefreshingLogin(SavedLogin login) {
        this.login = login;
    }

    /** Whether the next call of {@link #get} renews the access token. */
    public boolean needsRenewal() {
        return login.needsRenewal();
    }

    /** A client with a valid access token. Ask for it again before each request. */
    @Override
    public ManagementClient get() {
        ManagementClient current = client;
        if (current == null || needsRenewal()) {
            login = login.current();
            current = login.client();
            client = current;
        }
        return current;
    }
}
