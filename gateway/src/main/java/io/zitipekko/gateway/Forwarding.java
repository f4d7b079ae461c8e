package io.zitipekko.gateway;

import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.model.type.web.WebSecrets;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.http.BadMessageException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The headers between a browser and an app. Apps compare Origin and Referer with Host, so all three have the public
 * name, or all the app's own. No body is touched.
 *
 * @param origin the app's, as browsers know it
 * @param secrets the values of its fixed headers, by their names in lower case
 */
record Forwarding(WebApp app, String origin, Map<String, String> secrets) {
    static final String ASSERTION = "Ziti-Assertion";

    private static final Set<String> RESERVED =
            Set.of("forwarded", "x-forwarded", "x-real-ip", "proxy", "content-length", "transfer-encoding");
    private static final Set<String> NAMING_THE_APP = Set.of("origin", "referer", "destination");
    private static final Pattern DOMAIN = Pattern.compile("(?i);[ \\t]*+domain[ \\t]*+=[^;]*+");
    private static final Pattern URL = Pattern.compile("(?is)(https?:)?//([^/?#]*+)(.*+)");
    private static final Pattern REFRESH = Pattern.compile("(?i)(?<=^[^/]{1,64}[=;,'\" ])(https?:)?//[^/?#'\" ]++");
    private static final Pattern LINK = Pattern.compile("(?i)(?<=<)(https?:)?//[^/?#>]++");
    private static final Pattern ANY_URL = Pattern.compile("(?i)(?<![^\\s\"])https?://[^/?#\\s\";,]++");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\.0\\.0\\.1|::1");

    /** The head for the app. It has no Via, because nginx would then not compress. */
    ByteString request(BrowserRequest request, InetAddress client, String assertion) throws BadMessageException {
        Optional<String> lack = WebSecrets.lack(app, secrets);
        if (lack.isPresent()) {
            throw new BadMessageException("503 Service Unavailable", "this web app " + lack.get());
        }
        StringBuilder fixed = new StringBuilder();
        for (String name : app.options().headers()) {
            fixed.append(name)
                    .append(": ")
                    .append(secrets.get(name.toLowerCase(Locale.ROOT)))
                    .append("\r\n");
        }
        String own = app.options().host();
        String host = origin.substring("https://".length());
        int port = host.indexOf(':');
        return ByteString.fromString(
                request.line().method() + " " + request.line().target() + " HTTP/1.1\r\nHost: "
                        + (own.isEmpty() ? host : own) + "\r\n"
                        + request.head().endToEnd(this::toApp) + fixed
                        + (request.isWebSocket() ? "Connection: Upgrade\r\nUpgrade: websocket\r\n" : "")
                        + "X-Forwarded-For: " + AddressText.of(client)
                        + "\r\nX-Forwarded-Host: " + host
                        + "\r\nX-Forwarded-Port: " + (port < 0 ? "443" : host.substring(port + 1))
                        + "\r\nX-Forwarded-Proto: https\r\n"
                        + ASSERTION + ": " + assertion + "\r\n"
                        + request.body().header() + "\r\n",
                StandardCharsets.ISO_8859_1);
    }

    private @Nullable String toApp(String name, String value) {
        String read = asCgiReadsIt(name);
        for (String fixed : app.options().headers()) {
            if (asCgiReadsIt(fixed).equalsIgnoreCase(read)) {
                return null;
            }
        }
        if (!app.options().host().isEmpty()
                && NAMING_THE_APP.contains(name)
                && (value.equals(origin) || value.startsWith(origin + "/"))) {
            return (app.tls() ? "https://" : "http://") + app.options().host() + value.substring(origin.length());
        }
        if (name.equals("cookie")) {
            StringJoiner others = new StringJoiner(";");
            for (String cookie : value.split(";")) {
                if (!BrowserCookie.isOurs(cookie)) {
                    others.add(cookie);
                }
            }
            return others.length() == 0 ? null : others.toString().trim();
        }
        return name.equals("host")
                        || RESERVED.contains(read)
                        || read.startsWith("x-forwarded-")
                        || read.startsWith("ziti-")
                ? null
                : value;
    }

    /** CGI, PHP and WSGI take X_Real_IP, and some X.Real.IP too, for X-Real-IP. */
    private static String asCgiReadsIt(String name) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            letters[i] = Character.isLetterOrDigit(letters[i]) ? letters[i] : '-';
        }
        return new String(letters);
    }

    /** A field of the app's response. */
    @Nullable
    String toBrowser(String name, String value) {
        return switch (name) {
            // With a domain, the browser would send it to the other apps.
            case "set-cookie" ->
                BrowserCookie.isOurs(value) ? null : DOMAIN.matcher(value).replaceAll("");
            case "location",
                    "content-location",
                    "hx-location",
                    "hx-redirect",
                    "hx-push-url",
                    "hx-replace-url",
                    "x-inertia-location",
                    "sourcemap" -> relocated(value);
            case "refresh" -> relocated(value, REFRESH);
            case "link" -> relocated(value, LINK);
            // The browser would refuse what these name only by the app's own socket, or send its reports there.
            case "access-control-allow-origin",
                    "content-security-policy",
                    "content-security-policy-report-only",
                    "report-to",
                    "reporting-endpoints",
                    "speculation-rules" -> relocated(value, ANY_URL);
            // The browser cannot reach the app's own ports.
            case "alt-svc" -> null;
            case "clear-site-data" -> withoutCookies(value);
            default -> value;
        };
    }

    /** Browsers would clear those of the whole registered domain. */
    private static @Nullable String withoutCookies(String kinds) {
        String others = Stream.of(
                        kinds.replace("\"*\"", "\"cache\", \"storage\"").split(","))
                .map(String::trim)
                .filter(kind -> !kind.toLowerCase(Locale.ROOT).contains("cookies") && !kind.contains("*"))
                .collect(Collectors.joining(", "));
        return others.isEmpty() ? null : others;
    }

    private boolean isTarget(HostPort named) {
        HostPort target = app.target();
        return named.port() == target.port()
                && (named.host().equalsIgnoreCase(target.host())
                        || (LOOPBACK.matcher(named.host()).matches()
                                && LOOPBACK.matcher(target.host()).matches()));
    }

    private boolean isOwnHost(HostPort named, int usual) {
        return app.ownHost()
                .filter(own -> own.host().equalsIgnoreCase(named.host())
                        && (named.port() == own.port()
                                || named.port() == usual
                                || named.port() == app.target().port()))
                .isPresent();
    }

    /** @param origins finds the scheme and authority of each URL in the value */
    private String relocated(String value, Pattern origins) {
        return origins.matcher(value).replaceAll(found -> Matcher.quoteReplacement(relocated(found.group())));
    }

    /** Many apps name their own socket, know nothing of TLS, or add the port that they have inside a container. */
    private String relocated(String location) {
        Matcher url = URL.matcher(location);
        if (!url.matches()) {
            return location;
        }
        int usual = "http:".equalsIgnoreCase(url.group(1)) ? 80 : 443;
        HostPort own = HostPort.parse(origin.substring("https://".length()), 443);
        boolean ofApp = HostPort.tryParse(url.group(2), usual)
                .filter(named ->
                        named.host().equalsIgnoreCase(own.host()) || isTarget(named) || isOwnHost(named, usual))
                .isPresent();
        return ofApp ? origin + url.group(3) : location;
    }

    @Override
    public String toString() {
        return "Forwarding[" + origin + "]";
    }
}
