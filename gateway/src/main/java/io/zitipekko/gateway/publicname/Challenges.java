package io.zitipekko.gateway.publicname;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.PublicMessages.Challenge;
import io.zitipekko.actors.controller.cluster.PublicMessages.Ready;
import io.zitipekko.actors.controller.cluster.Questions;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The certificates with which a CA validates public names. The CA may reach any controller, so each gets them. Thread-safe. */
final class Challenges {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ControllerCluster cluster;
    private final Questions<Boolean> others;
    private final Map<String, Identity> current = new ConcurrentHashMap<>();

    /** @param own whether this controller serves a name */
    Challenges(Predicate<String> own, ControllerCluster cluster) {
        this.cluster = cluster;
        this.others = new Questions<>(cluster);
        cluster.receive(Challenge.class, (from, challenge) -> {
            if (challenge.pem().isEmpty() || own.test(challenge.host())) {
                serve(challenge.host(), challenge.pem());
            }
            cluster.tell(from, new Ready(challenge.number()));
        });
        cluster.receive(Ready.class, (from, ready) -> others.replied(from, ready.number(), true));
    }

    Optional<Identity> current(String host) {
        return Optional.ofNullable(current.get(host));
    }

    /**
     * Blocks until the controllers in reach serve it too. It goes on without a silent one, which the name may not lead to.
     *
     * @param pem empty when the validation is over
     */
    void publish(String host, String pem) {
        serve(host, pem);
        CompletableFuture<Void> served = CompletableFuture.allOf(cluster.members().stream()
                .filter(other -> other.connected() && !other.id().equals(cluster.self()))
                .map(other -> others.ask(other.id(), number -> new Challenge(number, host, pem), TIMEOUT, false))
                .toArray(CompletableFuture<?>[]::new));
        if (!pem.isEmpty()) {
            served.join();
        }
    }

    private void serve(String host, String pem) {
        if (pem.isEmpty()) {
            current.remove(host);
            return;
        }
        List<X509Certificate> chain = Pem.certificates(pem);
        PrivateKey key = Pem.privateKey(pem);
        current.put(host, Identity.of(chain, key, List.of(new ServerChain(chain, key)), TrustAnchors.of(List.of())));
    }
}
