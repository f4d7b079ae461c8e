package io.zitipekko.gateway;

import io.zitipekko.transport.text.RefusalCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/**
 * A response of the gateway itself. The connection ends with it, so strangers keep none open.
 *
 * @param headers whole lines, without their ends
 * @param reason of a refusal, for administrators; otherwise empty
 */
record Answer(String status, List<String> headers, String type, String body, String reason) {
    private static final int MAX_REASON_LENGTH = 2_000;

    private static final String OFFLINE =
            "the machine that runs this web app is offline, or has stopped serving it. Try again later, or tell your administrator";
    private static final String PAGE = """
            <!doctype html>
            <html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark"><title>%1$s</title>
            <body style="font: 1rem/1.5 system-ui; max-width: 36rem; margin: 15vh auto; padding: 0 1rem; overflow-wrap: anywhere">
            <main><h1>%1$s</h1><p>%2$s.</p><p><a href="/">Open the app again</a></p></main>
            """;

    Answer(String status, List<String> headers, String type, String body) {
        this(status, headers, type, body, "");
    }

    /** @param page whether a person reads it, and not a script */
    static Answer refusal(String status, String reason, boolean page) {
        String text = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH))
                .replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return page
                ? new Answer(
                        status,
                        List.of(),
                        "text/html; charset=utf-8",
                        PAGE.formatted(status, escaped(capitalized(text))),
                        text)
                : new Answer(status, List.of(), "text/plain; charset=utf-8", "ziti-pekko: " + text + "\n", text);
    }

    /** Visitors get words of their own for an app without a host. Administrators keep the router's. */
    static Answer unreachable(String status, String cause, boolean page) {
        Answer exact = refusal(status, "the gateway cannot reach this web app: " + cause, page);
        return RefusalCode.isNoHost(cause)
                ? new Answer(status, List.of(), exact.type, refusal(status, OFFLINE, page).body, exact.reason)
                : exact;
    }

    private static String capitalized(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    static Answer redirect(String location) {
        return new Answer("302 Found", List.of("Location: " + location), "text/plain", "");
    }

    Answer with(String header) {
        return new Answer(
                status, Stream.concat(headers.stream(), Stream.of(header)).toList(), type, body, reason);
    }

    ByteString bytes(String method) {
        ByteString content = ByteString.fromString(body);
        String head = "HTTP/1.1 " + status + "\r\n"
                + headers.stream().map(line -> line + "\r\n").collect(Collectors.joining())
                + "Content-Type: " + type + "\r\nContent-Length: " + content.size()
                + "\r\nConnection: close\r\nCache-Control: no-store\r\nReferrer-Policy: no-referrer\r\nX-Content-Type-Options: nosniff"
                + "\r\nContent-Security-Policy: default-src 'none'; style-src 'unsafe-inline'\r\n\r\n";
        return ByteString.fromString(head, StandardCharsets.ISO_8859_1)
                .concat(method.equals("HEAD") ? ByteString.emptyByteString() : content);
    }
}
