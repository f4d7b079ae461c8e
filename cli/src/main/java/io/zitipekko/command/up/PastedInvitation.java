package io.zitipekko.command.up;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.PastedToken;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An enrollment token as people pass it on: alone or in the line that {@code invite} prints, wrapped or quoted by a mail
 * program. Nothing is verified yet. No message repeats the text.
 *
 * @param address the value of {@code --address} in that line
 */
record PastedInvitation(String jwt, JWTClaimsSet claims, Optional<String> address) {
    /** How each JWT begins: a brace and a quote, in Base64. */
    private static final String START = "eyJ";

    private static final Pattern ADDRESS = Pattern.compile("--address[=\\s>]++['\"]?([\\w.:\\[\\]-]++)");
    /** The flag, unless a token's characters alone surround it, or a blank line. */
    private static final Pattern END =
            Pattern.compile("(?<![\\w.-])--address|--address(?=[^\\w.-])|\\n[\\s>&&[^\\n]]*+\\n");

    private static final Pattern JWT = Pattern.compile("[\\w-]++\\.[\\w-]++\\.[\\w-]++");

    /** Whether an argument is a token, or a part of one, rather than the name of a file. */
    static boolean looksLikeToken(String text) {
        return text.contains(START) || text.matches("(?s).*[\\w-]{64}.*");
    }

    static PastedInvitation of(String text) {
        String rest = text.substring(Math.max(0, text.indexOf(START)));
        Matcher end = END.matcher(rest);
        Matcher token = JWT.matcher(PastedToken.clean(end.find() ? rest.substring(0, end.start()) : rest)
                .replace("\\", ""));
        if (!token.lookingAt()) {
            throw incomplete();
        }
        try {
            JWTClaimsSet claims = SignedJWT.parse(token.group()).getJWTClaimsSet();
            Matcher address = ADDRESS.matcher(rest);
            return new PastedInvitation(
                    token.group(), claims, address.find() ? Optional.of(address.group(1)) : Optional.empty());
        } catch (ParseException | NullPointerException mayQuoteTheToken) {
            // Nimbus throws the latter for a header of 'null'.
            throw incomplete();
        }
    }

    private static CommandFailure incomplete() {
        return new CommandFailure("no complete enrollment token found: copy the whole line that 'invite' printed");
    }

    /** Compares CAs, because a network has several names. Blocks, and does not spend the token. */
    void requireOf(NetworkUrl network) {
        if (Collections.disjoint(authorities(network.networkToken()), authorities(jwt))) {
            throw new CommandFailure(
                    "the token is of the network at " + TerminalText.line(String.valueOf(claims.getIssuer())) + ", and "
                            + network.address() + " is another one: correct the URL, or get a token there");
        }
    }

    private static List<X509Certificate> authorities(String token) {
        return Pem.certificates(
                Objects.requireNonNull(Enrollment.controller(token).ca()).substring("pem:".length()));
    }

    String method() {
        return String.valueOf(claims.getClaim("em"));
    }

    boolean isForRouter() {
        return method().equals("erott") || method().equals("trott");
    }

    boolean isForDevice() {
        return Boolean.TRUE.equals(claims.getClaim(Devices.TOKEN_CLAIM));
    }

    /** The id of the identity, router, key or fleet. */
    String subject() {
        return Objects.requireNonNullElse(claims.getSubject(), "");
    }

    /** Stays the same when a controller signs the token again. */
    String secret() {
        return Objects.requireNonNullElse(claims.getJWTID(), jwt);
    }

    @Override
    public String toString() {
        return "PastedInvitation[***]";
    }
}
