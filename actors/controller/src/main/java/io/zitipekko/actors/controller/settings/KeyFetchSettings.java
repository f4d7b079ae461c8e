package io.zitipekko.actors.controller.settings;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.controller.outbound.AddressGuard;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.List;

/**
 * The addresses from which the controller may fetch the keys of external signers:
 * {@code edge.externalJwtSigners.jwksFetch} of the node file (protocol/07 section 6). The administrator who
 * enables a signer decides about its address. Link-local addresses are refused, because clouds keep secrets there.
 *
 * @param blockPrivateAddresses whether private and loopback addresses are refused
 * @param deniedIps further refused addresses
 * @param allowedIps exceptions from {@code blockPrivateAddresses}, and link-local addresses that are allowed
 * @param deniedHostnames refused names, e.g. {@code idp.example.com} or {@code *.example.com}
 * @param allowedHostnames if this list is not empty, all other host names are refused
 * @param timeout limit for a whole download, including redirects
 * @param maxRedirects maximum number of redirects in a download
 */
@RecordBuilder
public record KeyFetchSettings(
        boolean blockPrivateAddresses,
        List<AddressRange> deniedIps,
        List<AddressRange> allowedIps,
        List<String> deniedHostnames,
        List<String> allowedHostnames,
        Duration timeout,
        int maxRedirects)
        implements KeyFetchSettingsBuilder.With {
    public static final KeyFetchSettings DEFAULT =
            new KeyFetchSettings(false, List.of(), List.of(), List.of(), List.of(), Duration.ofSeconds(5), 5);

    public KeyFetchSettings {
        deniedIps = List.copyOf(deniedIps);
        allowedIps = List.copyOf(allowedIps);
        deniedHostnames = List.copyOf(deniedHostnames);
        allowedHostnames = List.copyOf(allowedHostnames);
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException(
                    "JWKS fetch timeout: " + GoDuration.text(timeout) + " (expected: greater than 0)");
        }
        if (maxRedirects < 0) {
            throw new IllegalArgumentException("JWKS fetch redirects: " + maxRedirects + " (expected: 0 or more)");
        }
    }

    public AddressGuard guard() {
        return new AddressGuard(
                "edge.externalJwtSigners.jwksFetch",
                blockPrivateAddresses,
                deniedIps,
                allowedIps,
                deniedHostnames,
                allowedHostnames);
    }
}
