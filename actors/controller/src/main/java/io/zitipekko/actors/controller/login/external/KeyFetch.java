package io.zitipekko.actors.controller.login.external;

import io.zitipekko.actors.controller.settings.KeyFetchSettings;
import io.zitipekko.transport.dial.NameResolver;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;

/**
 * How the controller fetches the keys of external signers.
 *
 * @param settings allowed addresses and limits
 * @param names resolves host names
 * @param trust verifies the servers' certificates; created at the first download, and again after each failure of TLS
 * @param connecting called before each connection
 */
public record KeyFetch(
        KeyFetchSettings settings, NameResolver names, Supplier<X509TrustManager> trust, Connecting connecting) {
    /** Fetches keys over the network and trusts the certificate authorities of the operating system. */
    public static KeyFetch by(KeyFetchSettings settings) {
        return new KeyFetch(settings, NameResolver.SYSTEM, SystemRoots::trust, address -> {});
    }

    /** Called with each allowed address right before the connection. */
    @FunctionalInterface
    public interface Connecting {
        /** @throws IOException to prevent the connection */
        void to(InetSocketAddress address) throws IOException;
    }
}
