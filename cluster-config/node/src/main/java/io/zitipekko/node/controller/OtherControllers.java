package io.zitipekko.node.controller;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberEndpoint;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controllers in {@code cluster.pekko.peers}. With them a controller joins its network without a command, and never
 * begins a second one.
 */
final class OtherControllers {
    private static final Logger LOG = LoggerFactory.getLogger(OtherControllers.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final TransportAddress own;
    private final List<TransportAddress> others;
    private final MemberEndpoint door;
    /** The last refusal of each controller, so that the log repeats none. */
    private final Map<TransportAddress, String> refusals = new ConcurrentHashMap<>();

    OtherControllers(ControllerConfig file, MemberEndpoint door) {
        this.door = door;
        own = own(file);
        others = namedIn(file);
    }

    /** The advertised address may work only outside of the controllers' own network. */
    private static TransportAddress own(ControllerConfig file) {
        return TransportAddress.tls(
                file.cluster().host().orElseThrow(), file.settings().control().bindPort());
    }

    /** The same list may stand in the files of all, so this controller itself does not count. */
    static List<TransportAddress> namedIn(ControllerConfig file) {
        return file.cluster().others().stream()
                .filter(address -> !address.equals(own(file))
                        && !address.equals(file.settings().control().advertise()))
                .toList();
    }

    boolean exist() {
        return !others.isEmpty();
    }

    /** The address at which the others reach this controller. */
    TransportAddress own() {
        return own;
    }

    /**
     * Fails unless each other controller answers that it has no network. One without an answer may have a network. The caller
     * must refuse the same question meanwhile: otherwise two controllers could begin at the same time.
     */
    CompletionStage<Void> confirmNoNetwork(ActorSystem<?> system) {
        return CompletableFuture.allOf(others.stream()
                        .map(address -> door.call(system, address, new MemberCall.AskNetwork())
                                .toCompletableFuture()
                                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((_, failure) -> {
                    if (failure != null) {
                        throw new NodeException(
                                "a cluster is initialized only after every controller in cluster.pekko.peers"
                                        + " has confirmed that it has none: " + Explanation.of(Cause.of(failure)));
                    }
                    return null;
                });
    }

    /**
     * Asks one after the other to add this controller, until that succeeds.
     *
     * @param over whether this controller is a member, or cannot become one
     */
    void join(BooleanSupplier over, Function<TransportAddress, CompletionStage<Void>> asking) {
        if (exist()) {
            join(over, asking, 0);
        }
    }

    private void join(BooleanSupplier over, Function<TransportAddress, CompletionStage<Void>> asking, int next) {
        if (over.getAsBoolean()) {
            return;
        }
        TransportAddress asked = others.get(next % others.size());
        var _ = asking.apply(asked).whenComplete((_, failure) -> {
            if (failure == null || over.getAsBoolean()) {
                return;
            }
            String reason = Explanation.of(Cause.of(failure));
            if (!reason.equals(refusals.put(asked, reason))) {
                LOG.info(
                        "waiting for quorum, or to be added to the cluster; the controller at {}: {}",
                        asked.hostAndPort(),
                        reason);
            }
            Background.after(PAUSE).execute(() -> join(over, asking, next + 1));
        });
    }
}
