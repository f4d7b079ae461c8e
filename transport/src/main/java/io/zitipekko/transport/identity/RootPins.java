package io.zitipekko.transport.identity;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The claim {@value #CLAIM} of enrollment tokens: the SHA-256 digests of the network's root CAs. With it a client can verify
 * every controller of the network, not only the one that signed the token.
 */
public record RootPins(List<String> digests) {
    public static final String CLAIM = "z_roots";

    /** A bundle with more roots has those of strangers, too, and would make the token long. */
    /** Starts the pins in a network's URL. */
    public static final String FRAGMENT = "#ca=";

    private static final int MAX_COUNT = 4;

    public RootPins {
        digests = List.copyOf(digests);
    }

    public static RootPins of(List<X509Certificate> roots) {
        return new RootPins(
                roots.size() > MAX_COUNT
                        ? List.of()
                        : roots.stream().map(RootPins::digest).toList());
    }

    /** @param claim the claim's value; null if the token has none */
    public static RootPins ofClaim(@Nullable Object claim) {
        return new RootPins(
                claim instanceof List<?> list
                        ? list.stream().map(String::valueOf).toList()
                        : List.of());
    }

    /** The pinned certificates among those that an unverified server has sent. */
    public List<X509Certificate> among(List<X509Certificate> offered) {
        return offered.stream()
                .filter(certificate -> digests.contains(digest(certificate)))
                .toList();
    }

    public String appendTo(String url) {
        return digests.isEmpty() ? url : url + FRAGMENT + String.join(",", digests);
    }

    private static String digest(X509Certificate certificate) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a parsed certificate has an encoding, and every JDK has SHA-256", e);
        }
    }
}
