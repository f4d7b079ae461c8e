package io.zitipekko.node.router;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.config.EndpointsFile;
import io.zitipekko.config.RouterConfig;
import io.zitipekko.management.ManagementException;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.PinnedHttp;
import io.zitipekko.pki.FileOwner;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.auth.Refusal;
import io.zitipekko.sdk.enroll.TokenRefusals;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pkcs11.Pkcs11Key;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.system.MachineName;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.PastedToken;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.transport.verified.Verification;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.text.ParseException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Obtains a router's certificates by its own token or by that of its fleet, and writes them to the files named in its
 * node file (protocol/03 section 5.2). Blocks.
 */
public final class RouterEnrollment {
    private static final int MAX_KEY = 1 << 20;

    private RouterEnrollment() {}

    /**
     * Enrolls a router. Uses the existing key, or creates one (EC P-256).
     *
     * @return the router's id
     * @throws NodeException with a single cause; the token stays valid unless the controller has accepted it
     */
    public static String enroll(RouterConfig file, String token) {
        return enroll(file, token, Optional.empty());
    }

    /** @param url where to enroll instead of the token's issuer, which is then never contacted */
    public static String enroll(RouterConfig file, String token, Optional<String> url) {
        return enroll(file, token, url, Optional.empty());
    }

    /** @param newKey a key in a PKCS #11 token. Its URL replaces the key file if the enrollment succeeds */
    public static String enroll(RouterConfig file, String token, Optional<String> url, Optional<Pkcs11Url> newKey) {
        return enroll(file, token, url, newKey, "");
    }

    /** For a router that {@code up} or {@code server} runs: asks for the mark of an own end. */
    public static String enrollOwnEnd(
            RouterConfig file, String token, Optional<String> url, Optional<Pkcs11Url> newKey) {
        return enroll(file, token, url, newKey, Verification.ownEndParameter());
    }

