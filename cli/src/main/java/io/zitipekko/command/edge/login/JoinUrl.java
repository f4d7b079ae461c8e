package io.zitipekko.command.edge.login;

import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.auth.TokenClaims;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.transport.identity.pem.Pem;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The URL by which newcomers find the network of a saved login. */
public final class JoinUrl {
    private JoinUrl() {}

    /** The public name, or else the controller's advertised address with a pin. Empty if there is no root CA to pin. */
    public static Optional<String> of(SavedLogin login, ManagementClient client) {
        return client.publicUrl().or(() -> pinned(login, client));
    }

    /** The login itself may use loopback. */
    private static Optional<String> pinned(SavedLogin login, ManagementClient client) {
        String token = client.get("network-jwts").path(0).path("token").asText();
        List<X509Certificate> roots = login.caPem().isBlank()
                ? List.of()
                : Pem.certificates(login.caPem()).stream()
                        .filter(ca -> ca.getSubjectX500Principal().equals(ca.getIssuerX500Principal()))
                        .toList();
        return TokenClaims.of(token)
                .flatMap(claims -> claims.text("iss"))
                .map(address -> NetworkUrl.pinned(URI.create(address), roots))
                .filter(url -> !url.pins().digests().isEmpty())
                .map(NetworkUrl::toString);
    }
}
