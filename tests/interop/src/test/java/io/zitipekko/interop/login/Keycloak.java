package io.zitipekko.interop.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.overlay.Running;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keycloak with the realm {@code company}, its client {@code ziti} and its users. Its certificate comes from a company's own authority.
 *
 * @param authority PEM file of that authority
 */
record Keycloak(Running program, int port, int plainPort, Path authority) implements AutoCloseable {
    static final String CALLBACK = "http://localhost:20314/auth/callback";
    private static final String HOME = "KEYCLOAK_HOME";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Starts the Keycloak whose folder {@code KEYCLOAK_HOME} names. Skips the test if there is none. */
    static Keycloak start(Path folder, String... users) throws IOException {
        Path home = Path.of(System.getenv().getOrDefault(HOME, "no-keycloak")).toAbsolutePath();
        Path script = home.resolve("bin").resolve("kc.sh");
        Browser.skipUnless(
                Files.exists(script),
                "Keycloak is missing: unpack org.keycloak:keycloak-quarkus-dist (zip) of Maven Central, and name its folder in "
                        + HOME);
        CertificateAuthority company = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("company"), KeyPairs.p256(), "company", Duration.ofDays(1));
        KeyPair keys = KeyPairs.p256();
        Path authority = Files.writeString(folder.resolve("company.pem"), Pem.write(company.chain()));
        Path certificate = Files.writeString(
                folder.resolve("keycloak.pem"),
                Pem.write(company.issueServer(
                        CertificateSubject.of(
                                "keycloak", keys.getPublic(), AlternativeNames.hosts(List.of("localhost"), List.of())),
                        Duration.ofDays(1))));
        Path key = Files.writeString(folder.resolve("keycloak.key"), Pem.write(keys.getPrivate()));
        Files.createDirectories(home.resolve("data").resolve("import"));
        Files.writeString(
                home.resolve("data").resolve("import").resolve("company-realm.json"),
                realm(users).toPrettyString());
        int port = FreePorts.neighbors(2);
        List<String> command = new ArrayList<>(List.of("bash", script.toString(), "start-dev", "--import-realm"));
        command.addAll(List.of(
                "--db=dev-mem",
                "--http-host=127.0.0.1",
                "--hostname=https://localhost:" + port,
                "--https-port=" + port,
                "--http-port=" + (port + 1),
                "--https-certificate-file=" + certificate,
                "--https-certificate-key-file=" + key));
        Running program =
                Running.start(Map.of("JAVA_OPTS_KC_HEAP", "-Xmx768m"), command).withPatience(Duration.ofMinutes(4));
        try {
            program.awaitMatch("(Listening on): ");
        } catch (RuntimeException | Error e) {
            program.close();
            throw e;
        }
        return new Keycloak(program, port, port + 1, authority);
    }

    private static ObjectNode realm(String... users) {
        ObjectNode realm = JSON.createObjectNode().put("realm", "company").put("enabled", true);
        ObjectNode client = realm.putArray("clients")
                .addObject()
                .put("clientId", "ziti")
                .put("publicClient", true)
                .put("standardFlowEnabled", true);
        client.putArray("redirectUris").add(CALLBACK);
        client.putObject("attributes").put("pkce.code.challenge.method", "S256");
        ArrayNode all = realm.putArray("users");
        for (String user : users) {
            ObjectNode one = all.addObject()
                    .put("username", user)
                    .put("enabled", true)
                    .put("email", user + "@example.com")
                    .put("emailVerified", true)
                    .put("firstName", user)
                    .put("lastName", "Example");
            one.putArray("credentials").addObject().put("type", "password").put("value", password(user));
        }
        return realm;
    }

    private static String password(String user) {
        return user + "-secret";
    }

    String issuer() {
        return "https://localhost:" + port + "/realms/company";
    }

    /** Logs in as this user at a page of Keycloak that somebody else requested. */
    static void logIn(Browser browser, String page, String user) {
        browser.open(page);
        browser.fill("#username", user);
        browser.fill("#password", password(user));
        browser.click("#kc-login");
    }

    /** The ID token that an application gets when this user logs in with a browser. */
    String idToken(String user) {
        CodeVerifier verifier = new CodeVerifier();
        try (Browser browser = Browser.start()) {
            logIn(
                    browser,
                    issuer()
                            + "/protocol/openid-connect/auth?client_id=ziti&response_type=code&scope=openid+email&redirect_uri="
                            + CALLBACK + "&code_challenge_method=S256&code_challenge="
                            + CodeChallenge.compute(CodeChallengeMethod.S256, verifier)
                                    .getValue(),
                    user);
            String code = browser.awaitAddress(CALLBACK).replaceFirst(".*[?&]code=([^&]+).*", "$1");
            HttpRequest request = HttpRequest.newBuilder(URI.create(
                            "http://localhost:" + plainPort + "/realms/company/protocol/openid-connect/token"))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString("grant_type=authorization_code&client_id=ziti&code="
                            + code + "&redirect_uri=" + CALLBACK + "&code_verifier=" + verifier.getValue()))
                    .build();
            JsonNode answer = JSON.readTree(HttpClient.newHttpClient()
                    .send(request, HttpResponse.BodyHandlers.ofString())
                    .body());
            if (!answer.has("id_token")) {
                throw new IllegalStateException("Keycloak gives no token: "
                        + answer.path("error_description").asText());
            }
            return answer.path("id_token").asText();
        } catch (IOException e) {
            throw new IllegalStateException("Keycloak does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        program.close();
    }
}
