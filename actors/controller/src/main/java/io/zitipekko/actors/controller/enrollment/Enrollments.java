package io.zitipekko.actors.controller.enrollment;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Creates enrollments and uses them. A {@code prepare…} method only creates the record. The caller stores it in the
 * same proposal as its identity or router. An {@code enroll…} method uses an enrollment and deletes it in a single
 * proposal, so each token works only once. The stages fail with {@link EnrollmentException}. The source of each call is
 * for the audit. Thread-safe.
 */
public interface Enrollments {
    String METHOD_OTT = "ott";
    String METHOD_OTTCA = "ottca";
    String METHOD_UPDB = "updb";
    String METHOD_EROTT = "erott";
    String METHOD_TROTT = "trott";

    /** @param expiresAt null for the configured lifetime */
    Enrollment prepareOtt(IdentityId identity, @Nullable Instant expiresAt);

    /** @param ca authority whose certificate the client must present */
    Enrollment prepareOttCa(IdentityId identity, CaId ca, @Nullable Instant expiresAt);

    /** @param username user name with which the identity will log in */
    Enrollment prepareUpdb(IdentityId identity, String username, @Nullable Instant expiresAt);

    /**
     * Creates an enrollment that replaces an authenticator. A user name gets the method {@code updb}, a certificate of
     * a known third party's authority {@code ottca}, and any other certificate {@code ott}.
     */
    Enrollment prepareAgain(Authenticator authenticator, @Nullable Instant expiresAt);

    /** Creates the enrollment of an edge router. */
    Enrollment prepareRouter(RouterId router, @Nullable Instant expiresAt);

    /** Creates the enrollment of a router without an edge. */
    Enrollment prepareTransitRouter(RouterId router, @Nullable Instant expiresAt);

    /** Creates a new token for an enrollment. The old token is valid until the caller has stored the result. */
    Enrollment refresh(Enrollment enrollment, @Nullable Instant expiresAt);

    /** Uses a token of method {@code ott}. Signs the request and creates the certificate authenticator. */
    CompletionStage<EnrolledIdentity> enrollOtt(String token, String csrPem, Proposal.Source source);

    /**
     * Uses a token of method {@code ottca}. The identity will log in with the certificate that the connection proved.
     */
    CompletionStage<IdentityId> enrollOttCa(String token, PresentedCertificates presented, Proposal.Source source);

    /**
     * Creates an identity for a certificate whose authority enrolls without tokens.
     *
     * @param requestedName name that the client requests; null for none
     */
    CompletionStage<IdentityId> enrollCa(
            PresentedCertificates presented, @Nullable String requestedName, Proposal.Source source);

    /**
     * Uses a token of method {@code updb}. The enrollment contains the user name.
     *
     * @return the user name
     */
    CompletionStage<String> enrollUpdb(String token, String password, Proposal.Source source);

    /**
     * Uses a token of method {@code erott} or {@code trott}. Signs both requests. The router is then enrolled.
     */
    CompletionStage<EnrolledRouter> enrollRouter(
            String token, String clientCsrPem, String serverCsrPem, Proposal.Source source);

    /**
     * Uses a token of method {@code erott} or {@code trott}: that of one router, or that of a fleet. A fleet's token creates a router.
     *
     * @param requestedName name for a new router, e.g. its host name; empty for the first host name in the request
     */
    CompletionStage<EnrolledRouter> enrollRouter(
            String token, String requestedName, String clientCsrPem, String serverCsrPem, Proposal.Source source);

    /** The token of a fleet, signed with this controller's key; empty if routers cannot enroll with it now. */
    Optional<String> fleetToken(Fleet fleet);

    /**
     * Finds the method of a token.
     *
     * @param expected the only accepted method; empty accepts any
     * @throws EnrollmentException if the token is unknown, or else if it has another method. OpenZiti checks in the
     *     same order
     */
    String methodOf(String token, String expected);

    /**
     * An enrolled identity.
     *
     * @param certPem leaf, then intermediates, without the root
     */
    record EnrolledIdentity(IdentityId identityId, String certPem) {}

    /**
     * An enrolled router with its certificates.
     *
     * @param certPem the client chain, leaf first, without the root
     * @param serverCertPem the server chain, in the same form
     * @param caPem all authorities that the network trusts
     */
    record EnrolledRouter(RouterId routerId, String certPem, String serverCertPem, String caPem) {}
}
