package io.zitipekko.bench.agent;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Simulates the routers of a fleet. */
final class FleetTasks {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_ANSWER_SIZE = 1 << 20;

    private final Application application;
    private final List<SimulatedRouter> routers = new ArrayList<>();
    /** The first ones of {@link #routers} are lost. */
    private int lost;

    FleetTasks(Application application) {
        this.application = application;
    }

    Map<String, AgentTask> byName() {
        return Map.of(
                "fleet-connect", this::connect,
                "fleet-link", this::link,
                "fleet-lose", this::lose,
                "fleet-return", this::comeBack);
    }

    /** Enrolls {@code routers} routers with the token {@code jwt}, and connects them. */
    private void connect(JsonNode arguments, ObjectNode answer) throws Exception {
        JWTClaimsSet claims = SignedJWT.parse(arguments.path("jwt").asText()).getJWTClaimsSet();
        TrustAnchors anchors =
                TrustAnchors.of(Pem.certificates(arguments.path("ca").asText()));
        HttpsCalls http = new HttpsCalls(SslContexts.anonymousClient(anchors), TIMEOUT, MAX_ANSWER_SIZE);
        URI enrolling =
                URI.create(claims.getIssuer() + "/edge/client/v1/enroll?method=erott&token=" + claims.getJWTID());
        TransportAddress controller =
                TransportAddress.parse(claims.getStringListClaim("ctrls").getFirst());
        routers.addAll(Application.awaitAll(arguments.path("routers").asInt(), i -> {
            KeyPair keys = KeyPairs.p256();
            return enroll(http, enrolling, "simulated-" + i, keys).thenCompose(certificate -> {
                SimulatedRouter router = new SimulatedRouter(
                        application.system(),
                        Identity.of(Pem.certificates(certificate), keys.getPrivate(), List.of(), anchors),
                        controller);
                return router.connect().thenApply(_ -> router);
            });
        }));
    }

    private static CompletionStage<String> enroll(HttpsCalls http, URI enrolling, String name, KeyPair keys) {
        String csr = Csr.create(CertificateSubject.commonName(name), AlternativeNames.NONE, keys)
                .pem();
        String body = JSON.createObjectNode()
                .put("certCsr", csr)
                .put("serverCertCsr", csr)
                .put("name", name)
                .toString();
        return http.send("POST", enrolling, Map.of("Content-Type", "application/json"), body)
                .thenApply(answer -> {
                    if (answer.status() != 200) {
                        throw new IllegalStateException("enrollment of " + name + ": " + answer.body());
                    }
                    try {
                        return JSON.readTree(answer.body()).at("/data/cert").asText();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    /** Each router reports its links one by one, as routers do when they dial them. */
    private void link(JsonNode arguments, ObjectNode answer) {
        for (int source = 0; source < routers.size(); source++) {
            for (int dest = source + 1; dest < routers.size(); dest++) {
                routers.get(source).linked(routers.get(dest), 1);
            }
        }
    }

    /** Loses the first {@code routers} routers. The others report the ends of their links. */
    private void lose(JsonNode arguments, ObjectNode answer) {
        lost = arguments.path("routers").asInt();
        routers.subList(0, lost).forEach(SimulatedRouter::lose);
        for (int source = 0; source < lost; source++) {
            for (int dest = lost; dest < routers.size(); dest++) {
                routers.get(dest).unlinked(routers.get(source), routers.get(dest), 1);
            }
        }
    }

    /** The lost routers connect and dial their links again. */
    private void comeBack(JsonNode arguments, ObjectNode answer) throws Exception {
        Application.awaitAll(lost, i -> routers.get(i).connect());
        for (int source = 0; source < lost; source++) {
            for (int dest = source + 1; dest < routers.size(); dest++) {
                routers.get(source).linked(routers.get(dest), 2);
            }
        }
        lost = 0;
    }
}
