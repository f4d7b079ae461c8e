package io.zitipekko.gateway;

import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.address.HostPort;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The headers between a browser and an app. Host and Origin stay, because apps check them. No body is touched.
 *
 * @param origin the app's, as browsers know it
 */
record Forwarding(WebApp app, String origin) {
    static final String ASSERTION = "Ziti-Assertion";

    private static final Set<String> RESERVED =
            Set.of("forwarded", "x-forwarded", "x-real-ip", "proxy", "content-length", "transfer-encoding");
    private static final Pattern DOMAIN = Pattern.compile("(?i);[ \\t]*+domain[ \\t]*+=[^;]*+");
    private static final Pattern URL = Pattern.compile("(?is)(https?:)?//([^/?#]*+)(.*+)");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\.0\\.0\\.1|::1");

    /** The head for the app. */
    ByteString request(BrowserRequest request, InetAddress client, String assertion) {
        String host = origin.substring("https://".length());
        int port = host.indexOf(':');
        return ByteString.fromString(
                request.line().method() + " " + request.line().target() + " HTTP/1.1\r\nHost: " + host + "\r\n"
                        + request.head().forwarded(request.line().http11(), Forwarding::toApp)
                        + (request.isWebSocket() ? "Connection: Upgrade\r\nUpgrade: websocket\r\n" : "")
                        + "X-Forwarded-For: " + AddressText.of(client)
                        + "\r\nX-Forwarded-Host: " + host
                        + "\r\nX-Forwarded-Port: " + (port < 0 ? "443" : host.substring(port + 1))
                        + "\r\nX-Forwarded-Proto: https\r\n"
                        + ASSERTION + ": " + assertion + "\r\n"
                        + request.body().header() + "\r\n",
                StandardCharsets.ISO_8859_1);
    }

    private static @Nullable String toApp(String name, String value) {
        if (name.equals("cookie")) {
            StringJoiner others = new StringJoiner(";");
            for (String cookie : value.split(";")) {
                if (!BrowserCookie.isOurs(cookie)) {
                    others.add(cookie);
                }
            }
            return others.length() == 0 ? null : others.toString().trim();
        }
        String read = asCgiReadsIt(name);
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
            case "location", "content-location" -> relocated(value);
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

    /** Many apps name their own socket, or know nothing of TLS. */
    private String relocated(String location) {
        Matcher url = URL.matcher(location);
        if (!url.matches()) {
            return location;
        }
        int usual = "http:".equalsIgnoreCase(url.group(1)) ? 80 : 443;
        HostPort own = HostPort.parse(origin.substring("https://".length()), 443);
        boolean ofApp = HostPort.tryParse(url.group(2), usual)
                .filter(named -> named.host().equalsIgnoreCase(own.host())
                        ? named.port() == own.port()
                                || named.port() == usual
                                || named.port() == app.target().port()
                        : isTarget(named))
                .isPresent();
        return ofApp ? origin + url.group(3) : location;
    }
}
