package io.zitipekko.actors.router.control;

import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.forwarder.Faults;
import io.zitipekko.actors.router.forwarder.Scheduler;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.CircuitConfirmation;
import io.zitipekko.transport.control.proto.Fault;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports broken and ended circuits to controllers (messages 1004 and 1034, protocol/04 section 4). Data threads only
 * record an event. The first report is sent at once; further ones are collected for a while. If a circuit's owner is
 * disconnected, another controller hears of its closed end. Without any controller the report is sent later. The number of pending reports is limited. Beyond it reports are dropped, and the
 * controller's idle check finds those circuits.
 */
public final class FaultReporter implements Faults {
    private static final int MAX_PENDING = 50_000;
    private static final int IDS_PER_MESSAGE = 500;
    /** Stands for an unknown owner. */
    private static final String NO_OWNER = "";

    private final ControllerClient controllers;
    private final Scheduler scheduler;
    private final Duration interval;
    /** Circuits and the ids of their owners. */
    private final ConcurrentHashMap<CircuitId, String> broken = new ConcurrentHashMap<>();

    private final ConcurrentHashMap<CircuitId, Ended> ended = new ConcurrentHashMap<>();
    private final AtomicBoolean flushing = new AtomicBoolean();

    /** @param interval shortest time between two rounds of reports */
    public FaultReporter(ControllerClient controllers, Scheduler scheduler, Duration interval) {
        this.controllers = controllers;
        this.scheduler = scheduler;
        this.interval = interval;
    }

    @Override
    public void forwardFailed(CircuitId circuit, Optional<ControllerId> owner) {
        String reportTo = owner.map(ControllerId::value).orElse(NO_OWNER);
        // Many threads call this when a link fails. Most calls end at this comparison.
        if (!reportTo.equals(broken.get(circuit)) && broken.size() < MAX_PENDING) {
            broken.put(circuit, reportTo);
            wake();
        }
    }

    @Override
    public void ended(CircuitId circuit, ControllerId owner, boolean initiator, Duration lifetime) {
        Ended how = new Ended(owner, initiator, lifetime);
        if (!sendEnd(circuit, how) && ended.size() < MAX_PENDING) {
            ended.put(circuit, how);
            wake();
        }
    }

    @Override
    public void linkMissing(XgressAddress link) {
        controllers.broadcast(Lane.DEFAULT, fault(FaultSubject.LINK_FAULT, link.value()));
    }

    @Override
    public void idle(ControllerId owner, Map<CircuitId, Long> idleNanos) {
        List<Map.Entry<CircuitId, Long>> all = List.copyOf(idleNanos.entrySet());
        for (int from = 0; from < all.size(); from += IDS_PER_MESSAGE) {
            CircuitConfirmation.Builder message = CircuitConfirmation.newBuilder();
            all.subList(from, Math.min(all.size(), from + IDS_PER_MESSAGE)).forEach(entry -> {
                message.addCircuitIds(entry.getKey().value());
                message.putIdleTimes(entry.getKey().value(), entry.getValue());
            });
            send(
                    owner,
                    Message.of(
                            ControlContentType.CIRCUIT_CONFIRMATION,
                            Headers.EMPTY,
                            message.build().toByteArray()));
        }
    }

    private void wake() {
        if (flushing.compareAndSet(false, true)) {
            scheduler.schedule(Duration.ZERO, this::flush);
        }
    }

    private void flush() {
        Map<String, List<CircuitId>> byOwner = new HashMap<>();
        broken.forEach((circuit, owner) ->
                byOwner.computeIfAbsent(owner, _ -> new ArrayList<>()).add(circuit));
        byOwner.forEach((owner, circuits) -> {
            for (int from = 0; from < circuits.size(); from += IDS_PER_MESSAGE) {
                List<CircuitId> part = circuits.subList(from, Math.min(circuits.size(), from + IDS_PER_MESSAGE));
                reportBroken(owner, part);
                // Remove the entry even if the report failed, because the circuit's next payload creates a new one.
                part.forEach(circuit -> broken.remove(circuit, owner));
            }
        });
        ended.forEach((circuit, how) -> {
            if (sendEnd(circuit, how)) {
                ended.remove(circuit, how);
            }
        });
        scheduler.schedule(interval, () -> {
            flushing.set(false);
            if (!broken.isEmpty() || !ended.isEmpty()) {
                wake();
            }
        });
    }

    private void reportBroken(String owner, List<CircuitId> circuits) {
        String ids = String.join(" ", circuits.stream().map(CircuitId::value).toList());
        if (owner.equals(NO_OWNER)) {
            controllers.broadcast(Lane.DEFAULT, fault(FaultSubject.UNKNOWN_OWNER_FORWARD_FAULT, ids));
        } else {
            send(new ControllerId(owner), fault(FaultSubject.FORWARD_FAULT, ids));
        }
    }

    private boolean sendEnd(CircuitId circuit, Ended how) {
        Message message = fault(
                how.initiator() ? FaultSubject.INGRESS_FAULT : FaultSubject.EGRESS_FAULT,
                circuit.value(),
                Headers.builder()
                        .uint64(ControlHeader.CIRCUIT_LIFETIME, how.lifetime().toMillis())
                        .build());
        return send(how.owner(), message)
                || controllers.send(ControllerPreference.MAX_RESPONSIVE, Lane.DEFAULT, message);
    }

    private boolean send(ControllerId owner, Message message) {
        return controllers.send(ControllerPreference.only(owner), Lane.DEFAULT, message);
    }

    private static Message fault(FaultSubject subject, String id) {
        return fault(subject, id, Headers.EMPTY);
    }

    private static Message fault(FaultSubject subject, String id, Headers headers) {
        return Message.of(
                ControlContentType.FAULT,
                headers,
                Fault.newBuilder().setSubject(subject).setId(id).build().toByteArray());
    }

    private record Ended(ControllerId owner, boolean initiator, Duration lifetime) {}
}
