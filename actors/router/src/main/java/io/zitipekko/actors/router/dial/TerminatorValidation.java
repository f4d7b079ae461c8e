package io.zitipekko.actors.router.dial;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.RouterTerminatorState;
import io.zitipekko.transport.control.proto.Terminator;
import io.zitipekko.transport.control.proto.TerminatorInvalidReason;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Request;
import io.zitipekko.transport.control.proto.ValidateTerminatorsV2Response;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a controller which of its terminators at this router are usable (messages 1041 and 1042, protocol/03 section
 * 10).
 */
public final class TerminatorValidation {
    private static final Logger LOG = LoggerFactory.getLogger(TerminatorValidation.class);
    private static final Duration MAX_DURATION = Duration.ofSeconds(30);

    /** Bindings of terminators that routers announce themselves. */
    private static final Set<String> ANNOUNCED = Set.of("edge", "tunnel");

    private final Map<String, EgressDialer> dialers = new HashMap<>();

    public TerminatorValidation(List<EgressDialer> dialers) {
        dialers.forEach(dialer -> this.dialers.put(dialer.binding(), dialer));
    }

    /**
     * Creates the answer within 30 s. Omits terminators whose check takes longer, and those that this router cannot judge. Empty when the request is unreadable.
     */
    public CompletionStage<Optional<Message>> answer(Message request) {
        ValidateTerminatorsV2Request wanted;
        try {
            wanted = ValidateTerminatorsV2Request.parseFrom(request.body().toArrayUnsafe());
        } catch (InvalidProtocolBufferException e) {
            LOG.warn("terminator validation request cannot be read: {}", e.getMessage());
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Map<String, RouterTerminatorState> states = new ConcurrentHashMap<>();
        CompletableFuture<?>[] checks = wanted.getTerminatorsList().stream()
                .map(terminator -> check(terminator)
                        .toCompletableFuture()
                        .completeOnTimeout(
                                new TerminatorState.Undecided(), MAX_DURATION.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> new TerminatorState.Undecided())
                        .thenAccept(state -> toWire(state, terminator.getMarker())
                                .ifPresent(wire -> states.put(terminator.getId(), wire))))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(checks)
                .thenApply(_ -> Optional.of(Message.of(
                        ControlContentType.VALIDATE_TERMINATORS_V2_RESPONSE,
                        Headers.EMPTY,
                        ValidateTerminatorsV2Response.newBuilder()
                                .putAllStates(states)
                                .build()
                                .toByteArray())));
    }

    /**
     * The controller deletes terminators that a router calls invalid. So a configured one with a binding that this router
     * does not know stays undecided: another router under the same id may know the binding. A host that a router itself
     * would have announced is gone.
     */
    private CompletionStage<TerminatorState> check(Terminator terminator) {
        String binding = terminator.getBinding();
        EgressDialer dialer = dialers.get(binding);
        return dialer == null
                ? CompletableFuture.completedFuture(
                        ANNOUNCED.contains(binding)
                                ? new TerminatorState.Invalid(
                                        TerminatorState.Reason.UNKNOWN_BINDING, "binding '" + binding + "'")
                                : new TerminatorState.Undecided())
                : dialer.validate(terminator.getId(), terminator.getAddress());
    }

    private static Optional<RouterTerminatorState> toWire(TerminatorState state, long marker) {
        RouterTerminatorState.Builder wire = RouterTerminatorState.newBuilder().setMarker(marker);
        return switch (state) {
            case TerminatorState.Valid valid ->
                Optional.of(wire.setValid(true).setDetail(valid.detail()).build());
            case TerminatorState.Invalid invalid ->
                Optional.of(wire.setReason(TerminatorInvalidReason.forNumber(
                                invalid.reason().ordinal()))
                        .setDetail(invalid.detail())
                        .build());
            case TerminatorState.Undecided _ -> Optional.empty();
        };
    }
}
