package io.zitipekko.actors.router.control;

import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.Retirements;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the retired keys and routers that controllers send. Thread-safe. */
public final class RetirementUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(RetirementUpdates.class);

    private final KnownRetirements known;
    private final ControllerClient controllers;
    /** A router counts as deleted while any connected controller says so, because another one may lag. Guarded by this. */
    private final Map<ControllerId, Set<String>> routers = new HashMap<>();

    public RetirementUpdates(KnownRetirements known, ControllerClient controllers) {
        this.known = known;
        this.controllers = controllers;
    }

    public void connect(ControlMessages messages) {
        messages.on(ControlContentType.RETIREMENTS, (from, message) -> {
            try {
                learn(
                        from.controller(),
                        Retirements.parse(
                                message.body().take(Retirements.MAX_BYTES + 1).utf8String()));
            } catch (IllegalArgumentException e) {
                LOG.warn("controller {} sent an unusable list of retired keys: {}", from.controller(), e.getMessage());
            }
        });
    }

    private synchronized void learn(ControllerId from, Retirements told) {
        routers.keySet().retainAll(controllers.connected());
        routers.put(from, told.routers());
        known.learn(new Retirements(
                told.keys(),
                Stream.concat(told.routers().stream(), routers.values().stream().flatMap(Set::stream))
                        .distinct()
                        .limit(Retirements.MAX_ROUTERS)
                        .toList()));
    }
}
