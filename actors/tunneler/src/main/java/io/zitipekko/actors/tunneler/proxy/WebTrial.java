package io.zitipekko.actors.tunneler.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.control.WebQuestion;
import io.zitipekko.transport.dial.DialException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ShellWord;
import io.zitipekko.transport.tls.WebAppTls;
import io.zitipekko.transport.tls.stage.TlsStage;
import java.io.EOFException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Requests a web app's first page, up to three times, and names the option of {@code expose} that seems to be missing. It sends
 * no assertion and no fixed header, and tells nothing of the page.
 *
 * @param server opens a connection to the target at each materialization
 */
public record WebTrial(ClassicActorSystemProvider system, Flow<ByteString, ByteString, ?> server, WebQuestion app) {
    /** A router waits 2 s for the answer. */
    private static final Duration TIMEOUT = Duration.ofMillis(900);

    private static final int MAX_PAGE_LENGTH = 32 << 10;
    private static final Pattern TITLE = Pattern.compile("(?i)<title>([^<]*+)");

    /** @param status 0 without a response */
    private record Reply(int status, String text, @Nullable Throwable failure) {
        boolean isGood() {
            return status > 0 && status < 400;
        }

        /** What tells two sites apart, and is the same at each request. */
        String site(String host) {
            Matcher title = TITLE.matcher(text);
            String body = text.substring(text.indexOf("\r\n\r\n") + 1);
            return (title.find() ? title.group(1) : body).replace(host, "");
        }
    }

    /** Blocks. Empty if the app is too slow to tell. */
    public String advice() {
        Reply reply = fetch(app.tls(), app.host());
        for (Throwable cause = reply.failure(); cause != null; cause = cause.getCause()) {
            if (cause instanceof DialException) {
                return "the host cannot reach the target: " + Cause.text(cause);
            }
            if (cause instanceof CertificateException) {
                return Cause.text(cause);
            }
        }
        String other = "--to "
                + ShellWord.of((app.tls() ? "http://" : "https://")
                        + app.target()
                        + (app.path().equals("/") ? "" : app.path()));
        if (reply.status() == 0 || (reply.status() == 400 && !app.tls())) {
            Reply second = fetch(!app.tls(), app.host());
            // A server with TLS answers a plain request with 400.
            if (app.tls()
                    ? second.status() > 0 && second.status() != 400
                    : second.status() > 0 || isOfCertificate(second.failure())) {
                return "the target speaks " + (app.tls() ? "plain HTTP" : "HTTPS") + ": try " + other;
            }
        }
        if (reply.failure() != null) {
            return reply.failure() instanceof TimeoutException
                    ? ""
                    : "the target gives no page: " + Explanation.of(reply.failure());
        }
        if (!app.tls()
                && reply.text()
                        .matches("(?is)\\S+ 3.*?\r\nLocation: https://" + Pattern.quote(app.host() + app.path())
                                + "\r\n.*")) {
            return "the target redirects to HTTPS: give --to its https:// URL";
        }
        return ofPage(reply);
    }

    private static boolean isOfCertificate(@Nullable Throwable failure) {
        return failure != null && (failure instanceof CertificateException || isOfCertificate(failure.getCause()));
    }

    private String ofPage(Reply reply) {
        HostPort target = HostPort.parse(app.target());
        boolean named = CertificateNames.literalAddress(target.host()) == null
                && !target.host().equals("localhost");
        if (!app.hostGiven() && (named || !reply.isGood())) {
            String own = app.target().replaceFirst(app.tls() ? ":443$" : ":80$", "");
            Reply second = fetch(app.tls(), own);
            if (second.isGood() && !reply.isGood()) {
                return "the target answers its public name with " + reply.status() + ": try --web-host "
                        + ShellWord.of(own);
            }
            if (second.isGood()
                    && (second.status() != reply.status() || !second.site(own).equals(reply.site(app.host())))) {
                return "the target shows another page for its public name than for its own: try --web-host "
                        + ShellWord.of(own);
            }
        }
        if (reply.status() == 404) {
            return "the target has no page at " + app.path()
                    + (app.path().equals("/")
                            ? ": if the web app lives below a path, put its URL into --to"
                            : ": check the path in --to");
        }
        // An app with a login of its own answers 401.
        return reply.isGood() || reply.status() == 401
                ? WebQuestion.FINE
                : "the target answers with " + reply.status()
                        + ", at least to a request without an assertion or a fixed header";
    }

    private Reply fetch(boolean tls, String host) {
        // As HTTP/1.0, it takes the chunks apart.
        HttpExchange exchange = new HttpExchange(
                new HttpHead.RequestLine("GET", app.path(), false),
                false,
                false,
                MessageBody.none(),
                HttpHead.FieldRule.ALL,
                (_, _) -> ByteString.emptyByteString());
        String name = HostPort.parse(host, 443).host();
        List<String> names = app.hostGiven()
                ? List.of(name, HostPort.parse(app.target()).host())
                : List.of(HostPort.parse(app.target()).host(), name);
        Flow<ByteString, ByteString, ?> connection = tls
                ? TlsStage.ofHttpClient(new WebAppTls(app.ca(), names).prepared()::engine, TIMEOUT.multipliedBy(2))
                        .join(server)
                : server;
        SharedKillSwitch end = KillSwitches.shared("trial");
        StringBuilder text = new StringBuilder();
        String request = "GET " + app.path() + " HTTP/1.1\r\nHost: " + host
                + "\r\nAccept: text/html\r\nX-Forwarded-Proto: https\r\nConnection: close\r\n\r\n";
        try {
            Source.single(ByteString.fromString(request))
                    .concat(Source.<ByteString>never())
                    .via(end.flow())
                    .via(connection)
                    .map(exchange::toClient)
                    .takeWhile(
                            bytes -> text.append(bytes.decodeString(ISO_8859_1)).length() < MAX_PAGE_LENGTH
                                    && !exchange.isOver())
                    .completionTimeout(TIMEOUT)
                    .toMat(Sink.ignore(), (_, done) -> done)
                    .withAttributes(Circuit.EVENT_LOOP)
                    .run(system)
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            if (exchange.status() == 0) {
                return new Reply(0, "", Cause.of(e));
            }
        } finally {
            end.shutdown();
        }
        return new Reply(
                exchange.status(),
                text.toString(),
                exchange.status() == 0 ? new EOFException("it closes the connection") : null);
    }
}
