package io.zitipekko.gateway.publicname;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.refusal.PlainText;
import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Certificate;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.RevocationReason;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Revokes certificates (RFC 8555 section 7.6) and deactivates accounts (section 7.3.6). */
record AcmeRevoker(PublicName.Acme settings) implements Revoker {
    private static final Logger LOG = LoggerFactory.getLogger(AcmeRevoker.class);

    private interface Revocation {
        void send() throws IOException, AcmeException;
    }

    @Override
    public void revoke(X509Certificate certificate, KeyPair keys) throws IOException, InterruptedException {
        revoke(
                certificate,
                () -> Certificate.revoke(
                        AcmeIssuer.session(settings), keys, certificate, RevocationReason.KEY_COMPROMISE));
    }

    @Override
    public boolean revokeAs(KeyPair account, X509Certificate certificate) throws IOException, InterruptedException {
        Optional<Login> login = logIn(account);
        if (login.isPresent()) {
            revokeAs(login.get(), certificate);
        }
        return login.isPresent();
    }

    @Override
    public void close(KeyPair keys) throws IOException, InterruptedException {
        Login login = logIn(keys).orElse(null);
        if (login == null) {
            return;
        }
        try {
            Account account = login.getAccount();
            // Let's Encrypt lists no orders.
            Iterator<Order> orders =
                    account.getJSON().contains("orders") ? account.getOrders() : Collections.emptyIterator();
            while (orders.hasNext()) {
                Order order = orders.next();
                if (order.getStatus() == Status.VALID) {
                    revokeAs(login, order.getCertificate().getCertificate());
                }
            }
            account.deactivate();
            LOG.info("deactivated the ACME account {}", account.getLocation());
        } catch (AcmeException | RuntimeException e) {
            throw AcmeIssuer.failure(e);
        }
    }

    /** Empty if the key never had an account, or if that is deactivated. */
    private Optional<Login> logIn(KeyPair keys) throws IOException, InterruptedException {
        try {
            return Optional.of(
                    new AccountBuilder().onlyExisting().useKeyPair(keys).createLogin(AcmeIssuer.session(settings)));
        } catch (AcmeException | RuntimeException e) {
            if (is(e, "accountDoesNotExist") || is(e, "unauthorized")) {
                return Optional.empty();
            }
            throw AcmeIssuer.failure(e);
        }
    }

    private static void revokeAs(Login login, X509Certificate certificate) throws IOException, InterruptedException {
        revoke(certificate, () -> Certificate.revoke(login, certificate, null));
    }

    private static void revoke(X509Certificate certificate, Revocation revocation)
            throws IOException, InterruptedException {
        // A CA refuses to revoke what has expired.
        if (AcmeCertificate.end(certificate).isBefore(Instant.now())) {
            return;
        }
        try {
            revocation.send();
            LOG.info(
                    "revoked the public certificate {} of {}",
                    certificate.getSerialNumber().toString(16),
                    PlainText.of(CertificateNames.hosts(certificate).toString()));
        } catch (AcmeException | RuntimeException e) {
            if (!is(e, "alreadyRevoked")) {
                throw AcmeIssuer.failure(e);
            }
        }
    }

    private static boolean is(Exception failure, String type) {
        return failure instanceof AcmeServerException refusal
                && refusal.getType().toString().equals("urn:ietf:params:acme:error:" + type);
    }
}
