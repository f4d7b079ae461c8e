package io.zitipekko.actors.tunneler.status;

import io.zitipekko.actors.tunneler.status.ServerTrial.Outcome;
import io.zitipekko.actors.tunneler.status.ServerTrial.Result;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.tls.PeerTrust;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The client's side of a TLS handshake, up to the server's certificate. It trusts nobody, so none is ever finished. */
final class CertificateProbe {
    /** Of all that the server sends. */
    private static final int MAX_BYTES = 256 << 10;

    private static final int MAX_NAMES = 5;
    private static final int ALERT = 21;

    private final String name;
    private final Consumer<Result> verdict;
    private final SSLEngine engine;
    private ByteString unread = ByteString.emptyByteString();
    private long received;
    private boolean over;

    /** @param verdict is called at most once */
    CertificateProbe(String name, Consumer<Result> verdict) {
        this.name = name;
        this.verdict = verdict;
        try {
            SSLContext context = SSLContext.getInstance("TLS", "SunJSSE");
            context.init(null, new TrustManager[] {new Reader()}, null);
            // The engine derives the SNI from a name with a dot, and sends none for an IP address.
            this.engine = context.createSSLEngine(name, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no TLS", e);
        }
        engine.setUseClientMode(true);
        if (name.matches("[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?")) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(name)));
            engine.setSSLParameters(parameters);
        }
    }

    private final class Reader extends PeerTrust {
        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String host) throws CertificateException {
            end(judge(chain[0]));
            throw new CertificateException("the trial ends here");
        }
    }

    private Result judge(X509Certificate leaf) {
        // Without alternative names, curl and OpenSSL still accept the common name.
        List<String> alternatives = CertificateNames.hosts(leaf);
        List<String> names = alternatives.isEmpty() ? List.of(CertificateNames.commonName(leaf)) : alternatives;
        // curl and browsers refuse a wildcard for a whole top-level domain, such as *.ziti.
        boolean mayUseWildcard = name.indexOf('.') != name.lastIndexOf('.') || name.contains(":");
        if (!(mayUseWildcard && CertificateNames.covers(leaf, name))
                && names.stream().noneMatch(name::equalsIgnoreCase)) {
            return new Result(
                    Outcome.OTHER_NAME,
                    Counts.shortened("the server's certificate is not for " + name + ", but for "
                            + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))));
        }
        try {
            leaf.checkValidity();
        } catch (CertificateException outOfDate) {
            return bad("the server's certificate is only valid from "
                    + leaf.getNotBefore().toInstant() + " to "
                    + leaf.getNotAfter().toInstant());
        }
        return new Result(
                Outcome.GOOD_TLS, Counts.shortened(leaf.getIssuerX500Principal().getName()));
    }

    private static Result bad(String reason) {
        return new Result(Outcome.BAD_TLS, Counts.shortened(reason));
    }

    private void end(Result result) {
        if (!over) {
            over = true;
            verdict.accept(result);
        }
    }

    /** Takes what the server has sent, and returns what it gets next. */
    ByteString next(ByteString data) {
        boolean refused = received == 0 && !data.isEmpty() && data.head() == ALERT;
        received += data.size();
        unread = unread.concat(data);
        if (refused) {
            end(bad("the server refuses a TLS handshake for " + name));
        } else if (received > MAX_BYTES) {
            end(new Result(Outcome.OPEN, ""));
        }
        try {
            return advance();
        } catch (SSLException noTls) {
            // A server may use a port of TLS for another protocol.
            end(new Result(Outcome.OPEN, ""));
            return ByteString.emptyByteString();
        }
    }

    private ByteString advance() throws SSLException {
        ByteString reply = ByteString.emptyByteString();
        boolean first = received == 0;
        while (!over) {
            ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            Runnable task = engine.getDelegatedTask();
            if (task != null) {
                task.run();
            } else if (first || engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
                first = false;
                if (engine.wrap(ByteBuffer.allocate(0), out).getStatus() != SSLEngineResult.Status.OK) {
                    break;
                }
                reply = reply.concat(ByteString.fromByteBuffer(out.flip()));
            } else {
                int consumed = engine.unwrap(unread.toByteBuffer(), out).bytesConsumed();
                if (consumed == 0) {
                    break;
                }
                unread = unread.drop(consumed);
            }
        }
        return reply;
    }
}