    private static String enroll(
            RouterConfig file, String token, Optional<String> url, Optional<Pkcs11Url> newKey, String parameters) {
        SignedJWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = SignedJWT.parse(PastedToken.clean(token));
            claims = jwt.getJWTClaimsSet();
        } catch (ParseException e) {
            throw new NodeException(
                    "this is not an enrollment token (a JWT with three dot-separated parts): is it the"
                            + " complete content of the token file?",
                    e);
        }
        String method = String.valueOf(claims.getClaim("em"));
        if (!method.equals("erott") && !method.equals("trott")) {
            throw new NodeException(
                    "this token is for method '" + method + "' (expected: a router's token, from 'edge create"
                            + " edge-router NAME -o FILE'; identities use 'enroll')");
        }
        String issuer = claims.getIssuer() == null ? "" : claims.getIssuer().replaceFirst("/+$", "");
        if (!issuer.startsWith("https://") || claims.getSubject() == null || claims.getJWTID() == null) {
            throw new NodeException("this token lacks its issuer, subject or id: request a new one");
        }
        RootPins roots = RootPins.ofClaim(claims.getClaim(RootPins.CLAIM));
        PinnedHttp http =
                url.isPresent() ? verified(jwt, roots, url.get(), file) : controller(jwt, roots, issuer, file);
        HttpAnswer authorities = http.send("GET", "/edge/client/v1/.well-known/est/cacerts", "", "");
        if (authorities.status() != 200) {
            throw refused(issuer + " did not send its CA bundle (status " + authorities.status() + ")", authorities);
        }
        String query = "method=" + method + "&token=" + claims.getJWTID() + parameters;
        return enroll(
                file, http, new Request(query, claims.getSubject(), MachineName.read()), newKey, controllers(claims));
    }

    /**
     * Enrolls one of the {@code ownRouters} of the first controller in the router's file.
     *
     * @param roots those of the network
     */
    public static String enrollOwn(RouterConfig file, String name, String token, List<X509Certificate> roots) {
        String base = "https://"
                + file.endpoints().stream()
                        .findFirst()
                        .orElseThrow(() -> new NodeException("the config file names no controller: set ctrl.endpoint"))
                        .hostAndPort();
        PinnedHttp http = PinnedHttp.under(RootPins.of(roots), base, file.proxy())
                .orElseThrow(() -> new NodeException(base + " is no controller of the network with this root CA"));
        String query = "method=ownRouter&token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
        return enroll(file, http, new Request(query, name, name), Optional.empty(), List.of());
    }

    /** @param query has the token */
    private record Request(String query, String commonName, String name) {
        @Override
        public String toString() {
            return "Request[" + name + "]";
        }
    }

    /** @param controllers count only if the file names none */
    private static String enroll(
            RouterConfig file,
            PinnedHttp http,
            Request request,
            Optional<Pkcs11Url> newKey,
            List<TransportAddress> controllers) {
        Path certFile = path(file.identity().cert(), "identity.cert");
        Path serverCertFile = path(file.identity().serverCert(), "identity.server_cert");
        Path caFile = path(file.identity().ca(), "identity.ca");
        // The token works only once, so check everything else first.
        FileOwner.refusal(certFile).ifPresent(reason -> {
            throw new NodeException(reason);
        });
        List.of(certFile, serverCertFile, caFile, file.endpointsFile()).forEach(PkiFolder::requireWritable);
        Optional<Path> keyFile = newKey.map(_ -> path(file.identity().key(), "identity.key"));
        keyFile.ifPresent(PkiFolder::requireWritable);
        KeyPair keys = newKey.isPresent() ? KeyPairs.p256(newKey) : keys(file);
        Csr csr = Csr.create(subject(file.csr(), request.commonName()), names(file.csr()), keys);
        JsonNode data = post(http, request, csr);
        String cert = required(data, "cert");
        // The token of a fleet names no router. Only the certificate tells the id.
        String id = CertificateNames.commonName(Pem.certificates(cert).getFirst());
        String serverCert = required(data, "serverCert");
        String ca = required(data, "ca");
        keyFile.ifPresent(named -> PkiFolder.write(named, KeyText.write(keys.getPrivate()), "rw-------"));
        PkiFolder.write(certFile, cert, "rw-------");
        PkiFolder.write(serverCertFile, serverCert, "rw-------");
        PkiFolder.write(caFile, ca, "rw-------");
        new EndpointsFile(file.endpointsFile())
                .write(file.endpoints().isEmpty() ? controllers : file.endpoints(), http.hasControllerId());
        return id;
    }

    /** Whether the router has its certificates. Their files are written in this order, so the last one counts. */
    public static boolean isEnrolled(RouterConfig file) {
        return Files.exists(path(file.identity().ca(), "identity.ca"))
                && Files.exists(path(file.identity().cert(), "identity.cert"));
    }

    /**
     * A controller that the token proves. A router beside it may not reach the address for applications, but the one in
     * its own file.
     */
    private static PinnedHttp controller(SignedJWT jwt, RootPins roots, String issuer, RouterConfig file) {
        try {
            return verified(jwt, roots, issuer, file);
        } catch (NodeException atIssuer) {
            for (TransportAddress endpoint : file.endpoints()) {
                try {
                    return verified(jwt, roots, "https://" + endpoint.hostAndPort(), file);
                } catch (NodeException atEndpoint) {
                    atIssuer.addSuppressed(atEndpoint);
                }
            }
            throw atIssuer;
        }
    }

    private static PinnedHttp verified(SignedJWT jwt, RootPins roots, String base, RouterConfig file) {
        return PinnedHttp.under(roots, base, file.proxy()).orElseGet(() -> {
            PinnedHttp http = new PinnedHttp(base, file.proxy());
            X509Certificate leaf = http.leaf();
            if (!isSignedBy(jwt, leaf)) {
                throw new NodeException(TokenRefusals.notSigned(jwt, base, leaf, Instant.now()));
            }
            return http;
        });
    }

    private static boolean isSignedBy(SignedJWT jwt, X509Certificate leaf) {
        try {
            return jwt.verify(new DefaultJWSVerifierFactory().createJWSVerifier(jwt.getHeader(), leaf.getPublicKey()));
        } catch (JOSEException ofAnotherType) {
            return false;
        }
    }

    private static KeyPair keys(RouterConfig file) {
        String value = String.valueOf(file.identity().key());
        if (Pkcs11Url.is(value)) {
            return inToken(value);
        }
        Path key = path(file.identity().key(), "identity.key");
        try {
            if (Files.exists(key)) {
                String text = SavedText.readAscii(key, MAX_KEY);
                return Pkcs11Url.is(text) ? inToken(text) : KeyPairs.of(Pem.privateKey(text));
            }
        } catch (IOException | IllegalArgumentException | InvalidIdentityException e) {
            throw new NodeException("identity.key: " + key + " cannot be used: " + Explanation.of(e), e);
        }
        KeyPair made = KeyPairs.p256();
        PkiFolder.write(key, Pem.write(made.getPrivate()), "rw-------");
        return made;
    }

    private static KeyPair inToken(String url) {
        return Pkcs11Key.openOrGenerate(Pkcs11Url.parse(url)).pair();
    }

    private static Path path(@Nullable String value, String name) {
        if (value == null) {
            throw new NodeException(name + " is missing: enrollment writes there");
        }
        try {
            return IdentityConfig.file(value)
                    .orElseThrow(() -> new NodeException(
                            name + " is inline PEM or a URL (expected: a file, enrollment writes there)"));
        } catch (InvalidIdentityException e) {
            throw new NodeException(name + ": " + e.getMessage(), e);
        }
    }

    private static X500Principal subject(RouterSettings.Csr csr, String id) {
        List<String> parts = new ArrayList<>(List.of("CN=" + escaped(id)));
        Map<String, String> rest = new LinkedHashMap<>();
        rest.put("OU", csr.organizationalUnit());
        rest.put("O", csr.organization());
        rest.put("L", csr.locality());
        rest.put("ST", csr.province());
        rest.put("C", csr.country());
        rest.forEach((k, v) -> {
            if (!v.isBlank()) {
                parts.add(k + "=" + escaped(v));
            }
        });
        return new X500Principal(String.join(",", parts));
    }

    private static String escaped(String value) {
        return value.replaceAll("([,+\"\\\\<>;=#])", "\\\\$1");
    }

    private static AlternativeNames names(RouterSettings.Csr csr) {
        return new AlternativeNames(csr.dnsNames(), csr.ipAddresses(), csr.uris(), csr.emails());
    }

    private static JsonNode post(PinnedHttp http, Request request, Csr csr) {
        String body = JSON.createObjectNode()
                .put("certCsr", csr.pem())
                .put("serverCertCsr", csr.pem())
                .put("name", request.name())
                .toString();
        HttpAnswer answer = http.send("POST", "/edge/client/v1/enroll?" + request.query(), "application/json", body);
        try {
            JsonNode json = JSON.readTree(answer.body());
            if (answer.status() != 200) {
                Refusal refusal = TokenRefusals.explained(Refusal.of(answer.status(), json));
                throw refused(refusal.text("enrollment"), answer);
            }
            return json.path("data");
        } catch (JsonProcessingException e) {
            throw new NodeException(
                    "the controller's enrollment response is not JSON (status " + answer.status() + ")", e);
        }
    }

    private static NodeException refused(String message, HttpAnswer answer) {
        return new NodeException(message, new ManagementException(message, answer.status()));
    }

    private static String required(JsonNode data, String field) {
        String text = data.path(field).asText("");
        if (text.isBlank()) {
            throw new NodeException("the controller's enrollment response lacks '" + field + "'");
        }
        return text;
    }

    /** The control addresses in a token. */
    public static List<TransportAddress> controllers(JWTClaimsSet claims) {
        List<String> addresses = new ArrayList<>();
        if (claims.getClaim("ctrls") instanceof List<?> several) {
            several.forEach(a -> addresses.add(String.valueOf(a)));
        } else if (claims.getClaim("ctrl") instanceof String one) {
            addresses.add(one);
        }
        return addresses.stream().map(TransportAddress::parse).toList();
    }
}
