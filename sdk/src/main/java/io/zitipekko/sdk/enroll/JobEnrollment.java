package io.zitipekko.sdk.enroll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.verified.Verification;
import java.io.IOException;
import java.net.URI;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gets and ends the identity of a CI job or a pod. Its methods block. */
@Internal
public final class JobEnrollment {
    private static final String WAY = "/job";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_ANSWER = 64 << 10;

    private JobEnrollment() {}

    /**
     * Enrolls a new key, as an own end.
     *
     * @param networkJwt see {@link NetworkUrl#networkToken}
     * @param oidcToken the platform's token for the job
     * @throws ZitiException when the controller cannot be reached or refuses the token
     */
    public static ZitiIdentityFile join(String networkJwt, String rule, String oidcToken) {
        EnrollmentToken network = Enrollment.parsed(networkJwt, "network");
        String bundle = Enrollment.verifiedBundle(network);
        KeyPair keys = KeyPairs.p256();
        Csr csr = Csr.create(CertificateSubject.commonName("job"), AlternativeNames.NONE, keys);
        JsonNode answer = Enrollment.enroll(
                network,
                SslContexts.anonymousClientOfControllers(bundle),
                WAY,
                List.of(Map.entry("Authorization", "Bearer " + oidcToken)),
                "application/json",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("rule", rule)
                        .put("clientCsr", csr.pem())
                        .put("ownEnd", true)
                        .toString());
        return Enrollment.issued(network, answer, keys, bundle);
    }

    /**
     * Like {@link #join}, with an enrollment key.
     *
     * @param hostName becomes a part of the identity's name
     */
    public static ZitiIdentityFile joinWithKey(String enrollmentKey, String hostName) {
        return Enrollment.withOneTimeToken(
                enrollmentKey, hostName, Optional.empty(), "&ephemeral=true" + Verification.ownEndParameter());
    }

    /**
     * Deletes the identity, unless it has ended already.
     *
     * @throws ZitiException when no controller could do that
     */
    public static void leave(ZitiIdentityFile job) throws InterruptedException {
        var _ = call("DELETE", job);
    }

    /**
     * Whether the identity still exists, and is enabled.
     *
     * @throws ZitiException when no controller tells
     */
    public static boolean isRunning(ZitiIdentityFile job) throws InterruptedException {
        return call("GET", job);
    }

    /** Whether the first controller with an answer knows the job. */
    private static boolean call(String method, ZitiIdentityFile job) throws InterruptedException {
        Identity identity = Identity.load(job.identityConfig().orElseThrow());
        HttpsCalls calls = new HttpsCalls(
                SslContexts.client(identity.dialingControllers(ControllerCheck.of(String.valueOf(job.ca())))),
                TIMEOUT,
                MAX_ANSWER);
        String problem = "";
        for (URI controller : job.controllers()) {
            try {
                int status = calls.sendAndWait(method, URI.create(controller + "/enroll" + WAY), Map.of(), null)
                        .status();
                if (status == 200 || status == 401) {
                    return status == 200;
                }
                problem = controller.getAuthority() + " responded with HTTP " + status;
            } catch (IOException e) {
                problem = controller.getAuthority() + " cannot be reached: " + Explanation.of(e);
            }
        }
        throw new ZitiException("the controller at " + problem);
    }
}
