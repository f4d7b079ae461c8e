package io.zitipekko.actors.controller.settings;

import io.zitipekko.transport.address.HostPort;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A further name of a controller, with a certificate that browsers trust. No token, identity or router knows it.
 *
 * @param address its host is a DNS name in lower case
 * @param bind the address to listen on
 * @param gateway for the web apps, which share that address and the source of certificates
 */
public record PublicName(HostPort address, HostPort bind, Source source, GatewaySettings gateway) {
    /** Also the only port at which public CAs validate a name by TLS. */
    public static final int HTTPS_PORT = 443;

    /** Where the certificate comes from. */
    public sealed interface Source {}

    /** @param ca verifies the ACME server instead of the system's roots. It never verifies a peer of the network */
    public record Acme(URI directory, Optional<Path> ca, Optional<String> email) implements Source {
        public static final URI LETS_ENCRYPT = URI.create("https://acme-v02.api.letsencrypt.org/directory");
    }

    /** The values are those of an identity section. */
    public record Files(String cert, String key) implements Source {
        /** The key may be inline. */
        @Override
        public String toString() {
            return "Files";
        }
    }

    /** Without a slash at its end. */
    public String url() {
        return "https://" + (address.port() == HTTPS_PORT ? address.host() : address.toString());
    }
}
