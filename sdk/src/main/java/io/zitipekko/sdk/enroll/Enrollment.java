package io.zitipekko.sdk.enroll;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.auth.Refusal;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.CertsOnlyPkcs7;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Enrolls identities with the tokens that controllers create (protocol/05 section 7). First checks that the
 * controller's own key has signed the token, or that its certificate is under a root CA that the token names. Only then accepts the controller's CA bundle, and trusts only this bundle
 * from there on. All methods except {@link #method} wait for the controller, so do not call them on an actor's
 * dispatcher.
 */
public final class Enrollment {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_ANSWER = 4 << 20;
    private static final int MAX_CONTROLLERS = 20;
    private static final String ALREADY_ENROLLED = "ENROLLMENT_IDENTITY_ALREADY_ENROLLED";

    /** The controller refused an enrollment with this code. */
    private static final class RefusedException extends ZitiException {
        private static final long serialVersionUID = 1;

        private final String code;

        RefusedException(String code, String message) {
            super(message);
            this.code = code;
        }
    }

    private Enrollment() {}

    /**
     * Enrolls with a token of method {@code ott}. Creates a P-256 key and gets a certificate for it. Blocks.
     *
     * @return the identity with its key and certificate. Store it at once, because the token works only once
     * @throws ZitiException when the token is invalid, or the controller cannot be reached or refuses the token
     */
    public static ZitiIdentityFile withOneTimeToken(String jwt) {
        return withOneTimeToken(jwt, "");
    }

    /**
     * Like {@link #withOneTimeToken(String)}, for a token that may be an enrollment key.
     *
     * @param hostName becomes a part of the name of the identity that a key creates; empty for none
     */
    public static ZitiIdentityFile withOneTimeToken(String jwt, String hostName) {
        return withOneTimeToken(jwt, hostName, Optional.empty());
    }

    /**
     * Like {@link #withOneTimeToken(String, String)}, with a key that can stay in hardware.
     *
     * @param key a key in a PKCS #11 token, which generates it unless it exists. The identity then has only this URL
     * @throws io.zitipekko.transport.pkcs11.Pkcs11Exception when that key cannot be used; the JWT then stays valid
     */
    public static ZitiIdentityFile withOneTimeToken(String jwt, String hostName, Optional<Pkcs11Url> key) {
        return withOneTimeToken(jwt, hostName, key, "");
    }

    /** @param query our own parameters, each with its {@code &}; may be empty */
    static ZitiIdentityFile withOneTimeToken(String jwt, String hostName, Optional<Pkcs11Url> key, String query) {
        EnrollmentToken token = parsed(jwt, "ott");
        String bundle = verifiedBundle(token);
        KeyPair keys = KeyPairs.p256(key);
        Csr csr = Csr.create(CertificateSubject.commonName(token.subject()), AlternativeNames.NONE, keys);
        JsonNode data = enroll(
                token,
                SslContexts.anonymousClientOfControllers(bundle),
                "?method=ott&token=" + encoded(token.secret())
                        + (hostName.isEmpty() ? "" : "&name=" + encoded(hostName))
                        + query,
                List.of(),
                "application/x-pem-file",
                csr.pem());
        return issued(token, data, keys, bundle);
    }

    /** The identity with the certificate in the controller's answer. */
    static ZitiIdentityFile issued(EnrollmentToken token, JsonNode data, KeyPair keys, String bundle) {
        String certificate = data.path("cert").asText("");
        checkIssued(certificate, keys);
        return new ZitiIdentityFile(
                controllers(token, data),
                List.of(),
                "pem:" + certificate,
                KeyText.inline(KeyText.write(keys.getPrivate())),
                "pem:" + bundle);
    }

    /**
     * The controller of the token, and the others that its answer lists. So the identity also works while the first one
     * is down.
     */
    private static List<URI> controllers(EnrollmentToken token, JsonNode answer) {
        Set<URI> all = new LinkedHashSet<>();
        all.add(ZitiIdentityFile.clientApi(token.issuer()));
        for (JsonNode controller : answer.path("controllers")) {
            String url = controller
                    .path("apiAddresses")
                    .path("edge-client")
                    .path(0)
                    .path("url")
                    .asText("");
            if (all.size() < MAX_CONTROLLERS && url.startsWith("https://")) {
                all.add(URI.create(url));
            }
        }
        return List.copyOf(all);
    }

    private static void checkIssued(String pem, KeyPair keys) {
        try {
            if (Pem.certificates(pem).getFirst().getPublicKey().equals(keys.getPublic())) {
                return;
            }
        } catch (InvalidIdentityException e) {
            throw new ZitiException("the controller's response contains no certificate", e);
        }
        throw new ZitiException("the certificate from the controller does not match our key");
    }

    /**
     * Enrolls with a token of method {@code updb}. Sets the identity's user name and password. Blocks.
     *
     * @return the identity without a key. Log in with {@link
     *     io.zitipekko.sdk.ZitiContext#connect(org.apache.pekko.actor.ClassicActorSystemProvider, ZitiIdentityFile,
     *     Credentials.Password, io.zitipekko.sdk.ZitiOptions)}
     * @throws ZitiException when the token is invalid, or the controller cannot be reached or refuses the token
     */
    public static ZitiIdentityFile withPassword(String jwt, Credentials.Password password) {
        EnrollmentToken token = parsed(jwt, "updb");
        String bundle = verifiedBundle(token);
        String body = JsonNodeFactory.instance
                .objectNode()
                .put("username", password.username())
                .put("password", password.password())
                .toString();
        JsonNode data = enroll(token, bundle, "application/json", body);
        return new ZitiIdentityFile(controllers(token, data), List.of(), null, null, "pem:" + bundle);
    }

    /**
     * Enrolls with a certificate of a third party's authority that is registered in the network. A token of method
     * {@code ottca} is for one identity. With a token of method {@code ca}, each certificate of the authority creates
     * its own identity. Blocks.
     *
     * @param cert the certificate and its issuers, in one of the forms of {@link IdentityConfig}
     * @param key private key of the certificate, in the same forms
     * @param name name of the identity that a token of method {@code ca} creates; null for a name that the network
     *     chooses
     * @return the identity with {@code cert} and {@code key} as given
     * @throws ZitiException when the token is invalid, or the controller cannot be reached or refuses the token or the
     *     certificate
     * @throws io.zitipekko.transport.identity.InvalidIdentityException when the certificate or the key is unusable
     */
    public static ZitiIdentityFile withCertificate(String jwt, String cert, String key, @Nullable String name) {
        EnrollmentToken token = parsed(jwt, "ottca", "ca");
        String bundle = verifiedBundle(token);
        String ca = "pem:" + bundle;
        SSLContext tls = SslContexts.client(
                Identity.load(IdentityConfig.client(cert, key, ca)).dialingControllers(ControllerCheck.of(bundle)));
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (name != null) {
            body.put("name", name);
        }
        String query =
                "?method=" + token.method() + (token.method().equals("ca") ? "" : "&token=" + encoded(token.secret()));
        JsonNode data = enroll(token, tls, query, List.of(), "application/json", body.toString());
        return new ZitiIdentityFile(controllers(token, data), List.of(), cert, key, ca);
    }

    /**
     * Enrolls with a token of an external JWT signer. Also needs the network's own token, which each controller returns
     * at {@code /network-jwts}. If the token's identity exists already, it gets no certificate, but still a file for its
     * log-ins. Blocks.
     *
     * @param networkJwt the network's token, of method {@code network}
     * @param externalToken JWT of a signer that may enroll identities
     * @param certificate whether to get a certificate. Otherwise the identity logs in with such JWTs and has no key
     * @return the identity. Store it at once if it has a certificate
     * @throws ZitiException when a token is invalid, or the controller cannot be reached or refuses a token
     */
    public static ZitiIdentityFile withExternalToken(String networkJwt, String externalToken, boolean certificate) {
        return withExternalToken(networkJwt, externalToken, certificate, Optional.empty());
    }

    /**
     * Like {@link #withExternalToken(String, String, boolean)}, with a key that can stay in hardware.
     *
     * @param key as for {@link #withOneTimeToken(String, String, Optional)}; unused without a certificate
     */
    public static ZitiIdentityFile withExternalToken(
            String networkJwt, String externalToken, boolean certificate, Optional<Pkcs11Url> key) {
        return withExternalToken(networkJwt, (_, _) -> externalToken, certificate, key, "");
    }

    /** @param query our own parameters; may be empty */
    static ZitiIdentityFile withExternalToken(
            String networkJwt,
            BiFunction<SSLContext, PublicKey, String> login,
            boolean certificate,
            Optional<Pkcs11Url> key,
            String query) {
        EnrollmentToken token = parsed(networkJwt, "network");
        String bundle = verifiedBundle(token);
        KeyPair keys = KeyPairs.p256(key.filter(_ -> certificate));
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (certificate) {
            body.put(
                    "clientCsr",
                    Csr.create(CertificateSubject.commonName("identity"), AlternativeNames.NONE, keys)
                            .pem());
        }
        SSLContext tls = SslContexts.anonymousClientOfControllers(bundle);
        String externalToken = login.apply(tls, keys.getPublic());
        JsonNode data;
        try {
            data = enroll(
                    token,
                    tls,
                    "/token" + query,
                    List.of(SessionToken.bearer(externalToken.strip())),
                    "application/json",
                    body.toString());
        } catch (RefusedException e) {
            if (!e.code.equals(ALREADY_ENROLLED)) {
                throw e;
            }
            if (certificate) {
                throw new ZitiException(
                        e.getMessage()
                                + ". Enroll without a certificate ('enroll --no-cert') to log in with such tokens,"
                                + " or ask an administrator for a one-time token ('edge create enrollment ott')",
                        e);
            }
            // The identity logs in with such tokens, for which its file needs only the controller.
            data = JsonNodeFactory.instance.objectNode();
        }
        String issued = data.path("cert").asText("");
        if (certificate) {
            checkIssued(issued, keys);
        }
        return new ZitiIdentityFile(
                controllers(token, data),
                List.of(),
                certificate ? "pem:" + issued : null,
                certificate ? KeyText.inline(KeyText.write(keys.getPrivate())) : null,
                "pem:" + bundle);
    }

    /**
     * The method in the token's text: {@code ott}, {@code ottca}, {@code ca}, {@code updb} or {@code network}. Does not
     * check the signature and does not block.
     *
     * @throws ZitiException when the text is not an enrollment token
     */
    public static String method(String jwt) {
        return EnrollmentToken.parse(jwt).method();
    }

    /**
     * Verifies a token and returns its controller, as an identity without credentials. Blocks.
     *
     * @throws ZitiException when the token is invalid or the controller cannot be reached
     */
    public static ZitiIdentityFile controller(String jwt) {
        EnrollmentToken token = EnrollmentToken.parse(jwt);
        return new ZitiIdentityFile(
                List.of(ZitiIdentityFile.clientApi(token.issuer())),
                List.of(),
                null,
                null,
                "pem:" + verifiedBundle(token));
    }

    static EnrollmentToken parsed(String jwt, String... methods) {
        EnrollmentToken token = EnrollmentToken.parse(jwt);
        if (!List.of(methods).contains(token.method())) {
            throw new ZitiException("enrollment token with method '" + token.method() + "' (expected: '"
                    + String.join("' or '", methods) + "')");
        }
        return PinnedRoots.atReachableController(token);
    }

    /** @param withId whether the controller has shown its SPIFFE id */
    private record Verified(SSLContext tls, boolean withId) {}

    /** Trusts only the controller that signed the token, or those under the root CAs that it names. */
    private static Verified controllerTrust(EnrollmentToken token) {
        Optional<SSLContext> underRoots;
        try {
            underRoots = PinnedRoots.trustAt(token.issuer().toString(), token.roots(), Optional.empty());
        } catch (IOException e) {
            throw new ZitiException(
                    "the controller at " + token.issuer().getAuthority() + " cannot be reached: " + Explanation.of(e),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ZitiException("interrupted while enrolling", e);
        }
        if (underRoots.isPresent()) {
            token.requireUnexpired(Clock.systemUTC());
            return new Verified(underRoots.get(), true);
        }
        X509Certificate leaf = PinnedLeaf.presentedAt(token.issuer(), TIMEOUT);
        token.verify(leaf, Clock.systemUTC());
        return new Verified(PinnedLeaf.trusting(leaf), ControllerCheck.namesController(leaf));
    }

    /** Verifies the controller by the token, and returns its CA bundle as PEM. That records whether it has a SPIFFE id. */
    static String verifiedBundle(EnrollmentToken token) {
        Verified controller = controllerTrust(token);
        URI uri = URI.create(token.issuer() + "/.well-known/est/cacerts");
        HttpAnswer response =
                send(controller.tls(), "GET", uri, List.of(Map.entry("Accept", "application/pkcs7-mime")), null);
        if (response.status() != 200) {
            throw new ZitiException("the controller at " + uri.getAuthority() + " did not send its CA bundle: HTTP "
                    + response.status());
        }
        List<X509Certificate> bundle;
        try {
            bundle = CertsOnlyPkcs7.decodeBase64(response.body());
        } catch (IllegalArgumentException e) {
            throw new ZitiException(
                    "the CA bundle of the controller at " + uri.getAuthority() + ": " + e.getMessage(), e);
        }
        if (bundle.isEmpty()) {
            throw new ZitiException("the CA bundle of the controller at " + uri.getAuthority() + " is empty");
        }
        String pem = Pem.write(bundle);
        return controller.withId() ? ControllerCheck.recordedIn(pem) : pem;
    }

    private static JsonNode enroll(EnrollmentToken token, String bundle, String contentType, String body) {
        return enroll(
                token,
                SslContexts.anonymousClientOfControllers(bundle),
                "?method=" + token.method() + "&token=" + encoded(token.secret()),
                List.of(),
                contentType,
                body);
    }

    static String encoded(String secret) {
        return URLEncoder.encode(secret, StandardCharsets.UTF_8);
    }

    static JsonNode enroll(
            EnrollmentToken token,
            SSLContext tls,
            String way,
            List<Map.Entry<String, String>> proofs,
            String contentType,
            String body) {
        URI uri = URI.create(ZitiIdentityFile.clientApi(token.issuer()) + "/enroll" + way);
        List<Map.Entry<String, String>> headers = new ArrayList<>(proofs);
        headers.add(Map.entry("Accept", "application/json"));
        headers.add(Map.entry("Content-Type", contentType));
        HttpAnswer response = send(tls, "POST", uri, headers, body);
        JsonNode answer = json(response.body());
        if (response.status() != 200 || answer == null) {
            Refusal given = Refusal.of(response.status(), JsonText.orMissing(response.body()));
            // The controller itself says why it refuses a provider's token.
            Refusal refusal = proofs.isEmpty() ? TokenRefusals.explained(given) : given;
            throw new RefusedException(refusal.code(), refusal.text("enrollment at " + uri.getAuthority()));
        }
        return answer.path("data");
    }

    private static @Nullable JsonNode json(String body) {
        try {
            return JsonText.parse(body);
        } catch (JsonProcessingException _) {
            // The caller reports the error.
            return null;
        }
    }

    private static HttpAnswer send(
            SSLContext tls, String method, URI uri, List<Map.Entry<String, String>> headers, @Nullable String body) {
        try {
            return new HttpsCalls(tls, TIMEOUT, MAX_ANSWER).sendAndWait(method, uri, headers, body);
        } catch (IOException e) {
            throw new ZitiException(
                    "request to the controller at " + uri.getAuthority() + " failed: " + Explanation.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ZitiException("interrupted while enrolling", e);
        }
    }
}
