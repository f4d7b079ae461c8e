package io.zitipekko.api.http.caller;

import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One challenge of a {@code WWW-Authenticate} header. protocol/05 section 4.3.
 *
 * @param scheme {@code zt-session} or {@code Bearer}
 * @param error {@code missing}, {@code invalid} or {@code expired}
 * @param signers external signers whose tokens are accepted; empty for other credentials
 */
public record Challenge(
        String scheme, String realm, String error, String description, List<ExternalJwtSigner> signers) {
    /** Clients refuse a header that is too long, so it names only some signers. */
    private static final int MAX_SIGNERS = 20;

    private static final int MAX_PART_LENGTH = 255;

    private static final String MISSING = "no matching token was provided";
    private static final String INVALID = "token is invalid";
    private static final String EXPIRED = "token expired";

    /** The legacy token is unknown or expired. */
    public static final Challenge INVALID_SESSION = new Challenge("zt-session", "zt-session", "invalid", INVALID);

    /** The bearer token is damaged, or no controller of this network signed it. */
    public static final Challenge INVALID_BEARER = new Challenge("Bearer", "openziti-oidc", "invalid", INVALID);

    /** The access token has expired. */
    public static final Challenge EXPIRED_BEARER = new Challenge("Bearer", "openziti-oidc", "expired", EXPIRED);

    /** The request has no token. */
    public static final List<Challenge> NOTHING = List.of(
            new Challenge("zt-session", "zt-session", "missing", MISSING),
            new Challenge("Bearer", "openziti-oidc", "missing", MISSING));

    public Challenge(String scheme, String realm, String error, String description) {
        this(scheme, realm, error, description, List.of());
    }

    /** For log-ins: a token of one of these signers is accepted. */
    public static Challenge primaryToken(TokenAnswer answer, List<ExternalJwtSigner> signers) {
        return token("openziti-primary-ext-jwt", answer, signers);
    }

    /** For sessions: each request also needs a token of this signer. */
    public static Challenge secondaryToken(TokenAnswer answer, ExternalJwtSigner signer) {
        return token("openziti-secondary-ext-jwt", answer, List.of(signer));
    }

    private static Challenge token(String realm, TokenAnswer answer, List<ExternalJwtSigner> signers) {
        List<ExternalJwtSigner> some = signers.stream().limit(MAX_SIGNERS).toList();
        return switch (answer) {
            case INVALID -> new Challenge("Bearer", realm, "invalid", INVALID, some);
            case EXPIRED -> new Challenge("Bearer", realm, "expired", EXPIRED, some);
            default -> new Challenge("Bearer", realm, "missing", MISSING, some);
        };
    }

    /** All challenges in one header line. */
    public static String header(List<Challenge> challenges) {
        return challenges.stream().map(Challenge::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return scheme + " realm=\"" + realm + "\" error=\"" + error + "\" error_description=\"" + description + "\""
                + (signers.isEmpty()
                        ? ""
                        : " id=\"" + joined(signer -> signer.id().value()) + "\" issuer=\""
                                + joined(ExternalJwtSigner::issuer) + "\"");
    }

    private String joined(Function<ExternalJwtSigner, String> part) {
        return signers.stream().map(part).map(Challenge::quotable).collect(Collectors.joining("|"));
    }

    /** Escapes and shortens a text of a signer's settings, so that it cannot end its quotes or break the header. */
    private static String quotable(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.chars().limit(MAX_PART_LENGTH).filter(c -> c >= ' ' && c < 0x7f).forEach(c -> {
            if (c == '"' || c == '\\') {
                out.append('\\');
            }
            out.append((char) c);
        });
        return out.toString();
    }
}
