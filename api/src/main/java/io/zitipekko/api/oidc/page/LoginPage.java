package io.zitipekko.api.oidc.page;

import io.zitipekko.api.http.answer.ApiResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page with one form for the next step of a log-in, or with a notice and no form. It works without its script. Loads nothing from other addresses, and no other page can embed it.
 */
public final class LoginPage {
    private static final String STYLE = """
            body{font:1rem/1.5 system-ui,sans-serif;margin:0;background:#f4f5f7;color:#1c2733}
            main{max-width:22rem;margin:12vh auto;padding:2rem;background:#fff;border:1px solid #d5dae0;border-radius:.5rem}
            h1{font-size:1.4rem;margin:0 0 1rem}label{display:block;margin-top:1rem}
            input{box-sizing:border-box;width:100%;padding:.5rem;font:inherit;border:1px solid #8a97a5;border-radius:.25rem}
            button{margin-top:1.5rem;width:100%;padding:.6rem;font:inherit;color:#fff;background:#0b4f9e;border:0;border-radius:.25rem}
            [role=alert]{color:#a3121e}code{overflow-wrap:anywhere}header{margin-bottom:.5rem;font-weight:600}img{background:#fff}
            :root{color-scheme:light dark}
            @media (prefers-color-scheme:dark){body{background:#11161c;color:#e3e8ee}main{background:#1b222b;border-color:#39434f}
            button{background:#2868b8}[role=alert]{color:#ff9aa2}}
            """;
    private static final String FOCUS = " autofocus";
    private static final String SCRIPT = script();
    private static final String STYLE_HASH = hash(STYLE);
    private static final String SCRIPT_HASH = hash(SCRIPT);
    private static final Pattern ORIGIN =
            Pattern.compile("(https?://[A-Za-z0-9.:\\[\\]-]+)(/.*)?|([a-z][a-z0-9+.-]*:).*");

    private final String title;
    private final String action;
    private final String fields;
    private final String button;
    private final String id;
    private final String redirectUri;
    private final String message;
    private final String header;
    private final String footer;

    /** A page that belongs to no log-in yet. {@link #of} sets the log-in. */
    static LoginPage form(String title, String action, String fields, String button) {
        return new LoginPage(title, action, fields, button, "", "", "", "", "");
    }

    private LoginPage(
            String title,
            String action,
            String fields,
            String button,
            String id,
            String redirectUri,
            String message,
            String header,
            String footer) {
        this.header = header;
        this.footer = footer;
        this.title = title;
        this.action = action;
        this.fields = fields;
        this.button = button;
        this.id = id;
        this.redirectUri = redirectUri;
        this.message = message;
    }

    /** A page that says something and asks for nothing. */
    public static LoginPage notice(String title, String text) {
        return form(title, "", "<p>" + escaped(text) + "</p>", "");
    }

    /** Says that this log-in cannot continue, for example because it began too long ago. */
    public static LoginPage ended() {
        return notice(
                "This login has expired",
                "It took too long, or was already completed. Go back to your application and log in again.");
    }

    /** Says that this browser cannot complete the log-in, because somebody may have sent its address to this person. */
    public static LoginPage begunElsewhere() {
        return notice(
                "This login was started elsewhere",
                "Continuing would give your access to whoever started it. Go to your application and log"
                        + " in from there. This browser must accept cookies from this address.");
    }

    /**
     * Asks for user name and password.
     *
     * @param username the name of the last attempt; empty before the first one
     */
    public static LoginPage password(String username) {
        boolean first = username.isEmpty();
        return form(
                "Log in",
                "/oidc/login/username",
                "<label>Username<input name=\"username\" autocomplete=\"username\""
                        + " autocapitalize=\"none\" spellcheck=\"false\" value=\"" + escaped(username) + "\""
                        + (first ? FOCUS : "")
                        + " required></label><label>Password<input name=\"password\" type=\"password\""
                        + " autocomplete=\"current-password\"" + (first ? "" : FOCUS) + " required></label>",
                "Log in");
    }

    /** Asks whether to use the browser's certificate. */
    public static LoginPage certificate() {
        return form(
                "Log in",
                "/oidc/login/cert",
                "<p>Your browser's client certificate identifies you.</p>",
                "Log in with your certificate");
    }

    /** Says that only programs log in this way, because browsers do not send tokens by themselves. */
    public static LoginPage externalToken() {
        return form(
                "Log in",
                "/oidc/login/ext-jwt",
                "<p>Your application must send a token from your identity provider to this address. Go"
                        + " back to your application.</p>",
                "Try again");
    }

    /**
     * A copy of this page for one log-in.
     *
     * @param requestId id of the authorization request
     * @param target the address to which the browser goes after the log-in; empty if it is unknown
     */
    public LoginPage of(String requestId, String target) {
        return new LoginPage(title, action, fields, button, requestId, target, message, header, footer);
    }

    /**
     * A copy of this page that names its company, unless that is empty.
     *
     * @param links HTML below the form
     */
    LoginPage at(String company, String links) {
        String named = company.isEmpty() ? "" : "<header><bdi>" + escaped(company) + "</bdi></header>";
        return new LoginPage(title, action, fields, button, id, redirectUri, message, named, links);
    }

    /** A copy of this page with a message above the form. */
    public LoginPage saying(String text) {
        return new LoginPage(title, action, fields, button, id, redirectUri, text, header, footer);
    }

    public ApiResponse answer(int status) {
        String alert = message.isEmpty() ? "" : "<p role=\"alert\">" + escaped(message) + "</p>";
        String html = """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
                <title>%s</title><style>%s</style></head>
                <body><main>%s<h1>%s</h1>%s
                %s%s</main><script type="module">%s</script></body></html>
                """.formatted(
                        escaped(title),
                        STYLE,
                        header,
                        escaped(title),
                        alert,
                        action.isEmpty() ? fields : form(),
                        footer,
                        SCRIPT);
        return new ApiResponse(
                status,
                "text/html; charset=utf-8",
                html.getBytes(StandardCharsets.UTF_8),
                Map.of(
                        "Content-Security-Policy",
                        "default-src 'none'; style-src 'sha256-" + STYLE_HASH + "'; script-src 'sha256-" + SCRIPT_HASH
                                + "'; connect-src 'self'; img-src data:; base-uri 'none';"
                                + " frame-ancestors 'none'; form-action 'self'" + target(),
                        "X-Frame-Options",
                        "DENY",
                        "X-Content-Type-Options",
                        "nosniff",
                        "Referrer-Policy",
                        "no-referrer",
                        "Cache-Control",
                        "no-store"));
    }

    private String form() {
        return "<form method=\"post\" action=\"" + action + "\"><input type=\"hidden\" name=\"id\" value=\""
                + escaped(id) + "\">" + fields + "\n<button>" + escaped(button) + "</button></form>";
    }

    /**
     * The origin of the log-in's target, as an additional target of the form. Browsers check each redirect after a form against the allowed targets,
     * up to the program that waits for the code.
     */
    private String target() {
        Matcher uri = ORIGIN.matcher(redirectUri);
        return uri.matches() ? " " + (uri.group(1) == null ? uri.group(3) : uri.group(1)) : "";
    }

    /** Escapes a text for use between tags and inside quotes. */
    static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    private static String script() {
        try (InputStream in = LoginPage.class.getResourceAsStream("/io/zitipekko/api/shared/submit.js")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
