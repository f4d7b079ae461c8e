package io.zitipekko.api.account;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseMode;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.AuthenticationSuccessResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import io.zitipekko.actors.controller.login.account.AccountTokens;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import java.net.URI;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An authorization request of one of this network's own clients: a page of the controller that serves it, or a command on the browser's
 * machine. It travels in the form, and is checked again at each step, so no controller keeps it.
 *
 * @param query as it came
 */
record Authorization(AuthenticationRequest request, String query, String origin) {
    private static final int MAX_LENGTH = 4096;

    /** Any port, because a command takes one that is free (RFC 8252, section 7.3). */
    private static final Pattern LOOPBACK =
            Pattern.compile("http://(localhost|127\\.0\\.0\\.1):\\d{1,5}/auth/callback");

    /** The state of a login for a web app, as {@code sso.js} writes it. */
    private static final Pattern APP = Pattern.compile("portal\\.([a-z0-9-]{1,63})\\..*");

    /** @throws IllegalArgumentException with the reason. The browser must then stay here */
    static Authorization parse(String query, String origin) {
        AuthenticationRequest request;
        require(query.length() <= MAX_LENGTH, "it is longer than " + MAX_LENGTH + " characters");
        try {
            request = AuthenticationRequest.parse(URLUtils.parseParameters(query));
        } catch (ParseException e) {
            throw new IllegalArgumentException("it is no OIDC request: " + PlainText.of(Cause.text(e)), e);
        } catch (RuntimeException e) {
            // Some of the library's parsers fail on their own, as that of ui_locales does.
            throw new IllegalArgumentException("one of its parameters is malformed", e);
        }
        Authorization parsed = new Authorization(request, query, origin);
        require(
                request.getClientID().getValue().equals(Accounts.CLIENT_ID) && !request.specifiesRequestObject(),
                "it is from another client");
        require(
                parsed.isOfPage() || LOOPBACK.matcher(parsed.redirectUri()).matches(),
                "its redirect URI is not this network's");
        require(
                ResponseType.CODE.equals(request.getResponseType())
                        && ResponseMode.QUERY.equals(request.impliedResponseMode()),
                "it asks for something other than a code");
        require(
                request.getCodeChallenge() != null && CodeChallengeMethod.S256.equals(request.getCodeChallengeMethod()),
                "it lacks PKCE with S256");
        require(request.getNonce() != null && request.getState() != null, "it lacks a nonce or a state");
        return parsed;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    String redirectUri() {
        return String.valueOf(request.getRedirectionURI());
    }

    private boolean isOfPage() {
        return redirectUri().equals(origin + "/dashboard/");
    }

    String loginHint() {
        return Objects.requireNonNullElse(request.getLoginHint(), "");
    }

    /** What the login is for, as the end of a sentence. */
    String goal() {
        Matcher app = APP.matcher(request.getState().getValue());
        if (isFor(LoginNonce.Purpose.ADMINISTER)) {
            return "administer the network";
        }
        return !isOfPage() ? "connect this computer" : app.matches() ? "open " + app.group(1) : "open the portal";
    }

    private boolean isFor(LoginNonce.Purpose purpose) {
        return LoginNonce.parse(request.getNonce().getValue())
                .filter(nonce -> nonce.purpose().equals(purpose.toString()))
                .isPresent();
    }

    /**
     * A cookie alone opens only the portal, which asks again before it adds a credential. A command never gets a code for it, because any
     * program on the machine could listen at its port.
     */
    boolean isContentWith(AccountTokens.Login login, Instant now) {
        Prompt prompt = request.getPrompt();
        return isOfPage()
                && isFor(LoginNonce.Purpose.PORTAL)
                && (prompt == null || prompt.contains(Prompt.Type.NONE))
                && (request.getMaxAge() < 0
                        || login.at().plusSeconds(request.getMaxAge()).isAfter(now));
    }

    /** Where the browser goes with its code. The issuer tells the client who has answered (RFC 9207). */
    URI answer(AccountTokens tokens, AccountTokens.Login login) {
        String code = tokens.code(
                login,
                new AccountTokens.Request(
                        redirectUri(),
                        request.getNonce().getValue(),
                        request.getCodeChallenge().getValue()));
        return new AuthenticationSuccessResponse(
                        request.getRedirectionURI(),
                        new AuthorizationCode(code),
                        null,
                        null,
                        request.getState(),
                        null,
                        new Issuer(origin + AccountRoutes.PATH),
                        ResponseMode.QUERY)
                .toURI();
    }
}
