package io.zitipekko.gateway.publicname;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.X509TrustManager;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.TlsAlpn01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.exception.AcmeUnauthorizedException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An ACME server (RFC 8555), to which this controller proves its name by TLS-ALPN-01 (RFC 8737). */
final class AcmeIssuer implements Issuer {
    private static final Logger LOG = LoggerFactory.getLogger(AcmeIssuer.class);
    /** For each step that the CA takes by itself. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int MAX_PEM = 1 << 20;

    /** {@link KeyStock} makes it. */
    static final String ACCOUNT_KEY = "account.key";

    private final String host;
    private final PublicName.Acme settings;
    private final Path accountKey;
    private final Consumer<String> challenge;

    /** @param challenge gets the key and certificate for the CA's validation as PEM, and an empty text when that is over */
    AcmeIssuer(String host, PublicName.Acme settings, Path folder, Consumer<String> challenge) {
        this.host = host;
        this.settings = settings;
        this.accountKey = folder.resolve(ACCOUNT_KEY);
        this.challenge = challenge;
    }

    @Override
    public Optional<Window> window(X509Certificate certificate) throws IOException, InterruptedException {
        try {
            Session session = session(settings);
            if (session.resourceUrlOptional(Resource.RENEWAL_INFO).isEmpty()) {
                return Optional.empty();
            }
            // The request is not signed, but the library makes it only for an account.
            RenewalInfo info =
                    session.login(settings.directory().toURL(), accountKeys()).bindRenewalInfo(certificate);
            Optional<Instant> askAgain = info.fetch();
            return Optional.of(new Window(info.getSuggestedWindowStart(), info.getSuggestedWindowEnd(), askAgain));
        } catch (AcmeException | RuntimeException e) {
            throw failure(e);
        }
    }

    @Override
    public List<X509Certificate> issue(KeyPair keys, Optional<X509Certificate> replaced)
            throws IOException, InterruptedException {
        try {
            Order order = provedOrder(replaced);
            require(Status.READY, order.waitUntilReady(TIMEOUT), order.getError());
            order.execute(keys);
            require(Status.VALID, order.waitForCompletion(TIMEOUT), order.getError());
            return order.getCertificate().getCertificateChain();
        } catch (AcmeException | RuntimeException e) {
            throw failure(e);
        }
    }

    /** Proves the name and gets no certificate. The account may then revoke those of other accounts (RFC 8555 section 7.6). */
    void validate() throws IOException, InterruptedException {
        try {
            provedOrder(Optional.empty());
        } catch (AcmeException | RuntimeException e) {
            throw failure(e);
        }
    }

    private Order provedOrder(Optional<X509Certificate> replaced)
            throws IOException, AcmeException, InterruptedException {
        Order order = order(logIn(), replaced);
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                prove(authorization);
            }
        }
        return order;
    }

    static Session session(PublicName.Acme settings) throws IOException {
        HttpClient http = new AcmeHttp(SystemRoots.tls(trust(settings)));
        Session session = new Session(settings.directory(), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings unused) {
                return http;
            }
        });
        session.networkSettings().setCompressionEnabled(false);
        return session;
    }

    private static X509TrustManager trust(PublicName.Acme settings) throws IOException {
        if (settings.ca().isEmpty()) {
            return SystemRoots.trust();
        }
        try {
            return SystemRoots.under(
                    Pem.certificates(SavedText.readAscii(settings.ca().get(), MAX_PEM)));
        } catch (IOException | InvalidIdentityException e) {
            throw new IOException("cannot read its CA " + settings.ca().get() + ": " + Explanation.of(e), e);
        }
    }

    private KeyPair accountKeys() throws IOException {
        try {
            return KeyFile.keys(KeyFile.read(accountKey));
        } catch (IOException | InvalidIdentityException e) {
            throw new IOException("cannot use " + accountKey + ": " + Explanation.of(e), e);
        }
    }

    /** The CA answers with the account of this key if there is one. */
    private Login logIn() throws IOException, AcmeException {
        Session session = session(settings);
        LOG.info(
                "starting an order for {} at {}{}",
                host,
                settings.directory(),
                session.getMetadata()
                        .getTermsOfService()
                        .map(terms -> ", under its terms of service: " + terms)
                        .orElse(""));
        AccountBuilder account = new AccountBuilder().agreeToTermsOfService().useKeyPair(accountKeys());
        settings.email().ifPresent(account::addEmail);
        try {
            return account.createLogin(session);
        } catch (AcmeUnauthorizedException e) {
            throw new IOException("it refuses the account, so run 'pki replace acme-account': " + e.getMessage(), e);
        }
    }

    private Order order(Login login, Optional<X509Certificate> replaced) throws AcmeException {
        if (replaced.isPresent()
                && login.getSession().resourceUrlOptional(Resource.RENEWAL_INFO).isPresent()) {
            try {
                return login.newOrder().domain(host).replaces(replaced.get()).create();
            } catch (AcmeRateLimitedException e) {
                throw e;
            } catch (AcmeServerException e) {
                // An interrupted order may have claimed it, or a restored backup may be behind.
                LOG.debug("the CA lets no order replace the certificate of {}: {}", host, e.getMessage());
            }
        }
        return login.newOrder().domain(host).create();
    }

    private void prove(Authorization authorization) throws IOException, AcmeException, InterruptedException {
        TlsAlpn01Challenge asked = authorization
                .findChallenge(TlsAlpn01Challenge.class)
                .orElseThrow(() -> new IOException("it does not offer the challenge tls-alpn-01"));
        // The library signs this certificate only with RSA.
        KeyPair keys = KeyPairs.rsa(2048);
        List<X509Certificate> chain = List.of(asked.createCertificate(keys, authorization.getIdentifier()));
        challenge.accept(Pem.write(keys.getPrivate()) + Pem.write(chain));
        try {
            asked.trigger();
            if (asked.waitForCompletion(TIMEOUT) != Status.VALID) {
                throw new IOException(
                        "check that " + host + " points to this machine or its cluster, and that port 443 is open: "
                                + asked.getError().map(Problem::toString).orElse("the validation has failed"));
            }
        } finally {
            challenge.accept("");
        }
    }

    private static void require(Status expected, Status actual, Optional<Problem> problem) throws IOException {
        if (actual != expected) {
            throw new IOException(problem.map(Problem::toString).orElse("the order is " + actual));
        }
    }

    static IOException failure(Exception thrown) throws InterruptedException {
        Throwable failure =
                thrown instanceof AcmeLazyLoadingException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (failure.getCause() instanceof InterruptedException stopped) {
            throw stopped;
        }
        if (failure instanceof AcmeRateLimitedException limited
                && limited.getRetryAfter().isPresent()) {
            return new RateLimited(
                    limited.getProblem().toString(), limited.getRetryAfter().get());
        }
        return new IOException(
                failure instanceof AcmeNetworkException && failure.getCause() != null
                        ? SystemRoots.explained(failure.getCause())
                        : Explanation.of(failure),
                failure);
    }
}
