package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate authorities that the operating system trusts. Administrators add their company's own authorities
 * there. OpenZiti reads the same files. If none of these files exists, the JDK's own list is used. Windows and
 * macOS have {@link SystemStores}.
 */
public final class SystemRoots {
    private static final Logger LOG = LoggerFactory.getLogger(SystemRoots.class);
    private static final List<Path> FILES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/ca-bundle.pem"),
            Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"),
            Path.of("/etc/ssl/cert.pem"));

    private SystemRoots() {}

    /** Trusts servers with certificates of these authorities, and of those in the file that {@code SSL_CERT_FILE} names. */
    public static X509TrustManager trust() {
        X509TrustManager ofFiles =
                trust(System.getenv("SSL_CERT_FILE"), OperatingSystem.isWindows() ? List.of() : FILES);
        return OperatingSystem.isLinux() ? ofFiles : with(ofFiles, SystemStores.authorities(OperatingSystem.CURRENT));
    }

    /** Also with the JDK's own, because Windows fetches a public CA only when one of its own programs needs it. */
    static X509TrustManager with(X509TrustManager ofFiles, List<X509Certificate> ofStores) {
        return under(Stream.of(
                        Stream.of(ofFiles.getAcceptedIssuers()),
                        Stream.of(manager(null).getAcceptedIssuers()),
                        ofStores.stream())
                .flatMap(Function.identity())
                .distinct()
                .toList());
    }

    /** The named file adds to the system's authorities. Otherwise a company's own authority would replace all public ones. */
    static X509TrustManager trust(@Nullable String named, List<Path> files) {
        X509TrustManager system = files.stream()
                .filter(Files::isReadable)
                .findFirst()
                .map(SystemRoots::in)
                .orElseGet(() -> manager(null));
        if (named == null || named.isBlank()) {
            return system;
        }
        try {
            return under(Stream.concat(
                            Stream.of(system.getAcceptedIssuers()),
                            Pem.certificates(Files.readString(Path.of(named))).stream())
                    .toList());
        } catch (IOException | InvalidIdentityException e) {
            LOG.warn("SSL_CERT_FILE: {} cannot be read, so its CAs are not trusted: {}", named, Explanation.of(e));
            return system;
        }
    }

    private static X509TrustManager in(Path file) {
        try {
            return under(Pem.certificates(Files.readString(file)));
        } catch (IOException | InvalidIdentityException e) {
            LOG.warn("{}: cannot be read, so the JDK's trust store is used: {}", file, Explanation.of(e));
            return manager(null);
        }
    }

    /** Settings for TLS connections to servers that {@code trust} accepts. */
    public static SSLContext tls(X509TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    /** Explains why a connection to such a server failed. Names the remedy if the system does not trust the server. */
    public static String explained(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException) {
                return Explanation.of(failure)
                        + ": add the CA to the operating system's trust store, or set SSL_CERT_FILE to its PEM"
                        + " file";
            }
        }
        return Explanation.of(failure);
    }

    /** Trusts only servers with certificates of the given authorities. */
    public static X509TrustManager under(List<X509Certificate> authorities) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("root-" + i, authorities.get(i));
            }
            return manager(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("no list of trusted CAs", e);
        }
    }

    private static X509TrustManager manager(@Nullable KeyStore store) {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509TrustManager found) {
                    return found;
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no list of trusted CAs", e);
        }
        throw new IllegalStateException("the JDK has no trust manager for certificates");
    }
}
