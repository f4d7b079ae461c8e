package io.zitipekko.transport.tls.engine;

import io.zitipekko.transport.text.Cause;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Words BoringSSL's errors as the JDK does, so that logs and messages are the same with each engine.
 *
 * @param onlyHybrid whether the connection allows no other group
 */
record TlsFailures(boolean onlyHybrid) {
    private static final Pattern REASON = Pattern.compile("OPENSSL_internal:(?:(?:SSLV3|TLSV1)_(ALERT_)?)?(\\w+)");
    /** How a handshake without a common group ends. The last one is the alert of the JDK's servers. */
    private static final Set<String> OF_OTHER_GROUPS = Set.of(
            "no_shared_group",
            "handshake_failure",
            "handshake_failure_on_client_hello",
            "protocol_version",
            "unsupported_protocol",
            "unexpected_message");

    /** @param proved whether the handshake had succeeded on this side */
    SSLException explained(SSLException failure, boolean proved) {
        Throwable cause = TokenFailures.take()
                .<Throwable>map(ofToken -> ofToken)
                .orElse(failure.getCause() instanceof CertificateException refusal ? refusal : failure);
        String text = Cause.text(cause);
        Matcher matcher = REASON.matcher(text);
        boolean ofHandshake = !proved;
        if (cause == failure && matcher.find()) {
            String reason = matcher.group(2).toLowerCase(Locale.ROOT);
            text = matcher.group(1) != null ? "Received fatal alert: " + reason : reason.replace('_', ' ');
            if (onlyHybrid && !proved && OF_OTHER_GROUPS.contains(reason)) {
                text += " (" + NativeTls.HYBRID_GROUP + " is required here: does the peer support it?)";
            }
            // In TLS 1.3 a client's handshake is over before the server has judged its certificate.
            ofHandshake |= reason.contains("certificate") || reason.equals("unknown_ca");
        }
        SSLException explained = ofHandshake ? new SSLHandshakeException(text) : new SSLException(text);
        explained.initCause(cause);
        return explained;
    }
}
