package io.zitipekko.transport.identity;

import java.net.URI;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * A {@code spiffe://} name from a certificate's URI SAN (protocol/01 section 3).
 *
 * @param trustDomain host part
 * @param path with leading slash, or empty for a CA
 */
public record SpiffeId(String trustDomain, String path) {
    private static final String SCHEME = "spiffe:";
    private static final String CONTROLLER_PATH = "/controller/";
    private static final String ROUTER_PATH = "/router/";
    private static final String IDENTITY_PATH = "/identity/";

    public SpiffeId {
        Objects.requireNonNull(trustDomain, "trustDomain");
        Objects.requireNonNull(path, "path");
    }

    /**
     * Reads a SPIFFE URI. Its path decides about authority, so the parser is strict: it refuses users, ports, queries,
     * fragments and percent escapes, which could hide a slash.
     *
     * @throws IllegalArgumentException when the text is not a SPIFFE URI
     */
    public static SpiffeId parse(String uri) {
        URI parsed = URI.create(uri);
        String authority = parsed.getRawAuthority();
        if (!"spiffe".equalsIgnoreCase(parsed.getScheme())
                || authority == null
                || authority.indexOf('@') >= 0
                || authority.indexOf(':') >= 0
                || uri.indexOf('%') >= 0
                || parsed.getRawQuery() != null
                || parsed.getRawFragment() != null) {
            throw new IllegalArgumentException("SPIFFE id '" + uri + "' (expected: spiffe://<trust domain>/<path>)");
        }
        return new SpiffeId(authority, parsed.getRawPath() == null ? "" : parsed.getRawPath());
    }

    /** Whether a URI has the scheme of a SPIFFE id. It may still be malformed. */
    static boolean isClaimedBy(String uri) {
        return uri.toLowerCase(Locale.ROOT).startsWith(SCHEME);
    }

    public static SpiffeId controller(String trustDomain, String controllerId) {
        return new SpiffeId(trustDomain, CONTROLLER_PATH + controllerId);
    }

    /** The id of the controller with this name. Empty for every other name, and for another trust domain. */
    public Optional<String> controllerIn(String ofTrustDomain) {
        return trustDomain.equals(ofTrustDomain)
                        && path.startsWith(CONTROLLER_PATH)
                        && path.length() > CONTROLLER_PATH.length()
                ? Optional.of(path.substring(CONTROLLER_PATH.length()))
                : Optional.empty();
    }

    public static SpiffeId identity(String trustDomain, String identityId) {
        return new SpiffeId(trustDomain, IDENTITY_PATH + identityId);
    }

    /** The name in a router's server certificate. Characters that a SPIFFE id cannot have become underscores. */
    public static SpiffeId router(String trustDomain, String routerId) {
        return new SpiffeId(trustDomain, ROUTER_PATH + routerId.replaceAll("[^\\w.-]", "_"));
    }

    boolean isRouterOrIdentity() {
        return path.startsWith(ROUTER_PATH) || path.startsWith(IDENTITY_PATH);
    }

    @Override
    public String toString() {
        return "spiffe://" + trustDomain + path;
    }
}
