package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.controller.enrollment.EnrollmentException.Code;
import io.zitipekko.actors.controller.enrollment.Enrollments.EnrolledRouter;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import java.security.cert.X509Certificate;
import java.time.Duration;

/**
 * The two certificates of a router, signed for its two requests (protocol/03 section 5.3).
 *
 * @param fingerprint fingerprint of the client leaf; it identifies the router
 * @param leafPem the client leaf
 * @param answer the answer to the router
 */
record RouterCertificates(Fingerprint fingerprint, String leafPem, EnrolledRouter answer) {
    private static final Duration LIFETIME = Duration.ofDays(365);

    /** The two requests of a router. */
    record Requests(Csr client, Csr server) {
        /** @throws EnrollmentException if a request is missing or invalid */
        static Requests parse(String clientCsrPem, String serverCsrPem) {
            return new Requests(CertificateRequests.parse(clientCsrPem), CertificateRequests.parse(serverCsrPem));
        }
    }

    /**
     * Enrollments have a code of their own for a missing request, but renewals do not.
     *
     * @throws EnrollmentException {@code MISSING_OR_INVALID_CSR} if a request is empty
     */
    static void requirePresent(String clientCsrPem, String serverCsrPem) {
        if (clientCsrPem.isBlank() || serverCsrPem.isBlank()) {
            throw new EnrollmentException(
                    Code.MISSING_OR_INVALID_CSR,
                    "The supplied enrollment request is missing or contains an invalid CSR",
                    null,
                    serverCsrPem.isBlank() ? "invalid server CSR" : "invalid client CSR");
        }
    }

    /** @throws EnrollmentException if the client request names another router */
    static RouterCertificates signOwn(NetworkCa authority, RouterId router, Requests requests) {
        if (!requests.client().commonName().equals(router.value())) {
            throw new EnrollmentException(
                    Code.COULD_NOT_PROCESS_CSR, "The supplied csr could not be processed", null, "invalid client CSR");
        }
        return issue(
                authority,
                router,
                CertificateSubject.of(requests.client(), CertificateRequests.routerNames(requests.client())),
                requests.server());
    }

    /** Signs the requests of a router that does not know its id yet. Both certificates name the id. */
    static RouterCertificates sign(NetworkCa authority, RouterId router, Requests requests) {
        Csr client = requests.client();
        return issue(
                authority,
                router,
                CertificateSubject.of(router.value(), client.publicKey(), CertificateRequests.routerNames(client)),
                requests.server());
    }

    /**
     * The server certificate says that it is a router's, so that our clients never take it for a controller's. Its subject is
     * not the requested one, because OpenSSL takes the common name for a host name if there is no DNS name.
     */
    private static RouterCertificates issue(
            NetworkCa authority, RouterId router, CertificateSubject client, Csr serverRequest) {
        CertificateSubject server = CertificateSubject.of(
                router.value(),
                serverRequest.publicKey(),
                CertificateRequests.routerNames(serverRequest)
                        .with(SpiffeId.router(authority.trustDomain(), router.value())));
        X509Certificate clientLeaf = authority.signing().issueClient(client, LIFETIME);
        X509Certificate serverLeaf = authority.signing().issueServer(server, LIFETIME);
        return new RouterCertificates(
                Fingerprint.of(clientLeaf),
                Pem.write(clientLeaf),
                new EnrolledRouter(
                        router,
                        Pem.write(authority.signing().presented(clientLeaf)),
                        Pem.write(authority.signing().presented(serverLeaf)),
                        authority.publishedPem()));
    }
}
